package io.phenixdb.server.rest;

import io.phenixdb.executor.connection.DeferredStatement;
import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.server.spi.HeaderLogin;
import io.phenixdb.server.spi.SessionHeaders;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.util.function.LongSupplier;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.AbstractHandler;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /sql} runs one statement in its own transaction and streams its rows. Thread-safe.
 */
public final class SqlEndpoint extends AbstractHandler {
  private static final String PATH = "/sql";

  private final HeaderLogin login;
  private final LongSupplier timeoutMillis;
  private @Nullable ArrowResponse arrow;

  /**
   * The endpoint of a server.
   *
   * @param timeoutMillis how long a statement may run at most, 0 for any time
   */
  public SqlEndpoint(HeaderLogin login, LongSupplier timeoutMillis) {
    this.login = login;
    this.timeoutMillis = timeoutMillis;
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (!target.equals(PATH)) {
      return;
    }
    base.setHandled(true);
    response.setHeader("Cache-Control", "no-store");
    if (request.getMethod().equals("POST")) {
      run(request, base.getResponse());
    } else {
      response.setHeader("Allow", "POST");
      response.sendError(HttpServletResponse.SC_METHOD_NOT_ALLOWED, "statements are sent by POST");
    }
  }

  private void run(HttpServletRequest request, Response response) throws IOException {
    try {
      HeaderLogin.Client client = login.authenticate(SessionHeaders.of(request::getHeader));
      RowFormat format = RowFormat.of(request.getHeader("Accept"));
      // A missing module is reported before the statement changes anything.
      ArrowResponse columns = format == RowFormat.ARROW ? arrow() : null;
      SqlRequest wanted = SqlRequest.read(request);
      try (Session session = client.connect();
          PreparedStatement statement =
              DeferredStatement.prepare(
                  session, wanted.sql(), Preparation.once(timeoutMillis.getAsLong()));
          Result result = statement.execute(wanted.parameters(), 0, timeoutMillis.getAsLong())) {
        if (columns == null) {
          new RowStream(format, result, session, response).send();
        } else {
          columns.send(
              result, client.database().values().in(DatetimeInput.in(session.zone())), response);
        }
      }
    } catch (DatabaseException e) {
      if (response.isCommitted()) {
        // The status has gone out: the client has to see that rows are missing.
        throw new IOException("the rows have ended early: " + e.getMessage(), e);
      }
      ErrorAnswer.send(e, response);
    }
  }

  /** Loads Arrow at its first use, so that other servers start without it. */
  private synchronized ArrowResponse arrow() {
    if (arrow == null) {
      arrow = new ArrowResponse();
    }
    return arrow;
  }
}

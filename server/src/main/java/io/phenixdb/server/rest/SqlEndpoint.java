package io.phenixdb.server.rest;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Login;
import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.LongSupplier;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.AbstractHandler;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /sql} runs one statement, a transaction of its own, and sends its rows as they are
 * read. Users log in by HTTP Basic. Thread-safe.
 */
public final class SqlEndpoint extends AbstractHandler {
  private static final String PATH = "/sql";
  private static final String BASIC = "Basic ";

  private final Database database;
  private final Login login;
  private final LongSupplier timeoutMillis;

  /**
   * The endpoint of a server.
   *
   * @param timeoutMillis how long a statement may run at most, 0 for any time
   */
  public SqlEndpoint(Database database, Login login, LongSupplier timeoutMillis) {
    this.database = database;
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
      run(request, response);
    } else {
      response.setHeader("Allow", "POST");
      response.sendError(HttpServletResponse.SC_METHOD_NOT_ALLOWED, "statements are sent by POST");
    }
  }

  private void run(HttpServletRequest request, HttpServletResponse response) throws IOException {
    RowFormat format = RowFormat.JSON;
    try {
      String user = user(request.getHeader("Authorization"));
      format = RowFormat.of(request.getHeader("Accept"));
      SqlRequest wanted = SqlRequest.read(request);
      try (Session session = database.connect(user);
          PreparedStatement statement =
              session.prepare(wanted.sql(), Preparation.once(timeoutMillis.getAsLong()));
          Result result = statement.execute(wanted.parameters(), 0, timeoutMillis.getAsLong())) {
        new RowStream(format, result, session, response).send();
      }
    } catch (DatabaseException e) {
      if (response.isCommitted()) {
        // The status has gone out: the client has to see that rows are missing.
        throw new IOException("the rows have ended early: " + e.getMessage(), e);
      }
      ErrorAnswer.send(e, response);
    }
  }

  /** Who asks; empty for nobody, where the database lets everybody in. */
  private String user(@Nullable String authorization) {
    if (authorization == null) {
      login.check("", "");
      return "";
    }
    String credentials = "";
    if (authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
      try {
        byte[] decoded =
            Base64.getDecoder().decode(authorization.substring(BASIC.length()).strip());
        credentials = new String(decoded, StandardCharsets.UTF_8);
      } catch (IllegalArgumentException e) {
        credentials = "";
      }
    }
    int colon = credentials.indexOf(':');
    if (colon < 0) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION, "log in by HTTP Basic, with user and password");
    }
    String user = credentials.substring(0, colon);
    login.check(user, credentials.substring(colon + 1));
    return user;
  }
}

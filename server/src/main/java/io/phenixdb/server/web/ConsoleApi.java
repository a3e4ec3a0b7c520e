package io.phenixdb.server.web;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.phenixdb.executor.connection.avatica.PhenixMeta;
import io.phenixdb.executor.session.Database;
import io.phenixdb.jdbc.error.ErrorPosition;
import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.server.limit.BoundedJson;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.error.DatabaseException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Supplier;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.AbstractHandler;

/**
 * Answers the calls of the console's page: {@code POST /console/api/NAME} with a JSON object, and a
 * JSON object back. An error of a statement is an answer like others, with the field {@code error};
 * 401 means that a login is needed. Thread-safe.
 */
public final class ConsoleApi extends AbstractHandler {
  private static final String PATH = ConsoleFiles.PATH + "api/";
  private static final String JSON = "application/json";

  private final Database database;
  private final Supplier<AccessControl> access;
  private final ConsoleLogins logins;
  private final BrowserWatch watch;
  private final ObjectMapper mapper = BoundedJson.mapper();

  /**
   * The calls of a server.
   *
   * @param idle after which a login that is not used ends
   */
  public ConsoleApi(
      Database database, PhenixMeta meta, Supplier<Duration> idle, BrowserWatch watch) {

    this.watch = watch;
    this.database = database;
    this.access = () -> database.engine().catalog().access();
    this.logins = new ConsoleLogins(meta, database, idle);
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (!target.startsWith(PATH)) {
      return;
    }
    base.setHandled(true);
    String contentType = request.getContentType();
    if (contentType == null || !contentType.startsWith(JSON)) {
      // Forms of other sites can send text, but no JSON.
      response.sendError(HttpServletResponse.SC_UNSUPPORTED_MEDIA_TYPE, "send " + JSON);
      return;
    }
    JsonNode message;
    try {
      message = mapper.readTree(request.getInputStream());
    } catch (JsonProcessingException e) {
      message = MissingNode.getInstance();
    }
    if (!message.isObject()) {
      response.sendError(HttpServletResponse.SC_BAD_REQUEST, "the request is no JSON object");
      return;
    }
    byte[] answer = answer(target.substring(PATH.length()), message, request, response);
    response.setContentType(JSON);
    response.setHeader("Cache-Control", "no-store");
    response.setContentLength(answer.length);
    response.getOutputStream().write(answer);
  }

  /** The answer as a whole: an error in the middle of the rows replaces them. */
  private byte[] answer(
      String call, JsonNode message, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator out = mapper.createGenerator(bytes)) {
      out.writeStartObject();
      if (!answer(call, message, request, response, out)) {
        response.setStatus(HttpServletResponse.SC_NOT_FOUND);
      }
      out.writeEndObject();
    } catch (SQLException e) {
      return error(e, response);
    } catch (DatabaseException e) {
      return error(
          SqlErrors.of(
              e.code(),
              ErrorPosition.decorate(
                  String.valueOf(e.getMessage()), e.line(), e.column(), e.hint()),
              e),
          response);
    }
    return bytes.toByteArray();
  }

  private boolean answer(
      String call,
      JsonNode message,
      HttpServletRequest request,
      HttpServletResponse response,
      JsonGenerator out)
      throws SQLException, IOException {
    switch (call) {
      case "state" -> {
        ConsoleLogin login = logins.find(request);
        if (login == null && logins.isOpen()) {
          login = logins.enter("", "", request, response);
        }
        writeState(login, out);
        return true;
      }
      case "login" -> {
        String password = message.path("password").asText();
        writeState(logins.enter(message.path("user").asText(), password, request, response), out);
        return true;
      }
      case "logout" -> {
        logins.leave(request, response);
        return true;
      }
      default -> {
        ConsoleLogin login = logins.find(request);
        if (login == null) {
          throw SqlErrors.of("28000", "log in first");
        }
        return inLogin(login, call, message, out);
      }
    }
  }

  private void writeState(@org.jspecify.annotations.Nullable ConsoleLogin login, JsonGenerator out)
      throws IOException {
    out.writeBooleanField("loggedIn", login != null);
    out.writeBooleanField("open", logins.isOpen());
    if (login != null) {
      out.writeStringField("user", login.user());
      out.writeBooleanField("superuser", isSuperuser(login));
    }
  }

  private boolean inLogin(ConsoleLogin login, String call, JsonNode message, JsonGenerator out)
      throws SQLException, IOException {
    String connection = message.path("connection").asText();
    int statement = message.path("statement").asInt();
    switch (call) {
      case "connect" -> out.writeStringField("connection", login.connect());
      case "disconnect" -> login.disconnect(connection);
      case "run", "fetch" -> {
        ConsoleConnection used = login.connection(connection);
        int rows = message.path("maxRows").asInt();
        try (BrowserWatch.Watching watching = watch.begin(connection)) {
          assert watching != null;
          if (call.equals("run")) {
            used.run(statement, message.path("sql").asText(), rows, out);
          } else {
            used.fetch(statement, rows, out);
          }
        }
      }
      case "close" -> login.connection(connection).closeStatement(statement);
      case "progress" -> login.connection(connection).writeProgress(statement, out);
      case "cancel" -> login.connection(connection).cancel(statement);
      case "cancel-session" -> cancelSession(login, message.path("session").asLong());
      default -> {
        return false;
      }
    }
    return true;
  }

  private boolean isSuperuser(ConsoleLogin login) {
    return access.get().isSuperuser(login.user()) && !login.identity().limits().isNarrowed();
  }

  /** Cancels what another session runs; those are shown to superusers alone. */
  private void cancelSession(ConsoleLogin login, long session) throws SQLException {
    if (!isSuperuser(login)) {
      throw SqlErrors.of("42501", "only a superuser may cancel statements of other sessions");
    }
    if (!database.cancel(session)) {
      throw SqlErrors.of("42704", "there is no session " + session);
    }
  }

  private byte[] error(SQLException failure, HttpServletResponse response) throws IOException {
    String state = String.valueOf(failure.getSQLState());
    if (state.startsWith("28")) {
      response.setStatus(HttpServletResponse.SC_UNAUTHORIZED);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator out = mapper.createGenerator(bytes)) {
      out.writeStartObject();
      out.writeObjectFieldStart("error");
      out.writeStringField("state", state);
      out.writeStringField("message", failure.getMessage());
      ErrorPosition position = ErrorPosition.of(failure.getMessage()).orElse(null);
      if (position != null) {
        out.writeNumberField("line", position.line());
        out.writeNumberField("column", position.column());
      }
      out.writeEndObject();
      out.writeEndObject();
    }
    return bytes.toByteArray();
  }
}

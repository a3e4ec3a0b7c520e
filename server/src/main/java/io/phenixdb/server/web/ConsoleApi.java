package io.phenixdb.server.web;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.phenixdb.executor.connection.avatica.PhenixMeta;
import io.phenixdb.executor.session.Database;
import io.phenixdb.jdbc.error.ErrorPosition;
import io.phenixdb.server.limit.BoundedJson;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.AbstractHandler;
import org.jspecify.annotations.Nullable;

/**
 * Answers the calls of the console's page: {@code POST /console/api/NAME} with a JSON object, and a
 * JSON object back. Only {@code upload} takes bytes, and only {@code export} gives a file. An error
 * is an answer like others, with the field {@code error}; 401 means that a login is needed.
 * Thread-safe.
 */
public final class ConsoleApi extends AbstractHandler {
  private static final String PATH = ConsoleFiles.PATH + "api/";
  private static final String JSON = "application/json";
  private static final String BYTES = "application/octet-stream";

  private final Database database;
  private final ConsoleLogins logins;
  private final BrowserWatch watch;
  private final ObjectMapper mapper = BoundedJson.mapper();

  /** Differs after a restart, which a page can then name as the cause of its lost session. */
  private final String instance = UUID.randomUUID().toString();

  /** A request with its message. */
  private record Call(
      String name, JsonNode message, HttpServletRequest request, HttpServletResponse response) {
    String text(String field) {
      return message.path(field).asText();
    }
  }

  /**
   * The calls of a server.
   *
   * @param idle after which a login that is not used ends
   */
  public ConsoleApi(
      Database database, PhenixMeta meta, Supplier<Duration> idle, BrowserWatch watch) {
    this.watch = watch;
    this.database = database;
    this.logins = new ConsoleLogins(meta, database, idle);
  }

  /** Ends the logins that no longer hold, with their transactions. Called regularly. */
  public void check() {
    logins.check();
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (!target.startsWith(PATH)) {
      return;
    }
    base.setHandled(true);
    String name = target.substring(PATH.length());
    String expected = name.equals("upload") ? BYTES : JSON;
    if (!String.valueOf(request.getContentType()).startsWith(expected)) {
      // Forms of other sites can send neither type.
      response.sendError(HttpServletResponse.SC_UNSUPPORTED_MEDIA_TYPE, "send " + expected);
      return;
    }
    JsonNode message = message(request, expected);
    if (!message.isObject()) {
      response.sendError(HttpServletResponse.SC_BAD_REQUEST, "the request is no JSON object");
      return;
    }
    response.setHeader("Cache-Control", "no-store");
    if (answer(new Call(name, message, request, response)) instanceof ObjectNode answer) {
      byte[] bytes = mapper.writeValueAsBytes(answer.put("server", instance));
      response.setContentType(JSON);
      response.setContentLength(bytes.length);
      response.getOutputStream().write(bytes);
    }
  }

  private JsonNode message(HttpServletRequest request, String contentType) throws IOException {
    try {
      return contentType.equals(JSON)
          ? mapper.readTree(request.getInputStream())
          : mapper.readTree(Objects.toString(request.getParameter("message"), ""));
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    }
  }

  /** The answer, or null if the response has been sent. */
  private @Nullable ObjectNode answer(Call call) throws IOException {
    try {
      return switch (call.name()) {
        case "state" -> state(logins.resume(call.request(), call.response()));
        case "login" -> logIn(call);
        case "logout" -> {
          logins.leave(call.request(), call.response());
          yield Answers.empty();
        }
        default ->
            logins.find(call.request()) instanceof ConsoleLogin login
                ? inLogin(login, call)
                : loginNeeded(logins.whyEnded(call.request()), call);
      };
    } catch (SQLException e) {
      return Answers.error(e);
    } catch (DatabaseException e) {
      return error(e);
    }
  }

  private static ObjectNode error(DatabaseException e) {
    return Answers.error(
        e.code(), ErrorPosition.decorate(String.valueOf(e.getMessage()), 0, 0, e.hint()));
  }

  private static ObjectNode loginNeeded(String reason, Call call) {
    call.response().setStatus(HttpServletResponse.SC_UNAUTHORIZED);
    return Answers.error("28000", reason);
  }

  private ObjectNode logIn(Call call) {
    try {
      return state(
          logins.enter(
              new ConsoleLogins.Credentials(
                  call.text("user"), call.text("password"), call.text("database")),
              call.request(),
              call.response()));
    } catch (DatabaseException refused) {
      call.response().setStatus(HttpServletResponse.SC_UNAUTHORIZED);
      return error(refused);
    }
  }

  private ObjectNode state(@Nullable ConsoleLogin login) {
    ObjectNode out = Answers.empty().put("loggedIn", login != null).put("open", logins.isOpen());
    if (login != null) {
      boolean superuser =
          login.home().engine().catalog().access().isSuperuser(login.user())
              && !login.identity().limits().isNarrowed();
      out.put("user", login.user()).put("superuser", superuser).put("main", database.name());
    }
    return out;
  }

  private @Nullable ObjectNode inLogin(ConsoleLogin login, Call call)
      throws SQLException, IOException {
    if (call.message().has("user") && !call.text("user").equals(login.user())) {
      return loginNeeded("Another user has logged in with this browser.", call);
    }
    return switch (call.name()) {
      case "connect" ->
          logins.mayConnect(login)
              ? Answers.empty()
                  .put("connection", login.connect(database.sibling(call.text("database"))))
              : loginNeeded("The database now has users.", call);
      case "disconnect" -> {
        login.disconnect(call.text("connection"));
        yield Answers.empty();
      }
      case "disconnect-idle" -> {
        login.disconnectIdle(call.text("database"));
        yield Answers.empty();
      }
      case "split" ->
          Answers.empty().set("statements", mapper.valueToTree(Scripts.split(call.text("sql"))));
      default ->
          login.connection(call.text("connection")) instanceof ConsoleConnection connection
              ? onConnection(connection, call)
              : Answers.error("08003", "the connection is not open").put("transaction", "ended");
    };
  }

  private @Nullable ObjectNode onConnection(ConsoleConnection connection, Call call)
      throws IOException {
    ObjectNode out;
    try (BrowserWatch.Watching _ =
        ConnectionCalls.WATCHED.contains(call.name())
            ? watch.begin(call.text("connection"))
            : null) {
      out = dispatch(connection, call);
    } catch (SQLException e) {
      out = Answers.error(e);
    } catch (DatabaseException e) {
      out = error(e);
    }
    if (out != null && call.response().isCommitted()) {
      // The status has gone out, so only a broken response can tell that rows are missing.
      throw new IOException("the export has ended early: " + out);
    }
    if (out != null) {
      call.response().resetBuffer();
      call.response().setHeader("Content-Disposition", null);
      connection.writeState(out);
    }
    return out;
  }

  private static @Nullable ObjectNode dispatch(ConsoleConnection connection, Call call)
      throws SQLException, IOException {
    int request = call.message().path("statement").asInt();
    if (call.name().equals("export")) {
      connection.export(request, ExportFormat.named(call.text("format")), call.response());
      return null;
    }
    if (call.name().equals("upload")) {
      byte[] part = call.request().getInputStream().readAllBytes();
      long offset = call.message().path("offset").asLong();
      return connection.answer(request, _ -> connection.upload().append(offset, part));
    }
    if (new ConnectionCalls(connection, call.message()).answer(call.name())
        instanceof ObjectNode out) {
      return out;
    }
    call.response().setStatus(HttpServletResponse.SC_NOT_FOUND);
    return Answers.error("0A000", "there is no call " + call.name());
  }
}

package io.phenixdb.server.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.CopyPart;
import io.phenixdb.planner.plan.physical.SortKey;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The calls of a page that use one of its connections. Used for one request. */
record ConnectionCalls(ConsoleConnection connection, JsonNode message) {
  /** The calls that the server abandons, with their connection, when the browser hangs up. */
  static final Set<String> WATCHED = Set.of("run", "read", "fetch", "count", "load");

  /** The answer to a call, or null if there is no such call. */
  @Nullable ObjectNode answer(String call) throws SQLException {
    int request = message.path("statement").asInt();
    return switch (call) {
      case "run" -> connection.last().of(request, () -> run(request));
      case "load" -> connection.last().of(request, () -> load(request));
      case "outcome" -> connection.last().of(request, ConnectionCalls::notRun);
      case "read" -> connection.answer(request, out -> read(request, out));
      case "fetch" -> connection.answer(request, out -> fetch(request, out));
      case "count" ->
          connection.answer(request, out -> out.put("total", connection.result(request).count()));
      case "close" -> connection.answer(request, _ -> connection.closeResults(closed()));
      case "begin-upload" -> connection.answer(request, this::beginUpload);
      case "preview" -> connection.answer(request, this::preview);
      case "end-upload" -> connection.answer(request, _ -> connection.endUpload());
      case "progress" -> {
        ObjectNode out = Answers.empty();
        connection.writeProgress(request, out);
        yield out;
      }
      case "cancel" -> {
        connection.cancel(request);
        yield Answers.empty();
      }
      default -> null;
    };
  }

  private ObjectNode run(int request) {
    String sql = message.path("sql").asText();
    Scripts.Text text =
        message.path("explain").asBoolean() ? Scripts.planOf(sql) : Scripts.toRun(sql);
    try {
      return connection.answer(
          request,
          out -> {
            connection.closeResults(closed());
            connection.run(request, text.sql(), message.path("maxRows").asInt(), out);
          });
    } catch (SQLException e) {
      return Answers.error(e, text);
    }
  }

  /** Runs a query of the page's own, whose result is not kept once it has been sent. */
  private void read(int request, ObjectNode out) {
    try {
      connection.run(request, message.path("sql").asText(), message.path("maxRows").asInt(), out);
    } finally {
      if (!out.path("more").asBoolean()) {
        connection.closeResults(List.of(request));
      }
    }
  }

  private void fetch(int request, ObjectNode out) {
    int rows = message.path("maxRows").asInt();
    ConsoleConnection.requirePageSize(rows);
    JsonNode order = message.path("order");
    KeptResult result = connection.result(request);
    result.sort(
        order.isObject()
            ? new SortKey(order.path("column").asInt(), order.path("descending").asBoolean(), false)
            : null);
    result.writePage(Math.max(0, message.path("offset").asLong()), rows, out);
  }

  private List<Integer> closed() {
    List<Integer> requests = new ArrayList<>();
    message.path("close").forEach(number -> requests.add(number.asInt()));
    return requests;
  }

  private static ObjectNode notRun() {
    return Answers.error(
        SqlErrors.of("08006", "The request never reached the server, so nothing was done."));
  }

  private void beginUpload(ObjectNode out) {
    String name = message.path("name").asText();
    out.put("format", connection.beginUpload(name, message.path("size").asLong()).format());
    out.put("partBytes", CopyPart.BYTES);
  }

  private void preview(ObjectNode out) {
    LoadRequest request = LoadRequest.of(message);
    if (request.columns().isEmpty()) {
      ResultJson.writeColumns(connection.upload().columns(request), out.putArray("columns"));
    } else {
      connection.upload().writeFirstRows(request, out.putArray("rows"));
    }
  }

  private ObjectNode load(int request) {
    try {
      return connection.answer(
          request,
          out -> out.put("updateCount", connection.upload().load(LoadRequest.of(message))));
    } catch (SQLException e) {
      return Answers.error(e);
    }
  }
}

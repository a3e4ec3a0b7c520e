package io.phenixdb.server.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.phenixdb.executor.file.json.ExactJson;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/**
 * A client's request to the SQL endpoint. Immutable.
 *
 * @param parameters values of the question marks: a Boolean, number, String, Object[] or null
 */
record SqlRequest(String sql, List<@Nullable Object> parameters) {
  SqlRequest {
    parameters = Collections.unmodifiableList(new ArrayList<>(parameters));
  }

  /**
   * Reads a request: a JSON object with {@code sql} and perhaps {@code parameters}, or the text of
   * the statement alone.
   *
   * @throws DatabaseException 08P01 for a body that is neither
   */
  static SqlRequest read(HttpServletRequest request) throws IOException {
    String type = request.getContentType();
    byte[] body = request.getInputStream().readAllBytes();
    return switch (JsonBody.mediaType(request)) {
      case JsonBody.MEDIA_TYPE -> ofJson(body);
      case "application/sql" -> new SqlRequest(new String(body, StandardCharsets.UTF_8), List.of());
      // Forms of other sites can send plain text, but neither of these.
      default ->
          throw JsonBody.malformed(
              "send the statement as application/json or application/sql, not " + type);
    };
  }

  private static SqlRequest ofJson(byte[] body) throws IOException {
    JsonNode message = JsonBody.parse(body);
    JsonNode sql = message.path("sql");
    JsonNode values = message.path("parameters");
    if (!sql.isTextual() || !(values.isArray() || values.isMissingNode())) {
      throw JsonBody.malformed("the body is {\"sql\": \"SELECT ...\", \"parameters\": [...]}");
    }
    message
        .fieldNames()
        .forEachRemaining(name -> {
          if (!name.equals("sql") && !name.equals("parameters")) {
            throw JsonBody.malformed(
                "there is no field \"" + name + "\"; write sql and parameters");
          }
        });
    List<@Nullable Object> parameters = new ArrayList<>();
    values.forEach(value -> parameters.add(value(value)));
    return new SqlRequest(sql.textValue(), parameters);
  }

  private static @Nullable Object value(JsonNode value) {
    return switch (value.getNodeType()) {
      case NULL -> null;
      case BOOLEAN -> value.booleanValue();
      case STRING -> value.textValue();
      case NUMBER ->
          ExactJson.isNegativeZero(value)
              ? value.numberValue()
              : value.isIntegralNumber() && value.canConvertToLong()
                  ? value.bigIntegerValue()
                  : value.decimalValue();
      // A vector and an array have the same text; an object is JSON.
      default -> value.toString();
    };
  }
}

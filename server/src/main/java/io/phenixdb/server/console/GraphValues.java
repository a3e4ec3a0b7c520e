package io.phenixdb.server.console;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/**
 * Writes the JSON of a vertex, an edge or a path as a pattern, without NULL properties: {@code
 * (:person {name: 'Ann'})-[:knows]->(:person {name: 'Bob'})}. Stateless.
 */
final class GraphValues {
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);
  private static final int VERTEX_MEMBERS = 4;
  private static final int EDGE_MEMBERS = 6;

  private GraphValues() {}

  /** The pattern for a JSON text, or the text itself if it is no graph value. */
  static String shown(String json) {
    if (!json.contains("\"labels\"")) {
      return json;
    }
    JsonNode value;
    try {
      value = JSON.readTree(json);
    } catch (JsonProcessingException tooLarge) {
      return json;
    }
    if (isVertex(value)) {
      return vertex(value);
    }
    return isEdge(value)
        ? edge(value)
        : isPath(value) ? path(value.path("vertices"), value.path("edges")) : json;
  }

  private static boolean isElement(JsonNode value) {
    return value.has("id")
        && value.has("table")
        && value.path("labels").isArray()
        && value.path("properties").isObject();
  }

  private static boolean isVertex(JsonNode value) {
    return isElement(value) && value.size() == VERTEX_MEMBERS;
  }

  private static boolean isEdge(JsonNode value) {
    return isElement(value)
        && value.size() == EDGE_MEMBERS
        && value.has("source")
        && value.has("destination");
  }

  private static boolean isPath(JsonNode value) {
    JsonNode vertices = value.path("vertices");
    JsonNode edges = value.path("edges");
    return value.size() == 2
        && vertices.isArray()
        && edges.isArray()
        && vertices.size() == edges.size() + 1
        && IntStream.range(0, vertices.size())
            .allMatch(i -> isVertex(vertices.path(i)) && (i == 0 || isEdge(edges.path(i - 1))));
  }

  private static String path(JsonNode vertices, JsonNode edges) {
    StringBuilder text = new StringBuilder(vertex(vertices.path(0)));
    for (int i = 0; i < edges.size(); i++) {
      JsonNode edge = edges.path(i);
      boolean forward =
          edge.path("source").equals(vertices.path(i).path("id"))
              || edge.path("destination").equals(vertices.path(i + 1).path("id"));
      text.append(forward ? "-" : "<-")
          .append(edge(edge))
          .append(forward ? "->" : "-")
          .append(vertex(vertices.path(i + 1)));
    }
    return text.toString();
  }

  private static String vertex(JsonNode vertex) {
    return "(" + labelsAndProperties(vertex) + ")";
  }

  private static String edge(JsonNode edge) {
    return "[" + labelsAndProperties(edge) + "]";
  }

  private static String labelsAndProperties(JsonNode element) {
    StringBuilder labels = new StringBuilder();
    element.path("labels").forEach(label -> labels.append(':').append(label.asText()));
    StringJoiner properties = new StringJoiner(", ", " {", "}").setEmptyValue("");
    for (Map.Entry<String, JsonNode> property : element.path("properties").properties()) {
      JsonNode value = property.getValue();
      if (!value.isNull()) {
        properties.add(
            property.getKey()
                + ": "
                + (value.isTextual()
                    ? "'" + value.asText().replace("'", "''") + "'"
                    : value.toString()));
      }
    }
    return labels.append(properties).toString();
  }
}

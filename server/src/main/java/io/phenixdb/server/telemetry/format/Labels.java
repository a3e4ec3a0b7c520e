package io.phenixdb.server.telemetry.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * The labels of a series, or the attributes of a resource. Their JSON text is sorted by name, so it
 * is the same whatever their order was. Confined to one thread.
 */
final class Labels {
  private static final int MAX_BYTES = 64 << 10;

  private final Map<String, JsonNode> values = new TreeMap<>();

  /** Raises 22021 for a text that has the character zero, which SQL's strings cannot hold. */
  static <T extends CharSequence> T requireText(T text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) == 0) {
        throw new DatabaseException(
            SqlState.CHARACTER_NOT_IN_REPERTOIRE, "the text has a zero byte");
      }
    }
    return text;
  }

  /** Adds a label, and raises 42701 if there is one of its name. */
  Labels add(String name, JsonNode value) {
    if (values.put(requireText(name), value) != null) {
      throw new DatabaseException(
          SqlState.DUPLICATE_COLUMN, "the label \"" + name + "\" occurs twice");
    }
    return this;
  }

  Labels add(String name, String value) {
    return add(name, TextNode.valueOf(requireText(value)));
  }

  /** New labels that begin with these. */
  Labels copy() {
    Labels copy = new Labels();
    copy.values.putAll(values);
    return copy;
  }

  ObjectNode object() {
    return new ObjectNode(JsonNodeFactory.instance, values);
  }

  /** The JSON object in UTF-8; 54000 if it is too long. */
  byte[] json() {
    byte[] json = object().toString().getBytes(StandardCharsets.UTF_8);
    if (json.length > MAX_BYTES) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "the labels have %s bytes as JSON, and the limit is %s"
              .formatted(json.length, MAX_BYTES));
    }
    return json;
  }
}

package io.phenixdb.executor.function.json;

import io.phenixdb.executor.value.codec.JsonText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value within a JSON document, by the position where its text starts.
 *
 * @param datetime what the path method {@code datetime()} has read; null for other values
 */
record JsonItem(JsonText document, int start, @Nullable PathDatetime datetime) {
  JsonItem(JsonText document, int start) {
    this(document, start, null);
  }

  static JsonItem of(PathDatetime datetime) {
    return new JsonItem(new JsonText('"' + datetime.toString() + '"'), 0, datetime);
  }

  /** The value that a text holds. */
  static JsonItem of(String json) {
    JsonText document = new JsonText(json);
    return new JsonItem(document, document.skipBlanks(0));
  }

  static JsonItem of(boolean value) {
    return of(Boolean.toString(value));
  }

  /** Its first character: that of a string, number, object and so on. */
  char first() {
    return document.at(start);
  }

  String text() {
    return document.text().substring(start, document.skipValue(start));
  }

  /** The characters of a string. */
  String string() {
    return document.string(start);
  }

  boolean isString() {
    return first() == '"' && datetime == null;
  }

  /** The value of an object's member, or null; of equal names the last one counts. */
  @Nullable JsonItem member(String name) {
    int found = -1;
    int at = document.skipBlanks(start + 1);
    while (document.at(at) == '"') {
      int nameEnd = document.skipValid(at);
      int value = document.skipBlanks(document.skipBlanks(nameEnd) + 1);
      if (document.isString(at, nameEnd, name)) {
        found = value;
      }
      at = document.skipBlanks(document.skipValid(value));
      at = document.at(at) == ',' ? document.skipBlanks(at + 1) : at;
    }
    return found < 0 ? null : new JsonItem(document, found);
  }

  /** The elements of an array or the values of an object; none for a scalar. */
  List<JsonItem> children() {
    if (!isObject()) {
      return isArray() ? elements() : List.of();
    }
    List<JsonItem> values = new ArrayList<>();
    JsonPath.members(document, start, (key, value) -> values.add(new JsonItem(document, value)));
    return values;
  }

  boolean isArray() {
    return first() == '[';
  }

  boolean isObject() {
    return first() == '{';
  }

  boolean isNumber() {
    return first() == '-' || (first() >= '0' && first() <= '9');
  }

  List<JsonItem> elements() {
    List<JsonItem> elements = new ArrayList<>();
    JsonPath.elements(document, start)
        .forEach(position -> elements.add(new JsonItem(document, position)));
    return elements;
  }
}

package io.phenixdb.executor.function.json;

import static io.phenixdb.executor.function.json.JsonBytes.NONE;

import io.phenixdb.executor.function.Arguments;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A value within a valid JSON document, by the position where its text starts.
 *
 * @param datetime what the path method {@code datetime()} has read; null for other values
 */
record JsonItem(JsonBytes document, int start, @Nullable PathDatetime datetime) {
  static final JsonItem EMPTY_OBJECT = of("{}");

  JsonItem(JsonBytes document, int start) {
    this(document, start, null);
  }

  static JsonItem of(PathDatetime datetime) {
    return new JsonItem(of('"' + datetime.toString() + '"').document, 0, datetime);
  }

  /** The value that a text holds. */
  static JsonItem of(String json) {
    byte[] utf8 = json.getBytes(StandardCharsets.UTF_8);
    JsonBytes document = new JsonBytes(utf8, 0, utf8.length, false);
    return new JsonItem(document, document.root());
  }

  /** The document in an argument. */
  static JsonItem of(Arguments args, int argument, int row) {
    JsonBytes document = JsonBytes.of(args, argument, row);
    return new JsonItem(document, document.root());
  }

  static JsonItem of(boolean value) {
    return of(Boolean.toString(value));
  }

  /** Its first character: that of a string, number, object and so on. */
  char first() {
    return document.kind(start);
  }

  String text() {
    return document.json(start);
  }

  /** The characters of a string. */
  String string() {
    return document.string(start);
  }

  /** The text of a scalar, a string without its quotes; null for null, objects and arrays. */
  @Nullable String scalar() {
    return switch (first()) {
      case '"' -> string();
      case '{', '[', 'n' -> null;
      default -> text();
    };
  }

  boolean isString() {
    return first() == '"' && datetime == null;
  }

  /** The value of an object's member, or null; of equal names the last one counts. */
  @Nullable JsonItem member(String name) {
    byte[] utf8 = name.getBytes(StandardCharsets.UTF_8);
    int found = document.member(start, utf8, 0, utf8.length);
    return found == NONE ? null : new JsonItem(document, found);
  }

  /** Visits the names and values of an object in their order. */
  void forEachMember(BiConsumer<String, JsonItem> visitor) {
    for (int name = document.first(start); name != NONE; ) {
      int value = document.valueOf(name);
      visitor.accept(document.string(name), new JsonItem(document, value));
      name = document.next(value);
    }
  }

  /** The elements of an array or the values of an object; none for a scalar. */
  List<JsonItem> children() {
    if (!isObject()) {
      return isArray() ? elements() : List.of();
    }
    List<JsonItem> values = new ArrayList<>();
    forEachMember((_, value) -> values.add(value));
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
    for (int at = document.first(start); at != NONE; at = document.next(at)) {
      elements.add(new JsonItem(document, at));
    }
    return elements;
  }
}

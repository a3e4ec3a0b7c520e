package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.codec.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One valid JSON value, as a range of UTF-8 bytes. Edits take objects and arrays apart into slices
 * and join them again, without decoding what they leave alone. Slices are equal if their bytes are.
 * Immutable.
 */
final class JsonSlice implements Comparable<JsonSlice> {
  static final JsonSlice NULL = of("null");

  private final byte[] bytes;
  private final int start;
  private final int end;

  JsonSlice(byte[] bytes, int start, int end) {
    this.bytes = bytes;
    this.start = start;
    this.end = end;
  }

  /** The value of a text without blanks around it. */
  static JsonSlice of(String json) {
    byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
    return new JsonSlice(bytes, 0, bytes.length);
  }

  /** The document in an argument. */
  static JsonSlice of(Arguments args, int argument, int row) {
    return JsonBytes.of(args, argument, row).whole();
  }

  /** A string, spelled as the names of {@link #members} are. */
  static JsonSlice string(String text) {
    StringBuilder json = new StringBuilder(text.length() + 2);
    JsonText.quote(json, text);
    return of(json.toString());
  }

  /** An object of names, which are strings, and their values. */
  static JsonSlice object(Map<JsonSlice, JsonSlice> members) {
    int length = 2;
    for (Map.Entry<JsonSlice, JsonSlice> member : members.entrySet()) {
      length = Math.addExact(length, member.getKey().length() + member.getValue().length() + 4);
    }
    ByteWriter out = new ByteWriter(length);
    out.putByte('{');
    members.forEach((name, value) -> {
      name.write(',', out);
      value.write(':', out);
    });
    out.putByte('}');
    return new JsonSlice(out.array(), 0, out.size());
  }

  static JsonSlice array(List<JsonSlice> elements) {
    int length = 2;
    for (JsonSlice element : elements) {
      length = Math.addExact(length, element.length() + 2);
    }
    ByteWriter out = new ByteWriter(length);
    out.putByte('[');
    elements.forEach(element -> element.write(',', out));
    out.putByte(']');
    return new JsonSlice(out.array(), 0, out.size());
  }

  /** Appends itself, behind a separator unless only a bracket has been written. */
  private void write(char separator, ByteWriter out) {
    if (out.size() > 1) {
      out.putByte(separator);
      out.putByte(' ');
    }
    out.putBytes(bytes, start, length());
  }

  private int length() {
    return end - start;
  }

  /** Its first character, which tells its type. */
  char kind() {
    return (char) bytes[start];
  }

  /** The members of an object in their order, as a new map. Of equal names the last one counts. */
  Map<JsonSlice, JsonSlice> members() {
    Map<JsonSlice, JsonSlice> members = new LinkedHashMap<>();
    JsonBytes object = reader();
    for (int at = object.first(start); at != JsonBytes.NONE; ) {
      JsonSlice name = object.slice(at);
      JsonSlice value = object.slice(object.valueBehind(name.end));
      members.put(name.respelled(), value);
      at = object.nextBehind(value.end);
    }
    return members;
  }

  /** The elements of an array, or any other value alone, as a new list. */
  List<JsonSlice> elements() {
    if (kind() != '[') {
      return new ArrayList<>(List.of(this));
    }
    List<JsonSlice> elements = new ArrayList<>();
    JsonBytes array = reader();
    for (int at = array.first(start); at != JsonBytes.NONE; ) {
      elements.add(array.slice(at));
      at = array.nextBehind(elements.getLast().end);
    }
    return elements;
  }

  /** A string as {@link #string(String)} spells it. */
  JsonSlice respelled() {
    for (int at = start; at < end; at++) {
      if (bytes[at] == '\\') {
        return string(characters());
      }
    }
    return this;
  }

  /** The characters of a string, with its escapes resolved. */
  String characters() {
    return reader().string(start);
  }

  private JsonBytes reader() {
    return new JsonBytes(bytes, start, end, false);
  }

  void appendTo(ColumnBuilder out) {
    out.appendBytes(bytes, start, length());
  }

  /** The order of the bytes. It keeps a map quick whose names have equal hashes. */
  @Override
  public int compareTo(JsonSlice other) {
    return Arrays.compare(bytes, start, end, other.bytes, other.start, other.end);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof JsonSlice slice && compareTo(slice) == 0;
  }

  @Override
  public int hashCode() {
    int hash = 0;
    for (int at = start; at < end; at++) {
      hash = 31 * hash + bytes[at];
    }
    return hash;
  }

  /** Its text. */
  @Override
  public String toString() {
    return new String(bytes, start, length(), StandardCharsets.UTF_8);
  }
}

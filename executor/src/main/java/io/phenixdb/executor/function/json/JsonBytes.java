package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Finds values in the UTF-8 bytes of a stored JSON document, without decoding it. The document was
 * validated when it became JSON, so this only matches brackets and quotes, eight bytes at a time. A
 * value or a name is known by the position of its first byte. Immutable.
 */
final class JsonBytes {
  /** The position of a value that does not exist. */
  static final int NONE = -1;

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long EACH_BYTE = 0x0101010101010101L;
  private static final long HIGH_BITS = 0x8080808080808080L;

  private final byte[] bytes;
  private final int root;
  private final int end;
  private final boolean uniqueNames;

  /**
   * A reader of a range of bytes.
   *
   * @param uniqueNames whether no object repeats a name, so that a search ends at the first match
   */
  JsonBytes(byte[] bytes, int start, int end, boolean uniqueNames) {
    this.bytes = bytes;
    this.end = end;
    this.uniqueNames = uniqueNames;
    this.root = skipBlanks(start);
  }

  /** The document in an argument of the type JSON or JSONB. */
  static JsonBytes of(Arguments args, int argument, int row) {
    return new JsonBytes(
        args.bytes(argument),
        args.start(argument, row),
        args.end(argument, row),
        args.type(argument).equals(DataType.JSONB));
  }

  /** The position of the outermost value. */
  int root() {
    return root;
  }

  /** The first character of a value, which tells its type. */
  char kind(int value) {
    if (value >= end) {
      throw unfinished();
    }
    return (char) bytes[value];
  }

  /** The first element of an array, or the first name of an object. */
  int first(int container) {
    int item = skipBlanks(container + 1);
    return kind(item) == ']' || bytes[item] == '}' ? NONE : item;
  }

  /** The element after an element, or the name after the value of a member. */
  int next(int value) {
    return nextBehind(endOf(value));
  }

  /** As {@link #next}, given the end of the value. */
  int nextBehind(int valueEnd) {
    int behind = skipBlanks(valueEnd);
    return kind(behind) == ',' ? skipBlanks(behind + 1) : NONE;
  }

  /** The value of the member with the name at a position. */
  int valueOf(int name) {
    return valueBehind(endOfString(name));
  }

  /** As {@link #valueOf}, given the end of the name. */
  int valueBehind(int nameEnd) {
    return skipBlanks(skipBlanks(nameEnd) + 1);
  }

  /** The bytes of a value. */
  JsonSlice slice(int value) {
    return new JsonSlice(bytes, value, endOf(value));
  }

  /** The bytes of the outermost value. */
  JsonSlice whole() {
    int last = end;
    while (last > root && (bytes[last - 1] & 0xff) <= ' ') {
      last--;
    }
    if (last == root) {
      throw unfinished();
    }
    return new JsonSlice(bytes, root, last);
  }

  /** The value of the last member with a name; {@link #NONE} unless the value is an object. */
  int member(int object, byte[] name, int from, int to) {
    int found = NONE;
    int at = kind(object) == '{' ? first(object) : NONE;
    while (at != NONE) {
      int value = valueOf(at);
      if (isString(at, name, from, to)) {
        if (uniqueNames) {
          return value;
        }
        found = value;
      }
      at = next(value);
    }
    return found;
  }

  /** The positions of the values of an object by their names. */
  Map<String, Integer> members(int object) {
    Map<String, Integer> members = new HashMap<>();
    for (int name = first(object); name != NONE; name = next(valueOf(name))) {
      members.put(string(name), valueOf(name));
    }
    return members;
  }

  /** The element of an array at an index from 0, or from the end if it is negative. */
  int element(int array, long index) {
    long wanted = index < 0 ? length(array) + index : index;
    int at = wanted < 0 ? NONE : first(array);
    for (long i = 0; i < wanted && at != NONE; i++) {
      at = next(at);
    }
    return at;
  }

  /** The positions of the elements of an array. */
  int[] elements(int array) {
    return IntStream.iterate(first(array), at -> at != NONE, this::next).toArray();
  }

  int length(int array) {
    int length = 0;
    for (int at = first(array); at != NONE; at = next(at)) {
      length++;
    }
    return length;
  }

  /** Whether a value is a string whose characters are a range of UTF-8 bytes. */
  boolean isString(int value, byte[] text, int from, int to) {
    if (kind(value) != '"') {
      return false;
    }
    for (int at = value + 1, i = from; at < end; at++, i++) {
      if (bytes[at] == '\\') {
        return string(value).equals(new String(text, from, to - from, StandardCharsets.UTF_8));
      } else if (bytes[at] == '"') {
        return i == to;
      } else if (i == to || bytes[at] != text[i]) {
        return false;
      }
    }
    throw unfinished();
  }

  /** Whether a value is written as some bytes. */
  boolean isWritten(int value, byte[] json) {
    return Arrays.equals(bytes, value, endOf(value), json, 0, json.length);
  }

  /** A value as JSON text. */
  String json(int value) {
    return new String(bytes, value, endOf(value) - value, StandardCharsets.UTF_8);
  }

  /** The characters of a string, with its escapes resolved. */
  String string(int value) {
    int quote = endOfString(value) - 1;
    return hasEscapes(value, quote)
        ? new JsonText(json(value)).string(0)
        : new String(bytes, value + 1, quote - value - 1, StandardCharsets.UTF_8);
  }

  /** Appends a value as JSON, or NULL for {@link #NONE}. */
  void appendJson(int value, ColumnBuilder out) {
    if (value == NONE) {
      out.appendNull();
    } else {
      out.appendBytes(bytes, value, endOf(value) - value);
    }
  }

  /** Appends a value as text: a string loses its quotes, and JSON's null becomes NULL. */
  void appendText(int value, ColumnBuilder out) {
    if (value == NONE || kind(value) != '"') {
      appendJson(value == NONE || bytes[value] == 'n' ? NONE : value, out);
      return;
    }
    int quote = endOfString(value) - 1;
    if (hasEscapes(value, quote)) {
      out.appendString(string(value));
    } else {
      out.appendBytes(bytes, value + 1, quote - value - 1);
    }
  }

  private boolean hasEscapes(int from, int to) {
    for (int at = from; at < to; at++) {
      if (bytes[at] == '\\') {
        return true;
      }
    }
    return false;
  }

  private int endOf(int value) {
    return switch (kind(value)) {
      case '"' -> endOfString(value);
      case '{', '[' -> endOfContainer(value);
      default -> endOfWord(value);
    };
  }

  private int endOfString(int value) {
    for (int at = value + 1; at < end; ) {
      long stops = matches(word(at), '"') | matches(word(at), '\\');
      at += Long.numberOfTrailingZeros(stops) / Byte.SIZE;
      if (stops != 0 && at < end) {
        if (bytes[at] == '"') {
          return at + 1;
        }
        at += 2;
      }
    }
    throw unfinished();
  }

  private int endOfContainer(int value) {
    int depth = 0;
    for (int at = value; at < end; ) {
      // Outside strings, only brackets and letters have the bit 0x40.
      long stops = matches(word(at), '"') | (word(at) & 0x40 * EACH_BYTE);
      at += Long.numberOfTrailingZeros(stops) / Byte.SIZE;
      if (stops != 0 && at < end) {
        byte next = bytes[at];
        at = next == '"' ? endOfString(at) : at + 1;
        if (next == '{' || next == '[') {
          depth++;
        } else if ((next == '}' || next == ']') && --depth == 0) {
          return at;
        }
      }
    }
    throw unfinished();
  }

  /** The eight bytes from a position on, the first one lowest. Zeros follow the array's end. */
  private long word(int at) {
    if (at <= bytes.length - Long.BYTES) {
      return (long) LONGS.get(bytes, at);
    }
    long word = 0;
    for (int i = bytes.length - 1; i >= at; i--) {
      word = word << Byte.SIZE | (bytes[i] & 0xff);
    }
    return word;
  }

  /** A word whose lowest set bit is in the first byte that equals a character; 0 if none does. */
  private static long matches(long word, char character) {
    long differences = word ^ character * EACH_BYTE;
    return (differences - EACH_BYTE) & ~differences & HIGH_BITS;
  }

  private int endOfWord(int value) {
    int at = value + 1;
    while (at < end
        && bytes[at] > ' '
        && bytes[at] != ','
        && bytes[at] != ']'
        && bytes[at] != '}') {
      at++;
    }
    return at;
  }

  private int skipBlanks(int from) {
    int at = from;
    while (at < end && (bytes[at] & 0xff) <= ' ') {
      at++;
    }
    return at;
  }

  private static DatabaseException unfinished() {
    return new DatabaseException(
        SqlState.INVALID_TEXT_REPRESENTATION, "the text is no JSON: unexpected end");
  }
}

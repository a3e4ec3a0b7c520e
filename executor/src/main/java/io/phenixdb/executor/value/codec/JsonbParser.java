package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.storage.column.codec.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Turns UTF-8 text into JSONB, in one pass that validates it and writes what {@link
 * CanonicalJson#text} would. It leaves errors and rare forms, such as exponents and escapes in
 * names, to that class. Confined to one text.
 */
public final class JsonbParser {
  private static final int MAX_DEPTH = 64;
  private static final int MAX_NUMBER_BYTES = 64;

  /** From this first byte on, UTF-8 has another order than Java's strings. */
  private static final int FOUR_BYTE_LEAD = 0xf0;

  private final byte[] bytes;
  private final int end;
  private final ByteWriter out;
  private int at;

  /** The text from here up to {@link #at} is canonical, and has not been written yet. */
  private int copied;

  /** For each member of the open objects, where it and its name end up in the result. */
  private int[] starts = new int[16];

  private int[] nameLengths = new int[16];

  /** Where the name of each of these members is in the text. */
  private int[] names = new int[16];

  private int members;

  private JsonbParser(byte[] bytes, int start, int end) {
    this.bytes = bytes;
    this.at = start;
    this.copied = start;
    this.end = end;
    this.out = new ByteWriter(end - start);
  }

  /** The JSONB value of a range of bytes; 22P02 unless they are JSON. */
  public static byte[] parse(byte[] bytes, int start, int end) {
    if (attempt(bytes, start, end) instanceof byte[] value) {
      return value;
    }
    String text = new String(bytes, start, end - start, StandardCharsets.UTF_8);
    JsonText.validate(text);
    return CanonicalJson.text(text).getBytes(StandardCharsets.UTF_8);
  }

  /** The JSONB value; null if the text is invalid or has a rare form. */
  public static byte @Nullable [] attempt(byte[] bytes, int start, int end) {
    JsonbParser text = new JsonbParser(bytes, start, end);
    text.dropBlanks();
    if (!text.value(0)) {
      return null;
    }
    text.dropBlanks();
    text.flush();
    ByteWriter out = text.out;
    return text.at != end
        ? null
        : out.size() == out.array().length ? out.array() : out.toByteArray();
  }

  private boolean value(int depth) {
    if (at >= end || depth > MAX_DEPTH) {
      return false;
    }
    return switch (bytes[at]) {
      case '{' -> object(depth);
      case '[' -> array(depth);
      case '"' -> string(false);
      case 't' -> take("true");
      case 'f' -> take("false");
      case 'n' -> take("null");
      default -> number();
    };
  }

  private boolean array(int depth) {
    at++;
    dropBlanks();
    if (take(']')) {
      return true;
    }
    do {
      if (!value(depth + 1)) {
        return false;
      }
    } while (separator(','));
    return take(']');
  }

  private boolean object(int depth) {
    at++;
    dropBlanks();
    if (take('}')) {
      return true;
    }
    int first = members;
    boolean ascends = true;
    do {
      if (!name() || members - first > HeapLimits.VALUES) {
        return false;
      }
      ascends &= members == first + 1 || compareNames(members - 2, members - 1) < 0;
      if (!separator(':') || !value(depth + 1)) {
        return false;
      }
    } while (separator(','));
    if (!ascends) {
      sort(first);
    }
    members = first;
    return take('}');
  }

  private boolean name() {
    if (members == starts.length) {
      starts = Arrays.copyOf(starts, 2 * members);
      names = Arrays.copyOf(names, 2 * members);
      nameLengths = Arrays.copyOf(nameLengths, 2 * members);
    }
    starts[members] = out.size() + at - copied;
    names[members] = at;
    boolean valid = string(true);
    nameLengths[members] = at - names[members];
    members++;
    return valid;
  }

  private int compareNames(int left, int right) {
    int length = nameLengths[left];
    return length != nameLengths[right]
        ? length - nameLengths[right]
        : Arrays.compareUnsigned(
            bytes, names[left], names[left] + length, bytes, names[right], names[right] + length);
  }

  /** Rewrites the members from one on in the order of their names. The last duplicate wins. */
  private void sort(int first) {
    flush();
    int base = starts[first];
    byte[] written = Arrays.copyOfRange(out.array(), base, out.size());
    Integer[] order = new Integer[members - first];
    Arrays.setAll(order, i -> first + i);
    Arrays.sort(order, this::compareNames);
    out.truncate(base);
    for (int i = 0; i < order.length; i++) {
      int member = order[i];
      if (i + 1 == order.length || compareNames(member, order[i + 1]) != 0) {
        if (out.size() > base) {
          out.putByte(',');
          out.putByte(' ');
        }
        int to = member + 1 == members ? written.length : starts[member + 1] - base - ", ".length();
        out.putBytes(written, starts[member] - base, to - starts[member] + base);
      }
    }
  }

  /** Drops blanks, and takes a comma or colon. One blank follows that in the result. */
  private boolean separator(char character) {
    dropBlanks();
    if (!take(character)) {
      return false;
    }
    if (!take(' ')) {
      flush();
      out.putByte(' ');
    }
    dropBlanks();
    return true;
  }

  private void dropBlanks() {
    if (at < end && bytes[at] <= ' ') {
      flush();
      while (at < end
          && (bytes[at] == ' ' || bytes[at] == '\n' || bytes[at] == '\t' || bytes[at] == '\r')) {
        at++;
      }
      copied = at;
    }
  }

  private void flush() {
    out.putBytes(bytes, copied, at - copied);
    copied = at;
  }

  private boolean string(boolean isName) {
    if (!take('"')) {
      return false;
    }
    for (int i = at; i < end; i++) {
      int next = bytes[i] & 0xff;
      if (next == '"') {
        at = i + 1;
        return true;
      } else if (next < ' ' || (isName && next >= FOUR_BYTE_LEAD)) {
        return false;
      } else if (next == '\\' && (isName || ++i == end || "\"\\bfnrt".indexOf(bytes[i]) < 0)) {
        return false;
      }
    }
    return false;
  }

  /** A number without an exponent. Zero has no sign. */
  private boolean number() {
    int start = at;
    boolean negative = take('-');
    if ((!take('0') && !digits()) || (take('.') && !digits()) || at - start > MAX_NUMBER_BYTES) {
      return false;
    }
    for (int i = start; negative && i < at; i++) {
      if (bytes[i] > '0') {
        return true;
      }
    }
    return !negative;
  }

  private boolean digits() {
    int start = at;
    while (at < end && bytes[at] >= '0' && bytes[at] <= '9') {
      at++;
    }
    return at > start;
  }

  private boolean take(char character) {
    boolean found = at < end && bytes[at] == character;
    at += found ? 1 : 0;
    return found;
  }

  private boolean take(String word) {
    for (int i = 0; i < word.length(); i++) {
      if (!take(word.charAt(i))) {
        return false;
      }
    }
    return true;
  }
}

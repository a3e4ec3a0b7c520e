package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.HeapLimits;
import java.util.Arrays;

/**
 * Recognizes UTF-8 text that is written as {@link CanonicalJson#text} would write it, in one pass.
 * Such a text needs neither validation nor sorting to become JSONB. Rare forms, such as escapes in
 * names, are not recognized. Confined to one text.
 */
public final class JsonbSyntax {
  private static final int MAX_DEPTH = 64;
  private static final int MAX_NUMBER_BYTES = 64;

  /** From this first byte on, UTF-8 has another order than Java's strings. */
  private static final int FOUR_BYTE_LEAD = 0xf0;

  private final byte[] bytes;
  private final int end;
  private int at;

  private JsonbSyntax(byte[] bytes, int start, int end) {
    this.bytes = bytes;
    this.at = start;
    this.end = end;
  }

  /** Whether a range of bytes is certainly a value of JSONB. */
  public static boolean matches(byte[] bytes, int start, int end) {
    JsonbSyntax text = new JsonbSyntax(bytes, start, end);
    return text.value(0) && text.at == end;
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
    if (take("]")) {
      return true;
    }
    do {
      if (!value(depth + 1)) {
        return false;
      }
    } while (take(", "));
    return take("]");
  }

  private boolean object(int depth) {
    at++;
    if (take("}")) {
      return true;
    }
    int previous = 0;
    int previousLength = 0;
    long count = 0;
    do {
      int name = at;
      if (!string(true) || ++count > HeapLimits.VALUES) {
        return false;
      }
      int length = at - name;
      boolean ascends =
          length > previousLength
              || (length == previousLength
                  && Arrays.compareUnsigned(
                          bytes, previous, previous + length - 1, bytes, name, at - 1)
                      < 0);
      if (!ascends || !take(": ") || !value(depth + 1)) {
        return false;
      }
      previous = name;
      previousLength = length;
    } while (take(", "));
    return take("}");
  }

  private boolean string(boolean isName) {
    if (!take("\"")) {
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
    boolean negative = take("-");
    if ((!take("0") && !digits()) || (take(".") && !digits()) || at - start > MAX_NUMBER_BYTES) {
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

  private boolean take(String word) {
    if (end - at < word.length()) {
      return false;
    }
    for (int i = 0; i < word.length(); i++) {
      if (bytes[at + i] != word.charAt(i)) {
        return false;
      }
    }
    at += word.length();
    return true;
  }
}

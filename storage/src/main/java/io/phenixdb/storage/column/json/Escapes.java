package io.phenixdb.storage.column.json;

import io.phenixdb.storage.column.codec.ByteWriter;

/** The escapes of two characters in JSON strings. Stateless. */
final class Escapes {
  private static final String CHARACTERS = "\"\\\b\f\n\r\t";
  private static final String LETTERS = "\"\\bfnrt";

  private Escapes() {}

  /**
   * Appends the characters between the quotes of a string.
   *
   * @return false if it has another escape, which {@link #quote} would not restore
   */
  static boolean unquote(byte[] json, int start, int end, ByteWriter out) {
    int copied = start + 1;
    for (int at = copied; at < end - 1; at++) {
      if (json[at] == '\\') {
        int escape = LETTERS.indexOf(json[at + 1]);
        if (escape < 0) {
          return false;
        }
        out.putBytes(json, copied, at - copied);
        out.putByte(CHARACTERS.charAt(escape));
        copied = ++at + 1;
      }
    }
    out.putBytes(json, copied, end - 1 - copied);
    return true;
  }

  /** Appends the string that {@link #unquote} has read. */
  static void quote(byte[] text, int start, int end, ByteWriter out) {
    out.putByte('"');
    int copied = start;
    for (int at = start; at < end; at++) {
      byte next = text[at];
      if (next == '"' || next == '\\' || (next >= 0 && next < ' ')) {
        out.putBytes(text, copied, at - copied);
        out.putByte('\\');
        out.putByte(LETTERS.charAt(CHARACTERS.indexOf(next)));
        copied = at + 1;
      }
    }
    out.putBytes(text, copied, end - copied);
    out.putByte('"');
  }
}

package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.type.DataType;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.IntConsumer;

/** The two text forms of binary values: hexadecimal and escaped. Stateless. */
public final class BinaryText {
  private BinaryText() {}

  /**
   * The bytes of {@code \x00ff}, in which white space may separate bytes, or of an escaped text.
   */
  static byte[] parse(String text) {
    if (!text.startsWith("\\x")) {
      return unescape(text, false);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length() / 2);
    int i = 2;
    while (i < text.length()) {
      if (Character.isWhitespace(text.charAt(i))) {
        i++;
      } else if (i + 1 < text.length()
          && HexFormat.isHexDigit(text.charAt(i))
          && HexFormat.isHexDigit(text.charAt(i + 1))) {
        bytes.write(HexFormat.fromHexDigits(text, i, i + 2));
        i += 2;
      } else {
        throw Errors.badText(text, DataType.VARBINARY);
      }
    }
    return bytes.toByteArray();
  }

  /**
   * The UTF-8 bytes of a text in which two backslashes stand for one, and a backslash with three
   * octal digits for a byte.
   *
   * @param strict whether any other backslash raises 22P02; otherwise it stands for itself
   */
  public static byte[] unescape(String text, boolean strict) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    int length = 0;
    int i = 0;
    while (i < bytes.length) {
      int value = bytes[i++];
      if (value == '\\') {
        if (i < bytes.length && bytes[i] == '\\') {
          i++;
        } else if (isOctalByte(bytes, i)) {
          value = (bytes[i] - '0') * 64 + (bytes[i + 1] - '0') * 8 + bytes[i + 2] - '0';
          i += 3;
        } else if (strict) {
          throw Errors.badText(text, DataType.VARBINARY);
        }
      }
      bytes[length++] = (byte) value;
    }
    return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
  }

  /** The escape format of output, in which all but printable ASCII is in octal. */
  static String escaped(byte[] bytes) {
    StringBuilder text = new StringBuilder(bytes.length);
    for (byte value : bytes) {
      if (value < ' ' || value > '~') {
        text.append('\\').append(value >> 6 & 3).append(value >> 3 & 7).append(value & 7);
      } else {
        text.repeat((char) value, value == '\\' ? 2 : 1);
      }
    }
    return text.toString();
  }

  private static boolean isOctalByte(byte[] text, int at) {
    return at + 2 < text.length
        && isDigit(text[at], '3')
        && isDigit(text[at + 1], '7')
        && isDigit(text[at + 2], '7');
  }

  private static boolean isDigit(byte digit, char max) {
    return digit >= '0' && digit <= max;
  }

  /** Passes on the characters of the hexadecimal format. */
  public static void hexadecimal(byte[] value, IntConsumer out) {
    HexFormat digits = HexFormat.of();
    out.accept('\\');
    out.accept('x');
    for (byte each : value) {
      out.accept(digits.toHighHexDigit(each));
      out.accept(digits.toLowHexDigit(each));
    }
  }
}

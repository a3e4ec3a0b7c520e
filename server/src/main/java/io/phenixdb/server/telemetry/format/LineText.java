package io.phenixdb.server.telemetry.format;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Decodes the names and strings of line protocol. As in InfluxDB 1 and 2, a backslash escapes only
 * the characters that would end the text, and otherwise stands for itself.
 */
final class LineText {
  private static final int SHOWN_BYTES = 40;

  private LineText() {}

  static String measurement(byte[] body, int start, int end) {
    return new String(unescaped(body, start, end, ", "), StandardCharsets.UTF_8);
  }

  /** The name of a tag or a field, or the value of a tag. */
  static byte[] name(byte[] body, int start, int end) {
    return unescaped(body, start, end, ",= ");
  }

  /** The value of a string field, given with its quotes. */
  static byte[] string(byte[] body, int start, int end) {
    int at = start + 1;
    while (at < end && body[at] != '"') {
      at += body[at] == '\\' ? 2 : 1;
    }
    if (at != end - 1) {
      throw malformed(
          at < end
              ? "text follows the closing quote of a string"
              : "a string has no closing quote");
    }
    return unescaped(body, start + 1, end - 1, "\"\\");
  }

  private static byte[] unescaped(byte[] body, int start, int end, String escapable) {
    byte[] text = Arrays.copyOfRange(body, start, end);
    boolean plain = true;
    for (byte b : text) {
      plain &= b > 0 && b != '\\';
    }
    if (plain) {
      return text;
    }
    int length = 0;
    for (int at = start; at < end; at++) {
      if (body[at] == '\\' && at + 1 < end && escapable.indexOf(body[at + 1]) >= 0) {
        at++;
      }
      text[length++] = body[at];
    }
    return validated(Arrays.copyOf(text, length));
  }

  private static byte[] validated(byte[] text) {
    try {
      Labels.requireText(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(text)));
      return text;
    } catch (CharacterCodingException e) {
      throw new DatabaseException(
          SqlState.CHARACTER_NOT_IN_REPERTOIRE, "the text is not valid UTF-8", e);
    }
  }

  /** The beginning of some bytes in quotes, for a message. */
  static String shown(byte[] body, int start, int end) {
    int length = Math.min(end - start, SHOWN_BYTES);
    String text = new String(body, start, length, StandardCharsets.UTF_8);
    return '"' + text + (start + length < end ? "...\"" : "\"");
  }

  static DatabaseException malformed(String reason) {
    return new DatabaseException(SqlState.INVALID_TEXT_REPRESENTATION, reason);
  }
}

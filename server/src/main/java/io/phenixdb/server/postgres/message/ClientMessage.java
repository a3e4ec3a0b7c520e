package io.phenixdb.server.postgres.message;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The body of a client's message, read from its beginning to its end. Valid until the next message
 * is read. Reading past the end of the body raises 08P01. Confined to one thread.
 */
public final class ClientMessage {
  private final char type;
  private final byte[] bytes;
  private final int end;
  private int position;
  private Charset charset = StandardCharsets.UTF_8;

  /**
   * A body.
   *
   * @param type 0 for a message without one
   * @param bytes kept, not copied
   */
  public ClientMessage(char type, byte[] bytes, int start, int end) {
    this.type = type;
    this.bytes = bytes;
    this.position = start;
    this.end = end;
  }

  /** Lets its texts be read in an encoding; they are UTF-8 otherwise. */
  public ClientMessage in(Charset encoding) {
    charset = encoding;
    return this;
  }

  /** What kind of message it is. */
  public char type() {
    return type;
  }

  /** Bytes that were not read yet. */
  public int remaining() {
    return end - position;
  }

  private int advance(int count) {
    if (count < 0 || count > end - position) {
      throw new DatabaseException(
          SqlState.PROTOCOL_VIOLATION,
          "the message '" + (type == 0 ? "start-up" : type) + "' ends where more should follow");
    }
    int from = position;
    position += count;
    return from;
  }

  public int int8() {
    return bytes[advance(1)];
  }

  public int int16() {
    int at = advance(2);
    return (short) ((bytes[at] & 0xff) << 8 | bytes[at + 1] & 0xff);
  }

  /** A count that the protocol holds in 16 bits without a sign. */
  public int count() {
    return int16() & 0xffff;
  }

  public int int32() {
    int at = advance(4);
    return bytes[at] << 24
        | (bytes[at + 1] & 0xff) << 16
        | (bytes[at + 2] & 0xff) << 8
        | bytes[at + 3] & 0xff;
  }

  public long int64() {
    long high = int32();
    return high << 32 | int32() & 0xffffffffL;
  }

  public float float32() {
    return Float.intBitsToFloat(int32());
  }

  public double float64() {
    return Double.longBitsToDouble(int64());
  }

  /** The next bytes, copied. */
  public byte[] bytes(int count) {
    int from = advance(count);
    return Arrays.copyOfRange(bytes, from, from + count);
  }

  /** The next bytes as a message of their own, not copied. */
  public ClientMessage part(int count) {
    int from = advance(count);
    return new ClientMessage(type, bytes, from, from + count).in(charset);
  }

  /** A text that ends with a zero byte. */
  public String string() {
    for (int i = position; i < end; i++) {
      if (bytes[i] == 0) {
        String text = text(i - position);
        position++;
        return text;
      }
    }
    advance(end - position + 1);
    throw new IllegalStateException("no text ends here");
  }

  /**
   * A text of a number of bytes.
   *
   * @throws DatabaseException 22021 for bytes that its encoding does not have
   */
  public String text(int count) {
    int from = advance(count);
    String text = new String(bytes, from, count, charset);
    if (text.indexOf('\uFFFD') >= 0 || text.indexOf('\0') >= 0) {
      requireText(from, count);
    }
    return text;
  }

  private void requireText(int from, int count) {
    try {
      CharBuffer exact = charset.newDecoder().decode(ByteBuffer.wrap(bytes, from, count));
      if (exact.toString().indexOf('\0') < 0) {
        return;
      }
    } catch (CharacterCodingException e) {
      throw new DatabaseException(
          SqlState.CHARACTER_NOT_IN_REPERTOIRE,
          "the text is not valid " + charset + "; set client_encoding to its encoding",
          e);
    }
    throw new DatabaseException(
        SqlState.CHARACTER_NOT_IN_REPERTOIRE, "a text cannot hold a zero byte");
  }

  /** Copies the next bytes behind others; returns how many there were, {@code most} at most. */
  public int copyTo(byte[] target, int offset, int most) {
    int count = Math.min(remaining(), most);
    System.arraycopy(bytes, advance(count), target, offset, count);
    return count;
  }
}

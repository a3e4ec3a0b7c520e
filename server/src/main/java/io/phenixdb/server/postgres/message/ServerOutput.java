package io.phenixdb.server.postgres.message;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes a server's messages. They are gathered and go out when {@link #flush} is called or there
 * are many, so that a large result takes no more memory than its largest row. A client that cannot
 * be written to raises {@link UncheckedIOException}.
 *
 * <p>One thread writes; another one may ask {@link #waitsSinceNanos}.
 */
public final class ServerOutput {
  /** From this length on, the JDK's vectorized encoder is worth a temporary array. */
  private static final int LONG_TEXT_CHARS = 128;

  private static final int BUFFER_BYTES = 8192;
  private static final int MANY_BYTES = 64 << 10;
  private static final long NOT_WAITING = 0;

  private final OutputStream stream;
  private byte[] buffer = new byte[BUFFER_BYTES];
  private int length;
  private int start;
  private @Nullable CharsetEncoder encoder;
  private volatile long waitsSinceNanos = NOT_WAITING;

  /** Writes to a stream, which the caller closes. */
  public ServerOutput(OutputStream stream) {
    this.stream = stream;
  }

  /** Since when the client takes no bytes, as {@link System#nanoTime} has it, or 0. */
  public long waitsSinceNanos() {
    return waitsSinceNanos;
  }

  /** Writes texts in an encoding from now on; they are UTF-8 at first. */
  public void encodeIn(Charset charset) {
    encoder = charset.equals(StandardCharsets.UTF_8) ? null : charset.newEncoder();
  }

  /** The encoding of the client's texts. */
  public Charset charset() {
    return encoder == null ? StandardCharsets.UTF_8 : encoder.charset();
  }

  /** Begins a message. */
  public ServerOutput begin(char type) {
    reserve(5);
    buffer[length] = (byte) type;
    start = length + 1;
    length += 5;
    return this;
  }

  /** Ends the message that has begun. */
  public void end() {
    set(start, length - start);
    start = 0;
    if (length >= MANY_BYTES) {
      flush();
    }
  }

  /** Forgets the message that has begun and not ended. */
  public void abandon() {
    if (start > 0) {
      length = start - 1;
    }
  }

  /** Begins a value with its length before it; {@link #endValue} takes what is returned. */
  public int beginValue() {
    reserve(4);
    length += 4;
    return length;
  }

  /** Ends a value. */
  public void endValue(int from) {
    set(from - 4, length - from);
  }

  private void set(int at, int value) {
    buffer[at] = (byte) (value >> 24);
    buffer[at + 1] = (byte) (value >> 16);
    buffer[at + 2] = (byte) (value >> 8);
    buffer[at + 3] = (byte) value;
  }

  /** Makes room for bytes, all of one message. */
  private void reserve(int count) {
    if (length + count > buffer.length || length + count < 0) {
      long wanted = Math.max(buffer.length * 2L, (long) length + count);
      buffer = Arrays.copyOf(buffer, Math.toIntExact(Math.min(wanted, Integer.MAX_VALUE - 8L)));
    }
  }

  public ServerOutput int8(int value) {
    reserve(1);
    buffer[length++] = (byte) value;
    return this;
  }

  public ServerOutput int16(int value) {
    reserve(2);
    buffer[length] = (byte) (value >> 8);
    buffer[length + 1] = (byte) value;
    length += 2;
    return this;
  }

  public ServerOutput int32(int value) {
    reserve(4);
    set(length, value);
    length += 4;
    return this;
  }

  public ServerOutput int64(long value) {
    reserve(8);
    set(length, (int) (value >> 32));
    set(length + 4, (int) value);
    length += 8;
    return this;
  }

  public ServerOutput bytes(byte[] bytes, int from, int count) {
    reserve(count);
    System.arraycopy(bytes, from, buffer, length, count);
    length += count;
    return this;
  }

  /**
   * A text in UTF-8 without an end of its own; 22P05 when the client's encoding lacks a character.
   */
  public ServerOutput utf8(byte[] bytes, int from, int count) {
    return encoder == null
        ? bytes(bytes, from, count)
        : text(new String(bytes, from, count, StandardCharsets.UTF_8));
  }

  /** A text without an end of its own; 22P05 when the client's encoding lacks a character. */
  public ServerOutput text(String text) {
    int count = text.length();
    if (count >= LONG_TEXT_CHARS) {
      byte[] all = encoded(text);
      return bytes(all, 0, all.length);
    }
    reserve(count);
    for (int i = 0; i < count; i++) {
      char c = text.charAt(i);
      if (c >= 0x80) {
        byte[] rest = encoded(text.substring(i));
        length += i;
        return bytes(rest, 0, rest.length);
      }
      buffer[length + i] = (byte) c;
    }
    length += count;
    return this;
  }

  private byte[] encoded(String text) {
    if (encoder != null && !encoder.canEncode(text)) {
      abandon();
      throw new DatabaseException(
          SqlState.UNTRANSLATABLE_CHARACTER,
          "a text has a character that " + charset() + " lacks; set client_encoding to UTF8");
    }
    return text.getBytes(charset());
  }

  /**
   * A name or a message that ends with a zero byte; one in its middle ends it. Characters that the
   * client's encoding lacks become question marks.
   */
  public ServerOutput string(String text) {
    int zero = text.indexOf('\0');
    String whole = zero < 0 ? text : text.substring(0, zero);
    return text(encoder == null ? whole : new String(whole.getBytes(charset()), charset())).int8(0);
  }

  /** A whole number in decimal digits. */
  public ServerOutput digits(long value) {
    if (value == Long.MIN_VALUE) {
      return text(Long.toString(value));
    }
    reserve(20);
    long rest = Math.abs(value);
    int digits = 1;
    for (long next = rest / 10; next != 0; next /= 10) {
      digits++;
    }
    if (value < 0) {
      buffer[length++] = '-';
    }
    for (int at = length + digits - 1; at >= length; at--) {
      buffer[at] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    length += digits;
    return this;
  }

  /** Sends what was gathered. */
  public void flush() {
    if (length == 0) {
      return;
    }
    waitsSinceNanos = System.nanoTime() | 1;
    try {
      stream.write(buffer, 0, length);
      stream.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      waitsSinceNanos = NOT_WAITING;
      length = 0;
      start = 0;
      if (buffer.length > 2 * MANY_BYTES) {
        buffer = new byte[BUFFER_BYTES];
      }
    }
  }
}

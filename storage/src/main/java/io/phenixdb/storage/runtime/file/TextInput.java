package io.phenixdb.storage.runtime.file;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a text file in a given encoding, or else as UTF-8 or UTF-16 according to its first bytes.
 * A byte-order mark is skipped. A byte that does not fit ends it with an exception that names the
 * line. Confined to one thread; closing it closes the stream.
 */
public final class TextInput extends Reader {
  private static final int BUFFER_BYTES = 1 << 16;
  private static final long LINE_FEEDS = 0x0A0A0A0A0A0A0A0AL;
  private static final long LOW_BITS = 0x7F7F7F7F7F7F7F7FL;

  private final InputStream in;
  private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES).flip();
  private final boolean told;
  private CharsetDecoder decoder;
  private final char[] pair = new char[2];
  private boolean secondWaits;
  private boolean ended;
  private long line = 1;

  /** Says which line of a text cannot be read, and what may help. */
  public static final class UnreadableTextException extends CharacterCodingException {
    private static final long serialVersionUID = 1L;
    private final String message;

    private UnreadableTextException(long line, byte wrong, Charset charset) {
      this.message =
          String.format(
              Locale.ROOT,
              "line %d is not valid %s (byte %02X); the text may be in Windows-1252: save it as"
                  + " UTF-8, convert it with iconv -f WINDOWS-1252 -t UTF-8, or name its encoding"
                  + " where there is an option for it: ENCODING 'windows-1252'",
              line,
              charset,
              wrong);
    }

    @Override
    public String getMessage() {
      return message;
    }
  }

  /** Reads the first bytes, to know the encoding. */
  public TextInput(InputStream in) throws IOException {
    this(in, null);
  }

  /**
   * Reads the first bytes.
   *
   * @param charset the text's encoding, or null when its first bytes tell
   */
  public TextInput(InputStream in, @Nullable Charset charset) throws IOException {
    this.in = in;
    while (bytes.remaining() < 4 && !ended) {
      fill();
    }
    Charset marked = marked();
    this.decoder = (charset == null || marked != null ? found(marked) : charset).newDecoder();
    this.told = marked != null || !found(null).equals(StandardCharsets.UTF_8);
  }

  /**
   * Reads the bytes that are not decoded yet in another encoding, unless the first bytes have told
   * the encoding.
   */
  public void switchTo(Charset charset) {
    if (!told) {
      decoder = charset.newDecoder();
    }
  }

  private Charset found(@Nullable Charset marked) {
    if (marked != null) {
      return marked;
    }
    // Every text of ours begins with two characters below 256: half of UTF-16's bytes are 0 then.
    boolean wide = bytes.remaining() > 3;
    return wide && bytes.get(0) == 0 && bytes.get(1) != 0 && bytes.get(2) == 0
        ? StandardCharsets.UTF_16BE
        : wide && bytes.get(0) != 0 && bytes.get(1) == 0 && bytes.get(2) != 0 && bytes.get(3) == 0
            ? StandardCharsets.UTF_16LE
            : StandardCharsets.UTF_8;
  }

  /** The encoding that a byte-order mark names, which is skipped; null without one. */
  private @Nullable Charset marked() {
    int first = bytes.remaining() > 1 ? bytes.getChar(0) : 0;
    if (first == 0xFEFF || first == 0xFFFE) {
      bytes.position(2);
      return first == 0xFEFF ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
    }
    if (first == 0xEFBB && bytes.remaining() > 2 && bytes.get(2) == (byte) 0xBF) {
      bytes.position(3);
      return StandardCharsets.UTF_8;
    }
    return null;
  }

  private void fill() throws IOException {
    bytes.compact();
    int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
    bytes.position(bytes.position() + Math.max(count, 0)).flip();
    ended = count < 0;
  }

  @Override
  public int read(char[] target, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    if (secondWaits) {
      secondWaits = false;
      target[offset] = pair[1];
      return 1;
    }
    CharBuffer out = CharBuffer.wrap(target, offset, length);
    while (true) {
      int start = bytes.position();
      CoderResult result = decoder.decode(bytes, out, ended);
      int count = out.position() - offset;
      if (count > 0) {
        line +=
            decoder.charset().equals(StandardCharsets.UTF_8)
                ? lineFeedsFrom(start)
                : lineFeeds(target, offset, count);
        return count;
      }
      if (result.isError()) {
        throw new UnreadableTextException(line, bytes.get(bytes.position()), decoder.charset());
      }
      if (result.isOverflow()) {
        // The character has two places, and the caller one.
        decoder.decode(bytes, CharBuffer.wrap(pair), ended);
        secondWaits = true;
        target[offset] = pair[0];
        return 1;
      }
      if (ended) {
        return -1;
      }
      fill();
    }
  }

  private static int lineFeeds(char[] text, int offset, int count) {
    int lines = 0;
    for (int i = offset; i < offset + count; i++) {
      lines += text[i] == '\n' ? 1 : 0;
    }
    return lines;
  }

  /** Counts the line feeds of UTF-8 up to the buffer's position, eight bytes at a time. */
  private int lineFeedsFrom(int start) {
    int lines = 0;
    int at = start;
    for (int last = bytes.position() - Long.BYTES; at <= last; at += Long.BYTES) {
      long word = bytes.getLong(at) ^ LINE_FEEDS;
      lines += Long.bitCount(~(((word & LOW_BITS) + LOW_BITS) | word | LOW_BITS));
    }
    for (; at < bytes.position(); at++) {
      lines += bytes.get(at) == '\n' ? 1 : 0;
    }
    return lines;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}

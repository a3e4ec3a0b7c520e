package io.phenixdb.storage.tier.encryption;

import java.io.IOException;
import java.io.InputStream;

/** Reads the content of a sealed file from its start to its end. Confined to one thread. */
final class ContentStream extends InputStream {
  /** Large, for a store in the network may be behind it. */
  private static final int PIECE_BYTES = 8 << 20;

  private final EncryptedContent content;
  private final byte[] piece;
  private int length;
  private int position;
  private long next;

  ContentStream(EncryptedContent content) {
    this.content = content;
    this.piece = new byte[(int) Math.min(PIECE_BYTES, content.sizeBytes())];
  }

  @Override
  public int read() throws IOException {
    return advance() ? piece[position++] & 0xff : -1;
  }

  @Override
  public int read(byte[] bytes, int from, int count) throws IOException {
    if (count == 0) {
      return 0;
    }
    if (!advance()) {
      return -1;
    }
    int now = Math.min(count, length - position);
    System.arraycopy(piece, position, bytes, from, now);
    position += now;
    return now;
  }

  /** Makes sure that a byte is buffered; false at the end. */
  private boolean advance() throws IOException {
    if (position == length && next < content.sizeBytes()) {
      length = (int) Math.min(piece.length, content.sizeBytes() - next);
      content.read(next, piece, 0, length);
      next += length;
      position = 0;
    }
    return position < length;
  }
}

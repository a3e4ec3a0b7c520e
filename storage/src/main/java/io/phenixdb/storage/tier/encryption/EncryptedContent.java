package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.runtime.file.DamagedFileException;
import io.phenixdb.storage.runtime.file.FileContent;
import io.phenixdb.storage.tier.encryption.EncryptedLayout.Header;
import io.phenixdb.storage.tier.encryption.Sealing.Piece;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * The plaintext of an encrypted file, decrypted in chunks on demand. Thread-safe if its source is.
 */
final class EncryptedContent implements FileContent {
  /** What keys of files are derived for. */
  static final String PURPOSE = "phenixdb file";

  /** Chunks that are asked for at once. */
  private static final int GATHERED = 512;

  private static final byte[] NOTHING = new byte[0];

  /** A chunk on its way from the disk to the cipher; sealed bytes alone. */
  private static final ThreadLocal<byte[]> CHUNKS =
      ThreadLocal.withInitial(() -> new byte[EncryptedLayout.CHUNK_BYTES]);

  private final Path file;
  private final FileContent stored;
  private final Sealing sealing;
  private final long chunks;
  private final long sizeBytes;

  /**
   * A sealed file.
   *
   * @param file its name, for messages
   * @param stored its bytes as they are on the disk
   */
  EncryptedContent(Path file, FileContent stored, Header header, DataKey key) throws IOException {
    this.file = file;
    this.stored = stored;
    this.sealing = new Sealing(key.derive(header.salt(), PURPOSE));
    this.chunks = EncryptedLayout.chunks(stored.sizeBytes());
    if (chunks == 0) {
      throw new DamagedFileException(file, stored.sizeBytes(), "it has been cut off");
    }
    this.sizeBytes = EncryptedLayout.contentBytes(stored.sizeBytes());
  }

  @Override
  public long sizeBytes() {
    return sizeBytes;
  }

  @Override
  public void close() {
    stored.close();
  }

  /** In an array of its own, which checksums and codecs read faster than what is read only. */
  @Override
  public ByteBuffer range(long offsetBytes, int lengthBytes) throws IOException {
    return ByteBuffer.wrap(read(offsetBytes, lengthBytes));
  }

  /** Some bytes, in an array of their own. */
  byte[] read(long offsetBytes, int lengthBytes) throws IOException {
    requireRange(offsetBytes, lengthBytes);
    byte[] out = new byte[lengthBytes];
    read(offsetBytes, out, 0, lengthBytes);
    return out;
  }

  private void requireRange(long offsetBytes, int count) throws EOFException {
    if (offsetBytes < 0 || count < 0 || offsetBytes > sizeBytes - count) {
      throw new EOFException(file + " has no " + count + " bytes at " + offsetBytes);
    }
  }

  /** Reads some bytes into a part of an array. */
  void read(long offsetBytes, byte[] out, int start, int count) throws IOException {
    requireRange(offsetBytes, count);
    byte[] partial = NOTHING;
    ByteBuffer group = ByteBuffer.allocate(0);
    for (int done = 0; done < count; ) {
      long chunk = (offsetBytes + done) / EncryptedLayout.CONTENT_BYTES;
      int from = (int) ((offsetBytes + done) % EncryptedLayout.CONTENT_BYTES);
      if (!group.hasRemaining()) {
        group = group(chunk, (offsetBytes + count - 1) / EncryptedLayout.CONTENT_BYTES);
      }
      Piece sealed = next(group);
      int content = sealed.count() - Sealing.TAG_BYTES;
      int now = Math.min(content - from, count - done);
      if (now == content) {
        open(chunk, sealed, out, start + done);
      } else {
        partial = partial.length == 0 ? new byte[EncryptedLayout.CONTENT_BYTES] : partial;
        open(chunk, sealed, partial, 0);
        System.arraycopy(partial, from, out, start + done, now);
      }
      done += now;
    }
  }

  /** The next chunk of a group without its checksum, which its tag makes superfluous. */
  private static Piece next(ByteBuffer group) {
    int stored = Math.min(group.remaining(), EncryptedLayout.CHUNK_BYTES);
    int sealed = stored - Integer.BYTES;
    int at = group.position();
    group.position(at + stored);
    if (group.hasArray()) {
      return new Piece(group.array(), group.arrayOffset() + at, sealed);
    }
    // A cipher takes four times as long to read from outside of the heap.
    byte[] bytes = CHUNKS.get();
    group.get(at, bytes, 0, sealed);
    return new Piece(bytes, 0, sealed);
  }

  /** The stored bytes of some chunks, which cost one call. */
  private ByteBuffer group(long first, long last) throws IOException {
    long end = Math.min(last + 1, first + GATHERED);
    long from = EncryptedLayout.offset(first);
    long to = Math.min(EncryptedLayout.offset(end), stored.sizeBytes());
    return stored.range(from, (int) (to - from));
  }

  private void open(long chunk, Piece sealed, byte[] out, int at) throws IOException {
    if (!sealing.open(chunk, chunk == chunks - 1 ? 1 : 0, NOTHING, sealed, out, at)) {
      throw new DamagedFileException(
          file, EncryptedLayout.offset(chunk), "it is not what was encrypted there");
    }
  }
}

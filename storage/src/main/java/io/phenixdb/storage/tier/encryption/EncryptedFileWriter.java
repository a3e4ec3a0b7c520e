package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import io.phenixdb.storage.tier.encryption.EncryptedLayout.Header;
import io.phenixdb.storage.tier.encryption.Sealing.Piece;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Seals a file while it is written from its start to its end. Forcing or closing it writes the last
 * chunk, after which it takes no more. Confined to one thread.
 */
final class EncryptedFileWriter implements DiskFile {
  private static final byte[] NOTHING = new byte[0];

  /** Chunks that are handed to the disk at once. */
  private static final int GATHERED = 16;

  private final DiskFile file;
  private final Sealing sealing;
  private final byte[] content = new byte[EncryptedLayout.CONTENT_BYTES];
  private byte[] gathered = NOTHING;
  private int gatheredBytes;
  private long written;
  private int held;
  private long chunk;
  private long sizeBytes;
  private boolean finished;

  /** Writes the header of an empty file, which is closed with this one. */
  EncryptedFileWriter(DiskFile file, DataKey key) throws IOException {
    this(file, key, Header.of(key));
  }

  /** The same with a header of the caller's choice, whose salt no other content ever has. */
  EncryptedFileWriter(DiskFile file, DataKey key, Header header) throws IOException {
    this.file = file;
    this.sealing = new Sealing(key.derive(header.salt(), EncryptedContent.PURPOSE));
    byte[] bytes = header.write();
    file.write(0, bytes, 0, bytes.length);
    written = bytes.length;
  }

  @Override
  public void write(long offsetBytes, byte[] bytes, int start, int count) throws IOException {
    if (offsetBytes != sizeBytes || finished) {
      throw new IOException(
          "a sealed file of " + sizeBytes + " bytes cannot be written at " + offsetBytes);
    }
    for (int done = 0; done < count; ) {
      if (held == content.length) {
        seal(new Piece(content, 0, held), false);
        held = 0;
      }
      if (held == 0 && count - done > content.length) { // More follows, so it need not wait.
        seal(new Piece(bytes, start + done, content.length), false);
        done += content.length;
      } else {
        int now = Math.min(count - done, content.length - held);
        System.arraycopy(bytes, start + done, content, held, now);
        held += now;
        done += now;
      }
    }
    sizeBytes += count;
  }

  /** Seals a chunk; a full one waits until it is known whether another one follows. */
  private void seal(Piece piece, boolean last) throws IOException {
    int stored = piece.count() + EncryptedLayout.EXTRA_BYTES;
    if (gatheredBytes + stored > gathered.length) {
      flush();
      int room = last ? stored : GATHERED * EncryptedLayout.CHUNK_BYTES;
      gathered = gathered.length < room ? new byte[room] : gathered;
    }
    sealing.seal(chunk, last ? 1 : 0, NOTHING, piece, gathered, gatheredBytes);
    int sealed = stored - Integer.BYTES;
    int crc = EncryptedLayout.checksum(chunk, last, gathered, gatheredBytes, sealed);
    ByteBuffer.wrap(gathered).order(ByteOrder.LITTLE_ENDIAN).putInt(gatheredBytes + sealed, crc);
    gatheredBytes += stored;
    chunk++;
  }

  private void flush() throws IOException {
    if (gatheredBytes > 0) {
      file.write(written, gathered, 0, gatheredBytes);
      written += gatheredBytes;
      gatheredBytes = 0;
    }
  }

  private void finish() throws IOException {
    if (!finished) {
      finished = true;
      seal(new Piece(content, 0, held), true);
      flush();
      Arrays.fill(content, (byte) 0);
    }
  }

  @Override
  public void force() throws IOException {
    finish();
    file.force();
  }

  @Override
  public long sizeBytes() {
    return sizeBytes;
  }

  @Override
  public void close() throws IOException {
    try (DiskFile ending = file) {
      assert ending == file;
      finish();
    }
  }
}

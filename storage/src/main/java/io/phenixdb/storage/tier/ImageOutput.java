package io.phenixdb.storage.tier;

import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import io.phenixdb.storage.runtime.file.NewFile;
import io.phenixdb.storage.runtime.file.Sha256;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Takes the bytes of an image in order, to a temporary file or to the heap, and digests them on the
 * way. Confined to one thread; the caller closes it.
 */
public final class ImageOutput implements AutoCloseable {
  private final @Nullable NewFile file;
  private final @Nullable FileStream fileStream;
  private final @Nullable ByteArrayOutputStream heap;
  private final OutputStream out;
  private final CRC32C crc = new CRC32C();
  private final MessageDigest digest;
  private long sizeBytes;

  /**
   * Begins an image.
   *
   * @param file where it grows, or null for the heap
   */
  public ImageOutput(@Nullable NewFile file) throws IOException {
    this.file = file;
    if (file == null) {
      fileStream = null;
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      heap = bytes;
      out = bytes;
    } else {
      file.disk().createFolders(Objects.requireNonNull(file.path().getParent()));
      FileStream stream = new FileStream(file.disk().create(file.path()));
      fileStream = stream;
      heap = null;
      out = new BufferedOutputStream(stream, 1 << 18);
    }
    digest = Sha256.digest();
  }

  /** Bytes taken so far. */
  public long sizeBytes() {
    return sizeBytes;
  }

  /** Takes more bytes. */
  public void write(byte[] bytes) throws IOException {
    out.write(bytes);
    crc.update(bytes);
    digest.update(bytes);
    sizeBytes += bytes.length;
  }

  /** Syncs and returns the finished image. */
  public StoredImage finish() throws IOException {
    out.flush();
    ByteArrayOutputStream bytes = heap;
    if (bytes != null) {
      return new StoredImage.InMemory(bytes.toByteArray());
    }
    if (fileStream != null) {
      fileStream.file.force();
    }
    close();
    NewFile written = Objects.requireNonNull(file);
    return new StoredImage.InFile(written.disk(), written.path(), sizeBytes);
  }

  /** The checksum of the bytes so far. */
  public long crc32c() {
    return crc.getValue();
  }

  /** The first half of the SHA-256 of the bytes, in hexadecimal. */
  public String digest() {
    return HexFormat.of().formatHex(digest.digest(), 0, 16);
  }

  @Override
  public void close() throws IOException {
    out.close();
  }

  /** Appends to a file. */
  private static final class FileStream extends OutputStream {
    private final DiskFile file;
    private long at;
    private boolean closed;

    FileStream(DiskFile file) {
      this.file = file;
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int start, int count) throws IOException {
      file.write(at, bytes, start, count);
      at += count;
    }

    @Override
    public void close() throws IOException {
      if (!closed) {
        closed = true;
        file.close();
      }
    }
  }
}

package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.FileContent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads files that {@link PlainFileWork} may replace at any moment. They are not mapped until it
 * has finished: Windows could not replace them, and Linux would keep their plaintext on the disk.
 * Thread-safe.
 */
final class PendingRewrites {
  private final BooleanSupplier complete;
  private final ReadWriteLock replacements = new ReentrantReadWriteLock();

  /** Calls to a disk. */
  interface Access<T> {
    T run() throws IOException;
  }

  /** Rewrites are pending while the argument says false. */
  PendingRewrites(BooleanSupplier complete) {
    this.complete = complete;
  }

  boolean exist() {
    return !complete.getAsBoolean();
  }

  /** Runs reads that must see a header and the bytes behind it in the same version of a file. */
  <T> T reading(Access<T> reads) throws IOException {
    return exist() ? locked(replacements.readLock(), reads) : reads.run();
  }

  /** Renames a file over another one, between such reads. */
  void replace(Disk disk, Path from, Path to) throws IOException {
    var _ =
        locked(
            replacements.writeLock(),
            () -> {
              disk.rename(from, to);
              return to;
            });
  }

  private static <T> T locked(Lock lock, Access<T> access) throws IOException {
    lock.lock();
    try {
      return access.run();
    } finally {
      lock.unlock();
    }
  }

  /** The content of a file, with one read for each range while rewrites are pending. */
  FileContent content(Disk disk, Path file) throws IOException {
    return new Content(disk, file, disk.sizeBytes(file));
  }

  private final class Content implements FileContent {
    private final Disk disk;
    private final Path file;
    private final long sizeBytes;
    private volatile @Nullable FileContent mapped;
    private boolean closed;

    Content(Disk disk, Path file, long sizeBytes) {
      this.disk = disk;
      this.file = file;
      this.sizeBytes = sizeBytes;
    }

    @Override
    public long sizeBytes() {
      return sizeBytes;
    }

    @Override
    public ByteBuffer range(long offsetBytes, int lengthBytes) throws IOException {
      FileContent known = mapped == null && !exist() ? map() : mapped;
      return known == null
          ? ByteBuffer.wrap(disk.read(file, offsetBytes, lengthBytes))
          : known.range(offsetBytes, lengthBytes);
    }

    private synchronized @Nullable FileContent map() throws IOException {
      if (mapped == null && !closed) {
        mapped = disk.ranges(file);
      }
      return mapped;
    }

    @Override
    public synchronized void close() {
      closed = true;
      if (mapped instanceof FileContent open) {
        open.close();
      }
    }
  }
}

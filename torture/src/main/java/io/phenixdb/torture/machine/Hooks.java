package io.phenixdb.torture.machine;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Callbacks that the instrumented JDK runs before it writes or syncs a file, and before it reads
 * the clock. Its state is static. It is loaded with the JDK, so it has no other dependencies.
 * Thread-safe.
 */
public final class Hooks {
  private static volatile String folder = "";
  private static volatile boolean noGrowth;
  private static volatile boolean noWrites;
  private static volatile long syncMillis;
  private static volatile long skewMillis;

  private Hooks() {}

  /**
   * What the disk is like from now on.
   *
   * @param below the folder that is on it
   * @param full whether files cannot grow
   * @param overwritesFail whether they cannot be overwritten either
   * @param delayMillis what each sync takes more
   */
  public static void setDisk(String below, boolean full, boolean overwritesFail, long delayMillis) {
    folder = below;
    noGrowth = full;
    noWrites = overwritesFail;
    syncMillis = delayMillis;
  }

  /** How far the clock is ahead from now on. */
  public static void setSkew(long millis) {
    skewMillis = millis;
  }

  /** Before {@link FileChannel#write(ByteBuffer)}. */
  public static void write(FileChannel file, @Nullable String path, ByteBuffer bytes)
      throws IOException {
    if (isFull(path)) {
      write(file, path, bytes, file.position());
    }
  }

  /** Before {@link FileChannel#write(ByteBuffer, long)}. */
  public static void write(FileChannel file, @Nullable String path, ByteBuffer bytes, long offset)
      throws IOException {
    if (isFull(path)) {
      requireRoom(offset + bytes.remaining() > file.size());
    }
  }

  /** Before {@link RandomAccessFile#write(byte[], int, int)}. */
  public static void write(
      RandomAccessFile file, @Nullable String path, byte[] bytes, int start, int count)
      throws IOException {
    if (isFull(path)) {
      // Files may be longer than what they take on the disk; zeros are written to take it.
      boolean zeros =
          ByteBuffer.wrap(bytes, start, count).mismatch(ByteBuffer.allocate(count)) == -1;
      requireRoom(zeros || file.getFilePointer() + count > file.length());
    }
  }

  private static boolean isFull(@Nullable String path) {
    return noGrowth && path != null && path.startsWith(folder);
  }

  private static void requireRoom(boolean grows) throws IOException {
    if (grows || noWrites) {
      throw new IOException("No space left on device");
    }
  }

  /** Before a file is synced. */
  public static void sync() {
    long end = System.nanoTime() + syncMillis * 1_000_000;
    while (end - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }

  /** What the clock shows instead. */
  public static long skewed(long millis) {
    return millis + skewMillis;
  }

  /** What the clock shows instead. */
  public static Instant skewed(Instant now) {
    return now.plusMillis(skewMillis);
  }
}

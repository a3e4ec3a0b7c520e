package io.phenixdb.storage.table.heat;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The memory that counts of rows may take, shared by all segments. Thread-safe. */
public final class CountMemory {
  private final long limitBytes;
  private final AtomicLong used = new AtomicLong();

  /** Room for this many bytes, which is as many rows. */
  public CountMemory(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  /** Zeroed counters for this many rows, or null if the memory is exhausted. */
  byte @Nullable [] take(int rows) {
    if (used.get() + rows > limitBytes) {
      return null;
    }
    used.addAndGet(rows);
    return new byte[rows];
  }

  /** Takes counts back. */
  void give(byte @Nullable [] counts) {
    if (counts != null) {
      used.addAndGet(-counts.length);
    }
  }

  /** How many bytes have to go so that what is read next can be counted too; 0 while few are. */
  public long excessBytes() {
    long bytes = used.get();
    return bytes > limitBytes / 4 * 3 ? bytes - limitBytes / 2 : 0;
  }
}

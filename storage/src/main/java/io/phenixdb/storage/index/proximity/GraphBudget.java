package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.runtime.file.PageCache;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * The memory that the proximity graphs and {@link ColdCodes} of a database may take together.
 * Thread-safe.
 */
public final class GraphBudget {
  private final LongPredicate fits;
  private final Map<Object, Long> reserved = new HashMap<>();
  private long reservedBytes;

  /** A budget of this many bytes. */
  public GraphBudget(long limitBytes) {
    this(bytes -> bytes <= limitBytes);
  }

  private GraphBudget(LongPredicate fits) {
    this.fits = fits;
  }

  /**
   * A budget of half the memory beside the heap. A walk that waits for the disk would be slower
   * than the tree.
   */
  public static GraphBudget ofMachine() {
    return new GraphBudget(bytes -> PageCache.holds(2 * bytes));
  }

  /** Whether a graph may have this size, given the reservations of the others. */
  synchronized boolean allows(Object owner, long bytes) {
    return fits.test(reservedBytes - reserved.getOrDefault(owner, 0L) + bytes);
  }

  /** Replaces the reservation of a graph; 0 releases it. */
  synchronized void reserve(Object owner, long bytes) {
    Long before = bytes == 0 ? reserved.remove(owner) : reserved.put(owner, bytes);
    reservedBytes += bytes - (before == null ? 0 : before);
  }

  /** Whether all graphs together are small enough to be cached on the heap. */
  synchronized boolean fitsHeap() {
    return reservedBytes <= HeapLimit.bytes() / 8;
  }
}

package io.phenixdb.storage.runtime.memory;

import java.util.function.LongSupplier;

/**
 * The live heap that has no account in the pool: the objects of the program around an embedded
 * database, and such things as the row locks of a large transaction. Thread-safe.
 *
 * <p>Only a full garbage collection tells live objects from garbage. A JVM that is short of memory
 * runs them by itself, but in a small heap the first one can come too late. There, one is requested
 * when much more has survived than is known.
 */
final class HeapPressure implements MemoryPool.Unaccounted {
  /** For this long a measurement holds. Afterwards it falls with the old generation. */
  private static final long LASTING_NANOS = 60_000_000_000L;

  /** Larger heaps leave time to react, and their collections pause the program for too long. */
  private static final long SMALL_HEAP_BYTES = 512L << 20;

  /** Requested collections take at most one part in this many of the time. */
  private static final int COLLECTION_SHARE = 20;

  private final GarbageCollections collections;
  private final long heapBytes;
  private final LongSupplier nanoTime;
  private long count;
  private long measuredNanos;
  private long measuredBytes;
  private long nextRequestNanos;

  /** The pressure in this JVM. */
  HeapPressure() {
    this(GarbageCollections.ofJvm(), HeapLimit.JVM_BYTES, System::nanoTime);
  }

  HeapPressure(GarbageCollections collections, long heapBytes, LongSupplier nanoTime) {
    this.collections = collections;
    this.heapBytes = heapBytes;
    this.nanoTime = nanoTime;
    this.count = collections.fullCount();
    this.nextRequestNanos = nanoTime.getAsLong();
  }

  @Override
  public synchronized long unaccountedBytes(long accountedBytes) {
    long known = measured(accountedBytes);
    if (heapBytes > SMALL_HEAP_BYTES
        || collections.tenuredBytes() - accountedBytes - known <= (heapBytes - known) / 3) {
      return known;
    }
    return remeasure(accountedBytes);
  }

  @Override
  public synchronized long remeasure(long accountedBytes) {
    long start = nanoTime.getAsLong();
    if (start - nextRequestNanos >= 0) {
      collections.collect();
      nextRequestNanos = start + COLLECTION_SHARE * (nanoTime.getAsLong() - start);
    }
    return measured(accountedBytes);
  }

  private long measured(long accountedBytes) {
    long counted = collections.fullCount();
    if (counted != count) {
      count = counted;
      measuredNanos = nanoTime.getAsLong();
      measuredBytes = Math.max(0, collections.liveBytes() - accountedBytes);
    } else if (measuredBytes > 0 && nanoTime.getAsLong() - measuredNanos > LASTING_NANOS) {
      measuredBytes = Math.clamp(collections.tenuredBytes() - accountedBytes, 0, measuredBytes);
    }
    return measuredBytes;
  }
}

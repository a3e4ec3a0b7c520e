package io.phenixdb.storage.index.vector;

import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The maintenance state of a vector index: the lock of its structure, the removals that wait for
 * that lock, and the count of changes since the last calibration.
 *
 * <p>Thread-safe; methods that require the lock document it. Additions and removals come from one
 * thread at a time, as {@link VectorIndex} demands.
 */
public final class IndexUpkeep {
  /** Changes since the last measurement, as a share of the rows, that make the next one due. */
  private static final double MEASURE_AFTER = 0.1;

  /** Under continuous writes, measurements take about one part in this many of the time. */
  private static final int BACKOFF = 20;

  private final VectorStore store;
  private final Remover remover;
  private final ReentrantLock lock = new ReentrantLock();

  /** Rows of the store that are removed but for the structure, which was busy. */
  private final Set<Long> pending = ConcurrentHashMap.newKeySet();

  private long changes;
  private boolean measurementDue;
  private volatile long changesWhileMeasuring;
  private final AtomicLong allChanges = new AtomicLong();

  /** Takes a row out of the store and the structure. */
  @FunctionalInterface
  public interface Remover {
    /** Called under the lock, with the slot that holds the row. */
    void remove(long rowId, int slot);
  }

  /** For an index over a store. */
  public IndexUpkeep(VectorStore store, Remover remover) {
    this.store = store;
    this.remover = remover;
  }

  /** The rows of the store without those whose removal waits. O(1). */
  public long size() {
    return store.size() - pending.size();
  }

  /** Waits for the lock, then makes up for removals. */
  public void lock() {
    lock.lock();
    removePending();
  }

  /** As {@link #lock}, but returns false at once when another thread has it. */
  public boolean tryLock() {
    boolean taken = lock.tryLock();
    if (taken) {
      removePending();
    }
    return taken;
  }

  /** Gives the lock back. */
  public void unlock() {
    lock.unlock();
  }

  /**
   * Removes a row: at once, or, while another thread changes the structure, as soon as the lock is
   * taken again. Rows that the store does not hold are skipped.
   */
  public void remove(long rowId) {
    if (!tryLock()) {
      if (store.find(rowId) >= 0) {
        pending.add(rowId);
      }
      return;
    }
    try {
      removeNow(rowId);
    } finally {
      unlock();
    }
  }

  private void removePending() {
    for (Iterator<Long> rows = pending.iterator(); rows.hasNext(); ) {
      long rowId = rows.next();
      rows.remove();
      removeNow(rowId);
    }
  }

  private void removeNow(long rowId) {
    int slot = store.find(rowId);
    if (slot >= 0) {
      remover.remove(rowId, slot);
    }
  }

  /** Counts changes of the structure. Under the lock. */
  public void changed(long count) {
    changes += count;
    allChanges.addAndGet(count);
  }

  /** After the structure was recreated: a measurement is due. Under the lock. */
  public void rebuilt(long rows) {
    measurementDue = true;
    allChanges.addAndGet(rows);
  }

  /** See {@link VectorIndex#structureChanges}. */
  public long allChanges() {
    return allChanges.get();
  }

  /**
   * Whether to measure now; if so, the count of changes is reset. Under the lock.
   *
   * @param rows in the structure
   */
  public boolean takeMeasurementDue(long rows) {
    long backoff = Math.min(rows, BACKOFF * changesWhileMeasuring);
    boolean due = measurementDue || changes > Math.max(rows * MEASURE_AFTER, (double) backoff);
    if (due) {
      changes = 0;
      measurementDue = false;
    }
    return due;
  }

  /**
   * After a measurement, which a saved structure lacks until now.
   *
   * @param concurrentChanges rows that were added or removed while it ran
   */
  public void measured(long rows, long concurrentChanges) {
    changesWhileMeasuring = concurrentChanges;
    allChanges.addAndGet(rows);
  }
}

package io.phenixdb.storage.index.vector;

import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The index without a structure: every search ranks every vector. It serves the distances that no
 * spatial index supports, and is the ground truth for the recall of other indexes.
 *
 * <p>Searches run concurrently with each other and with one writer; writers exclude each other.
 */
public final class ExactVectorIndex implements VectorIndex {
  /**
   * From this many rows on, a file that lists them is worth saving: an opening then reads no
   * vectors.
   */
  private static final int MIN_SAVED_ROWS = 1 << 16;

  private final LongAdder added = new LongAdder();
  private final Distance distance;
  private final VectorStore store;
  private final ReentrantLock writeLock = new ReentrantLock();

  /** An empty index. */
  public ExactVectorIndex(int dimension, Distance distance, Accelerators accelerators) {
    this.distance = distance;
    this.store = new VectorStore(dimension, accelerators);
  }

  @Override
  public VectorStore store() {
    return store;
  }

  @Override
  public Distance distance() {
    return distance;
  }

  @Override
  public long size() {
    return store.size();
  }

  @Override
  public long memoryBytes() {
    return store.memoryBytes();
  }

  @Override
  public VectorIndexStatus status(int accuracyPercent) {
    return VectorIndexStatus.exact(size());
  }

  @Override
  public void add(long[] rowIds, float[] values, int count) {
    added.add(count);
    writeLock.lock();
    try {
      for (int i = 0; i < count; i++) {
        store.add(rowIds[i], values, i * store.dimension());
      }
    } finally {
      writeLock.unlock();
    }
  }

  @Override
  public void remove(long rowId) {
    writeLock.lock();
    try {
      int slot = store.find(rowId);
      if (slot >= 0) {
        store.remove(rowId, slot);
      }
    } finally {
      writeLock.unlock();
    }
  }

  @Override
  public void maintain() {
    // There is no structure to maintain.
  }

  @Override
  public VectorMatches nearest(float[] query, int k, SearchTarget target, RowFilter filter) {
    return store.nearest(ranking(query), k, filter);
  }

  @Override
  public long structureChanges() {
    return size() < MIN_SAVED_ROWS ? 0 : added.sum();
  }

  @Override
  public void save(StructureWriter out) {
    // There is no structure.
  }

  @Override
  public void restore(StructureReader in, Runnable rows) {
    rows.run();
  }

  @Override
  public void close() {
    store.accelerator().close();
  }
}

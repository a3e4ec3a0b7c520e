package io.phenixdb.storage.index.vector;

import io.phenixdb.storage.runtime.file.PageCache;
import java.io.IOException;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * The rows of an index, each in a <em>slot</em> that it keeps while it is there. Their vectors are
 * read from the table. Only an index without a table keeps copies.
 *
 * <p>One writer at a time (the caller's lock), any number of readers. A slot may be reused while a
 * reader still has its number, which {@link #holds} detects.
 */
public final class VectorStore {
  /** Row id of a slot that holds nothing. */
  public static final long EMPTY = Long.MIN_VALUE;

  private final int dimension;
  private final Accelerator accelerator;
  private final ThreadLocal<float[]> copy;
  private final RowNumbers slots = new RowNumbers();
  private final RowIdArray rowIds = new RowIdArray();
  private final BitSet free = new BitSet();
  private final List<StagedVectors> staged = new CopyOnWriteArrayList<>();
  private volatile TableVectors vectors;
  private volatile float largestSquaredNorm;

  /** No slot before this one is free. */
  private int firstFree;

  /** An empty store of vectors of a dimension. */
  public VectorStore(int dimension, Accelerators accelerators) {
    this.dimension = dimension;
    this.copy = ThreadLocal.withInitial(() -> new float[dimension]);
    this.vectors = new HeapVectors(slots, dimension);
    this.accelerator = accelerators.create(this);
  }

  /** Reads the vectors from a table from now on. It must have each row before that is added. */
  public void readFrom(TableVectors table) {
    vectors = table;
  }

  public TableVectors vectors() {
    return vectors;
  }

  /** What may take large work on these vectors off the processor. */
  public Accelerator accelerator() {
    return accelerator;
  }

  /** Components of a vector. */
  public int dimension() {
    return dimension;
  }

  /** Vectors held. */
  public long size() {
    return slots.size();
  }

  /** Exclusive upper bound of the slots in use. */
  public int end() {
    return rowIds.length();
  }

  /** An upper bound of the squared norms of all vectors. */
  public float largestSquaredNorm() {
    return largestSquaredNorm;
  }

  /** Bytes on the heap. */
  public long memoryBytes() {
    return slots.memoryBytes()
        + rowIds.memoryBytes()
        + (vectors instanceof HeapVectors heap ? heap.memoryBytes() : 0);
  }

  /** Adds a row that is not held, and returns its slot. Writer only. */
  public int add(long rowId, float[] values, int offset) {
    if (vectors instanceof HeapVectors heap) {
      heap.put(nextSlot(), values, offset);
    }
    return addStored(rowId, Distances.squaredNorm(values, offset, dimension));
  }

  /** As {@link #add}, without reading the vector, which the table has. */
  public int addStored(long rowId, float squaredNormBound) {
    if (squaredNormBound > largestSquaredNorm) {
      largestSquaredNorm = squaredNormBound;
    }
    int slot = nextSlot();
    free.clear(slot);
    firstFree = slot + 1;
    rowIds.set(slot, rowId);
    slots.put(rowId, slot);
    accelerator.written(slot);
    return slot;
  }

  private int nextSlot() {
    int slot = free.nextSetBit(firstFree);
    return slot < 0 ? end() : slot;
  }

  /** Removes a row and frees its slot for reuse. Writer only. */
  public void remove(long rowId, int slot) {
    retire(rowId, slot);
    free(slot);
  }

  /** Removes a row; its slot stays empty until it is freed. Writer only. */
  public void retire(long rowId, int slot) {
    slots.remove(rowId);
    rowIds.set(slot, EMPTY);
    VarHandle.storeStoreFence();
  }

  /** Lets a retired slot be used again. Writer only. */
  public void free(int slot) {
    free.set(slot);
    firstFree = Math.min(firstFree, slot);
  }

  /** The slot of a row, or -1. */
  public int find(long rowId) {
    return slots.find(rowId);
  }

  /** The row id in a slot, {@link #EMPTY} when there is none. */
  public long rowId(int slot) {
    return rowIds.get(slot);
  }

  /** All row ids, ascending, which is the order in which the table is read fastest. */
  public LongStream rowIds() {
    return slots.rowIds(0);
  }

  /** Gives the rows that only a map has, and then those that only this store has. */
  public void compare(RowNumbers other, LongConsumer onlyThere, LongConsumer onlyHere) {
    other.forEachMissingIn(
        slots,
        rowId -> {
          if (find(rowId) < 0) {
            onlyThere.accept(rowId);
          }
        });
    slots.forEachMissingIn(other, onlyHere);
  }

  /** Whether the slot still holds the row. */
  public boolean holds(int slot, long rowId) {
    return rowId(slot) == rowId;
  }

  /** Copies a slot's vector. Writes zeros and returns false if its row is gone. */
  public boolean read(int slot, float[] out, int offset) {
    long rowId = rowId(slot);
    boolean found =
        (!staged.isEmpty() && staged.stream().anyMatch(copies -> copies.read(rowId, out, offset)))
            || vectors.read(rowId, out, offset);
    if (!found) {
      Arrays.fill(out, offset, offset + dimension, 0);
    }
    return found;
  }

  /**
   * Runs work that calls {@link #read} for some slots, in any order. If single reads are expensive,
   * the vectors are fetched beforehand in the order of the table.
   */
  public <T> T reading(int[] wanted, int from, int to, Supplier<T> work) {
    TableVectors.Access access = vectors.access();
    if (access == TableVectors.Access.MEMORY
        || !PageCache.holds(2L * (to - from) * dimension * Float.BYTES)) {
      return work.get();
    }
    long[] rows = Arrays.stream(wanted, from, to).mapToLong(this::rowId).sorted().toArray();
    if (access == TableVectors.Access.DISK) {
      for (int i = 0; i < rows.length; i++) {
        if (i + 1 == rows.length || rows[i + 1] != rows[i] + 1) { // Runs are read ahead anyway.
          vectors.prefetch(rows[i]);
        }
      }
      return work.get();
    }
    StagedVectors copies;
    try {
      copies = new StagedVectors(vectors, dimension, rows);
    } catch (IOException noMemory) {
      return work.get();
    }
    staged.add(copies);
    try {
      return work.get();
    } finally {
      staged.remove(copies);
    }
  }

  /** The rank of a row's vector; infinite if the row is gone. */
  public double rank(Ranking ranking, long rowId) {
    float[] vector = copy.get();
    return vectors.read(rowId, vector, 0)
        ? ranking.rank(vector, 0, ranking.normOf(vector, 0))
        : Double.POSITIVE_INFINITY;
  }

  /** Offers a slot's row if it is held, near enough and accepted. */
  public void offer(int slot, Ranking ranking, RowFilter filter, NearestRows nearest) {
    long rowId = rowId(slot);
    double rank = rank(ranking, rowId);
    if (rowId != EMPTY
        && !(rank > nearest.bound())
        && holds(slot, rowId)
        && filter.accepts(rowId)) {
      nearest.offer(rank, rowId);
    }
  }

  /** Offers a slot's row if it is held, at a distance of at most {@code radius} and accepted. */
  public void offerWithin(
      int slot, Ranking ranking, double radius, RowFilter filter, NearestRows found) {
    long rowId = rowId(slot);
    double rank = rank(ranking, rowId);
    if (rowId != EMPTY
        && ranking.distance(rank) <= radius
        && holds(slot, rowId)
        && filter.accepts(rowId)) {
      found.offer(rank, rowId);
    }
  }

  /** Ranks every accepted vector. O(size * dimension). */
  public VectorMatches nearest(Ranking ranking, int k, RowFilter filter) {
    VectorMatches accelerated =
        filter instanceof RowSubset subset && subset.size() <= RowSubset.FEW
            ? null
            : accelerator.nearest(ranking, (int) Math.min(k, size()), filter);
    return accelerated != null
        ? accelerated
        : ExactScan.nearest(this, ranking, k, filter).over(candidates(filter));
  }

  /** Every accepted row at a distance of at most {@code radius}. */
  public VectorMatches within(Ranking ranking, double radius, RowFilter filter) {
    VectorMatches accelerated = accelerator.within(ranking, radius, filter);
    return accelerated != null
        ? accelerated
        : ExactScan.within(this, ranking, radius, filter).over(candidates(filter));
  }

  private LongStream candidates(RowFilter filter) {
    if (filter instanceof RowSubset subset
        && subset.size() <= Math.max(RowSubset.FEW, size() / 8)) {
      return Arrays.stream(subset.toArray());
    }
    return filter.share() < 1 ? rowIds().filter(filter::accepts) : rowIds();
  }
}

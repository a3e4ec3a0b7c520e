package io.phenixdb.storage.index.vector;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The full-precision vectors of an index, each in a <em>slot</em> that it keeps while it is there:
 * chunks of rows of {@code dimension} components in a {@link VectorMemory}, beside them row ids and
 * squared norms on the heap. Chunks whose rows are all in the COLD tier hold no vectors: these are
 * read from the table ({@link #follow}).
 *
 * <p>One writer at a time (the caller's lock), any number of readers. A slot may be reused while a
 * reader still holds its number, so a reader of a slot takes the row id first, then the vector, and
 * asks {@link #holds} afterwards; the methods here that rank do so themselves.
 */
public final class VectorStore {
  /** Row id of a slot that holds nothing. */
  public static final long EMPTY = Long.MIN_VALUE;

  private static final ValueLayout.OfFloat FLOAT = ValueLayout.JAVA_FLOAT;
  private static final VarHandle ROW_ID = MethodHandles.arrayElementVarHandle(long[].class);

  /** Floats that a chunk aims for: 4 MiB. */
  private static final int CHUNK_FLOATS = 1 << 20;

  private static final int MAX_CHUNK_ROWS = 1 << 13;

  private static final int LOAD_AHEAD_FLOATS = 128;

  private final int dimension;
  private final VectorMemory memory;
  private final Accelerator accelerator;
  private final ThreadLocal<float[][]> copies;
  private final int shift;
  private final int mask;
  private final RowSlots slots = new RowSlots(this::rowId);
  private volatile Chunk[] chunks = {};
  private volatile int end;
  private volatile long size;
  private final SlotStack free = new SlotStack();

  /** Free slots of chunks that hold no vectors. */
  private final SlotStack freeWithoutVectors = new SlotStack();

  private volatile @Nullable TableVectors table;

  /** An empty store of vectors of a dimension. */
  public VectorStore(int dimension, VectorMemory memory) {
    this.dimension = dimension;
    this.memory = memory;
    this.copies = ThreadLocal.withInitial(() -> new float[2][dimension]);
    int rows =
        Math.max(1, Math.min(MAX_CHUNK_ROWS, Integer.highestOneBit(CHUNK_FLOATS / dimension)));
    this.shift = Integer.numberOfTrailingZeros(rows);
    this.mask = rows - 1;
    this.accelerator = memory.accelerator(this);
  }

  /** What may take large work on these vectors off the processor. */
  public Accelerator accelerator() {
    return accelerator;
  }

  /** Components of a vector. */
  public int dimension() {
    return dimension;
  }

  /**
   * Checks a query.
   *
   * @throws DatabaseException 22000 if it has another dimension than the vectors
   */
  public void checkDimension(float[] query) {
    if (query.length != dimension) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION,
          "the query vector has " + query.length + " dimensions, the index needs " + dimension);
    }
  }

  /** Whether no vector is left to the table. */
  public boolean holdsAllVectors() {
    return Arrays.stream(chunks).allMatch(chunk -> chunk.vectors != null);
  }

  /** Vectors held. */
  public long size() {
    return size;
  }

  /** Exclusive upper bound of the slots in use. */
  public int end() {
    return end;
  }

  /** Bytes on the heap. */
  public long memoryBytes() {
    long bytes = slots.memoryBytes();
    for (Chunk chunk : chunks) {
      bytes += (mask + 1) * (12L + (chunk.values == null ? 0 : 4L * dimension));
    }
    return bytes;
  }

  /** Copies a vector in under a row id that is not held; returns its slot. Writer only. */
  public int add(long rowId, float[] values, int offset) {
    int slot = free.isEmpty() ? extend() : free.pop();
    Chunk chunk = chunks[slot >> shift];
    int row = slot & mask;
    MemorySegment vectors = Objects.requireNonNull(chunk.vectors);
    MemorySegment.copy(values, offset, vectors, FLOAT, start(row), dimension);
    chunk.squaredNorms[row] = Distances.squaredNorm(values, offset, dimension);
    ROW_ID.setRelease(chunk.rowIds, row, rowId);
    slots.put(rowId, slot);
    if (slot >= end) {
      end = slot + 1;
    }
    size++;
    accelerator.written(slot);
    return slot;
  }

  private int extend() {
    int slot = end;
    if (slot >> shift == chunks.length) {
      append(new Chunk(mask + 1, memory.allocate((mask + 1) * dimension)));
    }
    return slot;
  }

  private void append(Chunk chunk) {
    Chunk[] more = Arrays.copyOf(chunks, chunks.length + 1);
    more[chunks.length] = chunk;
    chunks = more;
  }

  /**
   * The slot of a row. One that is not held but COLD is held from now on, its vector left to the
   * table. -1 for any other. Writer only.
   */
  public int findOrLeave(long rowId) {
    int held = slots.find(rowId);
    TableVectors vectors = table;
    if (held >= 0 || vectors == null || !vectors.isCold(rowId)) {
      return held;
    }
    if (freeWithoutVectors.isEmpty()) {
      for (int slot = end; slot < chunks.length << shift; slot++) {
        free.push(slot);
      }
      end = chunks.length + 1 << shift;
      append(new Chunk(mask + 1, null));
      for (int slot = end - 1; slot >= end - 1 - mask; slot--) {
        freeWithoutVectors.push(slot);
      }
    }
    int slot = freeWithoutVectors.pop();
    Chunk chunk = chunks[slot >> shift];
    chunk.squaredNorms[slot & mask] = Float.NaN; // not known before the vector is read
    ROW_ID.setRelease(chunk.rowIds, slot & mask, rowId);
    slots.put(rowId, slot);
    size++;
    accelerator.written(slot);
    return slot;
  }

  /** Frees the slot of a row for reuse. Writer only. */
  public void remove(long rowId, int slot) {
    retire(rowId, slot);
    free(slot);
  }

  /** Forgets a row and keeps its vector in its slot, until that is freed. Writer only. */
  public void retire(long rowId, int slot) {
    slots.remove(rowId);
    ROW_ID.setRelease(chunks[slot >> shift].rowIds, slot & mask, EMPTY);
    VarHandle.storeStoreFence();
    size--;
  }

  /** Lets a slot whose row is forgotten be used again. Writer only. */
  public void free(int slot) {
    (chunks[slot >> shift].vectors == null ? freeWithoutVectors : free).push(slot);
  }

  /** The slot of a row, or -1. */
  public int find(long rowId) {
    return slots.find(rowId);
  }

  /** The row id in a slot, {@link #EMPTY} when there is none. */
  public long rowId(int slot) {
    return (long) ROW_ID.getAcquire(chunks[slot >> shift].rowIds, slot & mask);
  }

  /** Whether the slot still holds the row, so that what was read from it since is the row's. */
  public boolean holds(int slot, long rowId) {
    VarHandle.loadLoadFence();
    return rowId(slot) == rowId;
  }

  /** The array that holds a slot's vector at {@link #offset}; null when none does. */
  float @Nullable [] values(int slot) {
    return chunks[slot >> shift].values;
  }

  /** Where a slot's vector begins in {@link #values}. */
  int offset(int slot) {
    return (slot & mask) * dimension;
  }

  /** Copies a slot's vector; zeros when its row is gone. */
  public void read(int slot, float[] out, int offset) {
    if (!read(chunks[slot >> shift], slot & mask, out, offset)) {
      Arrays.fill(out, offset, offset + dimension, 0);
    }
  }

  /**
   * Reads a few components of a slot's vector, so that its pages are looked up and its first cache
   * lines arrive before it is copied. The caller must keep the result.
   */
  float loadAhead(int slot) {
    MemorySegment vectors = chunks[slot >> shift].vectors;
    float sum = 0;
    for (int i = 0; vectors != null && i < dimension; i += LOAD_AHEAD_FLOATS) {
      sum += vectors.getAtIndex(FLOAT, (long) (slot & mask) * dimension + i);
    }
    return sum;
  }

  /** Where the vector of a row starts in its chunk, in bytes. */
  private long start(int row) {
    return (long) row * dimension * Float.BYTES;
  }

  private boolean read(Chunk chunk, int row, float[] out, int offset) {
    MemorySegment vectors = chunk.vectors;
    if (vectors != null) {
      MemorySegment.copy(vectors, FLOAT, start(row), out, offset, dimension);
      return true;
    }
    long rowId = (long) ROW_ID.getAcquire(chunk.rowIds, row);
    return rowId != EMPTY && Objects.requireNonNull(table).read(rowId, out, offset);
  }

  /**
   * Leaves the vectors of COLD rows to their table, and takes those back that are COLD no more, a
   * chunk at a time. Searches and additions go on; called by one thread.
   *
   * @param writers the lock that writers hold
   */
  public void follow(TableVectors vectors, Lock writers) {
    table = vectors;
    int filled = end >> shift; // No slot of a chunk before was never used.
    for (int i = 0; i < filled; i++) {
      boolean cold = isCold(chunks[i], vectors);
      if (cold && chunks[i].vectors != null) {
        leave(i, vectors, writers);
      } else if (!cold && chunks[i].vectors == null) {
        takeBack(i, writers);
      }
    }
  }

  private static boolean isCold(Chunk chunk, TableVectors vectors) {
    boolean any = false;
    for (int row = 0; row < chunk.rowIds.length; row++) {
      long rowId = (long) ROW_ID.getAcquire(chunk.rowIds, row);
      if (rowId != EMPTY && !vectors.isCold(rowId)) {
        return false;
      }
      any |= rowId != EMPTY;
    }
    return any;
  }

  private void leave(int number, TableVectors vectors, Lock writers) {
    writers.lock();
    try {
      if (isCold(chunks[number], vectors)) { // No new row has come into a free slot.
        replace(number, null);
        free.moveTo(freeWithoutVectors, slot -> slot >> shift == number);
      }
    } finally {
      writers.unlock();
    }
  }

  private void takeBack(int number, Lock writers) {
    Chunk chunk = chunks[number];
    MemorySegment copy = memory.allocate((mask + 1) * dimension);
    float[] vector = new float[dimension];
    for (int row = 0; row <= mask; row++) { // No row comes to a chunk without vectors.
      if (read(chunk, row, vector, 0)) {
        MemorySegment.copy(vector, 0, copy, FLOAT, start(row), dimension);
        squaredNorm(chunk, row, vector);
      }
    }
    writers.lock();
    try {
      replace(number, copy);
      freeWithoutVectors.moveTo(free, slot -> slot >> shift == number);
    } finally {
      writers.unlock();
    }
  }

  private void replace(int number, @Nullable MemorySegment vectors) {
    Chunk[] changed = chunks.clone();
    changed[number] = new Chunk(chunks[number], vectors);
    chunks = changed;
  }

  /** The squared norm of a slot's vector. */
  public float squaredNorm(int slot) {
    Chunk chunk = chunks[slot >> shift];
    float known = chunk.squaredNorms[slot & mask];
    if (!Float.isNaN(known) || chunk.vectors != null) {
      return known;
    }
    float[] copy = copies.get()[0];
    read(slot, copy, 0);
    return squaredNorm(chunk, slot & mask, copy);
  }

  /** The squared norm of a vector that was read from the table. */
  private float squaredNorm(Chunk chunk, int row, float[] vector) {
    float known = chunk.squaredNorms[row];
    if (Float.isNaN(known)) {
      known = Distances.squaredNorm(vector, 0, dimension);
      chunk.squaredNorms[row] = known;
    }
    return known;
  }

  /** The rank of a slot's vector. */
  public double rank(Ranking ranking, int slot) {
    Chunk chunk = chunks[slot >> shift];
    int row = slot & mask;
    float[] values = chunk.values;
    if (values != null) {
      return ranking.rank(values, row * dimension, chunk.squaredNorms[row]);
    }
    float[] copy = copies.get()[0];
    return read(chunk, row, copy, 0)
        ? ranking.rank(copy, 0, squaredNorm(chunk, row, copy))
        : Double.POSITIVE_INFINITY;
  }

  /** The rank of a slot's vector as seen from another's. */
  public double rank(Distance distance, int from, int to) {
    Chunk seer = chunks[from >> shift];
    Chunk seen = chunks[to >> shift];
    int fromRow = from & mask;
    int toRow = to & mask;
    float[] seerValues = seer.values;
    float[] seenValues = seen.values;
    int seerStart = fromRow * dimension;
    int seenStart = toRow * dimension;
    if (seerValues == null || seenValues == null) {
      seerValues = copies.get()[0];
      seenValues = copies.get()[1];
      seerStart = 0;
      seenStart = 0;
      read(from, seerValues, 0);
      read(to, seenValues, 0);
    }
    return Ranking.rank(
        distance,
        seerValues,
        seerStart,
        seer.squaredNorms[fromRow],
        seenValues,
        seenStart,
        seen.squaredNorms[toRow],
        dimension);
  }

  /** A slot's vector as a query. */
  public Ranking ranking(Distance distance, int slot) {
    float[] query = new float[dimension];
    read(slot, query, 0);
    return new Ranking(distance, query);
  }

  /** Offers a slot's row if it is held, near enough and accepted; says whether it was. */
  public boolean offer(int slot, Ranking ranking, RowFilter filter, NearestRows nearest) {
    long rowId = rowId(slot);
    if (rowId == EMPTY) {
      return false;
    }
    double rank = rank(ranking, slot);
    if (rank > nearest.bound() || !holds(slot, rowId) || !filter.accepts(rowId)) {
      return false;
    }
    nearest.offer(rank, rowId);
    return true;
  }

  /** Ranks every vector. O(size * dimension). */
  public VectorMatches nearest(Ranking ranking, int k, RowFilter filter) {
    VectorMatches accelerated = accelerator.nearest(ranking, clampCount(k), filter);
    if (accelerated != null) {
      return accelerated;
    }
    NearestRows nearest = new NearestRows(clampCount(k));
    int limit = end;
    for (int slot = 0; slot < limit; slot++) {
      if ((slot & 0xffff) == 0) {
        SearchCancellation.check();
      }
      offer(slot, ranking, filter, nearest);
    }
    return nearest.drain(ranking, limit, limit);
  }

  /** Ranks the given rows alone; rows not held are passed over. */
  public VectorMatches nearestAmong(
      Ranking ranking, int k, long[] rowIds, int count, RowFilter filter) {
    NearestRows nearest = new NearestRows(Math.min(clampCount(k), count));
    int[] found = new int[count];
    for (int i = 0; i < count; i++) { // Apart from the ranking, so that many reads go on at once.
      found[i] = slots.find(rowIds[i]);
    }
    long[] held = new long[count];
    int present = 0;
    for (int i = 0; i < count; i++) {
      if (found[i] >= 0 && rowId(found[i]) == rowIds[i]) {
        held[present] = rowIds[i];
        found[present++] = found[i];
      }
    }
    double[] ranks = new SlotRanker(this).rank(ranking, found, present);
    for (int i = 0; i < present; i++) {
      boolean worse = ranks[i] > nearest.bound(); // A NaN is not: it may be all there is.
      if (!worse && holds(found[i], held[i]) && filter.accepts(held[i])) {
        nearest.offer(ranks[i], held[i]);
      }
    }
    return nearest.drain(ranking, count, count);
  }

  /** Every accepted row at a distance of at most {@code radius}. */
  public VectorMatches within(Ranking ranking, double radius, RowFilter filter) {
    VectorMatches accelerated = accelerator.within(ranking, radius, filter);
    if (accelerated != null) {
      return accelerated;
    }
    NearestRows nearest = new NearestRows(Integer.MAX_VALUE - 8);
    int limit = end;
    for (int slot = 0; slot < limit; slot++) {
      if ((slot & 0xffff) == 0) {
        SearchCancellation.check();
      }
      offerWithin(slot, ranking, radius, filter, nearest);
    }
    return nearest.drain(ranking, limit, limit);
  }

  /** Offers a slot's row if it is held, at a distance of at most {@code radius} and accepted. */
  public void offerWithin(
      int slot, Ranking ranking, double radius, RowFilter filter, NearestRows found) {
    long rowId = rowId(slot);
    if (rowId == EMPTY) {
      return;
    }
    double rank = rank(ranking, slot);
    if (ranking.distance(rank) <= radius && holds(slot, rowId) && filter.accepts(rowId)) {
      found.offer(rank, rowId);
    }
  }

  private int clampCount(int k) {
    return (int) Math.min(k, Math.min(size, Integer.MAX_VALUE - 8));
  }

  private static final class Chunk {
    /** Null when the table alone has them. */
    final @Nullable MemorySegment vectors;

    /** The array behind the vectors, null when they are not on the heap. */
    final float @Nullable [] values;

    final long[] rowIds;
    final float[] squaredNorms;

    Chunk(int rows, @Nullable MemorySegment vectors) {
      this.vectors = vectors;
      this.values = arrayOf(vectors);
      this.rowIds = new long[rows];
      this.squaredNorms = new float[rows];
      Arrays.fill(rowIds, EMPTY);
    }

    /** The same rows with vectors elsewhere. */
    Chunk(Chunk rows, @Nullable MemorySegment vectors) {
      this.vectors = vectors;
      this.values = arrayOf(vectors);
      this.rowIds = rows.rowIds;
      this.squaredNorms = rows.squaredNorms;
    }
  }

  private static float @Nullable [] arrayOf(@Nullable MemorySegment vectors) {
    return vectors == null ? null : (float[]) vectors.heapBase().orElse(null);
  }

  private static final class SlotStack {
    private int[] slots = new int[16];
    private int count;

    boolean isEmpty() {
      return count == 0;
    }

    void push(int slot) {
      if (count == slots.length) {
        slots = Arrays.copyOf(slots, count * 2);
      }
      slots[count++] = slot;
    }

    int pop() {
      return slots[--count];
    }

    void moveTo(SlotStack other, IntPredicate moved) {
      int kept = 0;
      for (int i = 0; i < count; i++) {
        if (moved.test(slots[i])) {
          other.push(slots[i]);
        } else {
          slots[kept++] = slots[i];
        }
      }
      count = kept;
    }
  }
}

package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.codec.BlockCodec;
import io.phenixdb.storage.engine.report.EngineMetrics;
import io.phenixdb.storage.runtime.schedule.BulkWork;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The decoded blocks of all segments, bounded by bytes. Thread-safe; one an engine.
 *
 * <p>Eviction is S3-FIFO (Yang et al., SOSP 2023). A new block enters a probationary queue with a
 * tenth of the capacity. If it is read again there, or soon after its eviction, it enters the main
 * queue, where each of up to three reads keeps it for another round. So one scan does not drive out
 * what lookups need. Departures: sizes are bytes, and the ghosts of evicted blocks stay in the
 * slots of their segment instead of a table of their own.
 *
 * <p>What {@link BulkWork} decodes passes through a small ring instead, like PostgreSQL's buffer
 * access strategies. Those blocks evict nothing, and become garbage before the collector promotes
 * them.
 *
 * <p>In a full cache, a block that is decoded for a few rows spends its probation in that ring too.
 * Random lookups in a large table would otherwise fill the old generation with garbage.
 *
 * <p>A read touches no lock and no hash table: a segment keeps its blocks in an array ({@link
 * Slots}), and counts their reads in another. A read does not touch the entries of the queues,
 * which are scattered over the heap. Only a thread that has decoded a block takes the lock.
 */
public final class BlockCache {
  /** After decoding this part of the limit it is asked for again: others may have taken memory. */
  private static final int LIMIT_SHARE = 64;

  /** What a block takes by being there: its place in the file, its zone map, its slot. */
  private static final long SLOT_BYTES = 256;

  private static final int PROBATION_SHARE = 10;
  private static final int RING_SHARE = 128;
  private static final int MAX_READS = 3;

  /** Rows that are read one by one of a block before it is decoded, while there is room for it. */
  private static final int SINGLE_ROWS = 8;

  /** The same while others would have to make room: more than most blocks see in an epoch. */
  private static final int SINGLE_ROWS_WHEN_FULL = 16;

  /** An epoch is this many rows read one by one for each block there is; then counts restart. */
  private static final int EPOCH_ROWS = 4;

  /**
   * The rows that are added to each epoch, so that a cache with few blocks has long enough epochs.
   */
  private static final int MIN_EPOCH_ROWS = 4096;

  private final LongSupplier limitBytes;
  private final Map<Long, TableUse> tables = new ConcurrentHashMap<>();

  private final ReentrantLock lock = new ReentrantLock();
  private final ArrayDeque<Entry> probation = new ArrayDeque<>();
  private final ArrayDeque<Entry> main = new ArrayDeque<>();
  private final ArrayDeque<Entry> ring = new ArrayDeque<>();
  private long ringBytes;

  /** Bytes of bulk work that have left the ring. */
  private long passedBytes;

  private long probationBytes;
  private long mainBytes;
  private long evictedBytes;
  private long limit;
  private volatile long slotCount;
  private long bytesUntilLimit;
  private volatile boolean full;

  /** The rows read singly in this epoch, and its number. Lost updates are harmless. */
  private long epochRows;

  private byte epoch;

  /** Reads of a table's blocks; those of a table that is gone still count for the sum. */
  private static final class TableUse {
    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();

    EngineMetrics.CacheUse sum() {
      return new EngineMetrics.CacheUse(hits.sum(), misses.sum());
    }
  }

  /** A block: decoded, or the ghost of one that was evicted. */
  private static final class Entry {
    /** Where the decoded block is; null once it is evicted. */
    @Nullable Slots holder;

    final int slot;

    /** Zero once the block's segment is released. */
    long bytes;

    boolean inMain;
    boolean inRing;

    /** Whether it was decoded by bulk work, which is no sign of further reads. */
    boolean ofBulkWork;

    /** What the cache or the ring had evicted by the time at which this one was. */
    long evictedAt;

    Entry(Slots holder, int slot, long bytes) {
      this.holder = holder;
      this.slot = slot;
      this.bytes = bytes;
    }

    /** The reads since the queues last looked at it; 0 once it is evicted. */
    int reads() {
      return holder == null ? 0 : holder.reads[slot];
    }

    void setReads(int reads) {
      if (holder != null) {
        holder.reads[slot] = (byte) reads;
      }
    }

    void removeColumn() {
      if (holder != null) {
        holder.columns.set(slot, null);
        holder = null;
      }
    }
  }

  /** An empty cache of a fixed size. */
  public BlockCache(long maxBytes) {
    this(() -> maxBytes);
  }

  /**
   * An empty cache.
   *
   * @param limitBytes how much it may hold at the time; asked for by the threads that read
   */
  public BlockCache(LongSupplier limitBytes) {
    this.limitBytes = limitBytes;
  }

  /** The blocks of a segment, each with a number. */
  final class Slots {
    private final TableUse use;
    private final AtomicReferenceArray<@Nullable ColumnVector> columns;

    /** See {@link Entry#reads}. Lost updates are harmless. */
    private final byte[] reads;

    /** Guarded by the cache's lock. */
    private final @Nullable Entry[] entries;

    /** Rows that were read one by one in the block's last epoch; racy like that. */
    private final byte[] singles;

    private final byte[] epochs;

    private Slots(TableUse use, int count) {
      this.use = use;
      this.columns = new AtomicReferenceArray<>(count);
      this.reads = new byte[count];
      this.entries = new Entry[count];
      this.singles = new byte[count];
      this.epochs = new byte[count];
    }

    /**
     * Whether to read single rows of an uncached block. Decoding the whole block pays once it is
     * read more often than most. Counts the rows.
     */
    boolean readsSingly(int slot, int rows) {
      byte now = epoch(rows);
      int total = (epochs[slot] == now ? singles[slot] : 0) + rows;
      epochs[slot] = now;
      if (total > (full ? SINGLE_ROWS_WHEN_FULL : SINGLE_ROWS)) {
        singles[slot] = 0;
        return false;
      }
      singles[slot] = (byte) total;
      use.misses.increment();
      return true;
    }

    /** A block that is here already, or null. */
    @Nullable ColumnVector peek(int slot) {
      ColumnVector column = peekUncounted(slot);
      if (column != null) {
        use.hits.increment();
      }
      return column;
    }

    /** The same, for a caller that reports many hits at once with {@link #countHits}. */
    @Nullable ColumnVector peekUncounted(int slot) {
      ColumnVector column = columns.get(slot);
      int before = reads[slot];
      if (column != null && before < MAX_READS) {
        reads[slot] = (byte) (before + 1);
      }
      return column;
    }

    /** Counts hits in any segments of the table. */
    void countHits(int hits) {
      use.hits.add(hits);
    }

    /** Whether a block is here; asking does not count. */
    boolean holds(int slot) {
      return columns.get(slot) != null;
    }

    /** A block, decoded when it is not here. */
    ColumnVector get(int slot, Supplier<ColumnVector> decode) {
      return get(slot, decode, false);
    }

    /** The same for a reader that needs only a few of its rows. */
    ColumnVector getForLookup(int slot, Supplier<ColumnVector> decode) {
      return get(slot, decode, true);
    }

    private ColumnVector get(int slot, Supplier<ColumnVector> decode, boolean lookup) {
      ColumnVector column = peek(slot);
      if (column == null) {
        use.misses.increment();
        // Two readers may decode the same block at once: better than one waiting under a lock.
        column = decode.get();
        put(slot, column, lookup);
      }
      return column;
    }

    /** Keeps a decoded block. */
    void put(int slot, ColumnVector column) {
      put(slot, column, false);
    }

    private void put(int slot, ColumnVector column, boolean lookup) {
      Entry entry = new Entry(this, slot, BlockCodec.memoryBytes(column));
      lock.lock();
      try {
        if (holds(slot)) {
          return;
        }
        bytesUntilLimit -= entry.bytes;
        if (bytesUntilLimit < 0) {
          limit = limitBytes.getAsLong();
          bytesUntilLimit = limit / LIMIT_SHARE;
        }
        if (entry.bytes > limit) {
          evictedBytes += entry.bytes;
          return;
        }
        Entry before = entries[slot];
        enter(entry, column, 0);
        enqueue(entry, before, lookup);
        evict();
      } finally {
        lock.unlock();
      }
    }

    private void enter(Entry entry, ColumnVector column, int earlierReads) {
      entries[entry.slot] = entry;
      entry.setReads(earlierReads);
      columns.set(entry.slot, column);
    }

    /** Whether this many more bytes would evict nothing. */
    boolean hasRoom(long bytes) {
      return usedBytes() + bytes <= limitBytes.getAsLong();
    }

    /** The blocks that are here, ascending. */
    int[] held() {
      return IntStream.range(0, entries.length).filter(this::holds).toArray();
    }

    /**
     * Decodes a block ahead of its use. It may evict blocks in probation, but none from the main
     * queue.
     *
     * @return whether there was room
     */
    boolean prefetch(int slot, Supplier<ColumnVector> decode) {
      if (slot < 0 || slot >= entries.length || holds(slot)) {
        return true;
      }
      ColumnVector column = decode.get();
      Entry entry = new Entry(this, slot, BlockCodec.memoryBytes(column));
      lock.lock();
      try {
        limit = limitBytes.getAsLong();
        if (mainBytes + entry.bytes > limit - limit / PROBATION_SHARE) {
          return false;
        }
        if (!holds(slot)) {
          enter(entry, column, 1); // It was read before, if not since the opening.
          enterMain(entry);
          evict();
        }
        return true;
      } finally {
        lock.unlock();
      }
    }

    /** Removes the blocks of a segment that is no longer used. */
    void release() {
      lock.lock();
      try {
        slotCount -= entries.length;
        for (Entry entry : entries) {
          if (entry != null && entry.holder != null) {
            forget(entry);
          }
        }
        Arrays.fill(entries, null);
      } finally {
        lock.unlock();
      }
    }
  }

  /** The epoch in which some more rows are read one by one. */
  private byte epoch(int rows) {
    epochRows += rows;
    if (epochRows > MIN_EPOCH_ROWS + EPOCH_ROWS * slotCount) {
      epochRows = 0;
      epoch++;
    }
    return epoch;
  }

  /** Room for the blocks of a table's segment. */
  Slots slots(long tableId, int count) {
    lock.lock();
    slotCount += count;
    lock.unlock();
    return new Slots(tables.computeIfAbsent(tableId, id -> new TableUse()), count);
  }

  /** Bytes of memory that all blocks take by being there, decoded or not. */
  public long slotBytes() {
    return slotCount * SLOT_BYTES;
  }

  /** Its queue drops what is left of it when its turn comes. */
  private void forget(Entry entry) {
    if (entry.inRing) {
      ringBytes -= entry.bytes;
    } else if (entry.inMain) {
      mainBytes -= entry.bytes;
    } else {
      probationBytes -= entry.bytes;
    }
    entry.bytes = 0;
    entry.removeColumn();
  }

  /** Chooses the queue of a block, given its ghost if it was evicted before. Under the lock. */
  private void enqueue(Entry entry, @Nullable Entry ghost, boolean lookup) {
    // A block that is soon read again is no part of a scan.
    boolean reread =
        ghost != null
            && ghost.ofBulkWork
            && passedBytes - ghost.evictedAt < limit / PROBATION_SHARE;
    if (BulkWork.bypassesCache() && !reread) {
      entry.ofBulkWork = true;
      enterRing(entry);
    } else if (ghost != null && !ghost.ofBulkWork && evictedBytes - ghost.evictedAt < limit) {
      enterMain(entry);
    } else if (lookup && full && !reread && entry.bytes <= limit / RING_SHARE) {
      enterRing(entry);
    } else {
      probation.add(entry);
      probationBytes += entry.bytes;
    }
  }

  private void enterRing(Entry entry) {
    entry.inRing = true;
    ring.add(entry);
    ringBytes += entry.bytes;
  }

  private void enterMain(Entry entry) {
    entry.inMain = true;
    main.add(entry);
    mainBytes += entry.bytes;
  }

  /** Evicts until the limit holds. Under the lock. */
  private void evict() {
    while (ringBytes > limit / RING_SHARE) {
      evictFromRing();
    }
    full = probationBytes + mainBytes > limit - limit / LIMIT_SHARE;
    while (probationBytes + mainBytes + ringBytes > limit) {
      if (main.isEmpty() || probationBytes > limit / PROBATION_SHARE) {
        evictFromProbation();
      } else {
        evictFromMain();
      }
    }
  }

  private void evictFromRing() {
    Entry entry = ring.remove();
    ringBytes -= entry.bytes;
    entry.inRing = false;
    if (entry.ofBulkWork) {
      passedBytes += entry.bytes;
      entry.evictedAt = passedBytes;
      entry.removeColumn();
    } else {
      endProbation(entry);
    }
  }

  private void evictFromProbation() {
    Entry entry = probation.remove();
    probationBytes -= entry.bytes;
    endProbation(entry);
  }

  private void endProbation(Entry entry) {
    if (entry.reads() > 1) {
      entry.setReads(0);
      enterMain(entry);
    } else {
      drop(entry);
    }
  }

  private void evictFromMain() {
    Entry entry = main.remove();
    mainBytes -= entry.bytes;
    int reads = entry.reads();
    if (reads > 0) {
      entry.setReads(reads - 1);
      enterMain(entry);
    } else {
      drop(entry);
    }
  }

  private void drop(Entry entry) {
    if (entry.holder != null) {
      evictedBytes += entry.bytes;
      entry.evictedAt = evictedBytes;
      entry.removeColumn();
    }
  }

  /** Evicts down to the current limit; called when other consumers need memory. */
  public void shrink() {
    lock.lock();
    try {
      limit = limitBytes.getAsLong();
      evict();
    } finally {
      lock.unlock();
    }
  }

  /** Forgets all blocks. */
  public void clear() {
    lock.lock();
    try {
      long before = limit;
      limit = 0;
      probation.forEach(entry -> entry.setReads(0));
      main.forEach(entry -> entry.setReads(0));
      evict();
      limit = before;
    } finally {
      lock.unlock();
    }
  }

  /** Bytes that had to go since opening, or found no room at all. */
  public long evictedBytes() {
    lock.lock();
    try {
      return evictedBytes;
    } finally {
      lock.unlock();
    }
  }

  /** Bytes held. */
  public long usedBytes() {
    lock.lock();
    try {
      return probationBytes + mainBytes + ringBytes;
    } finally {
      lock.unlock();
    }
  }

  /** How often a block was here when it was read, and how often it had to be decoded. */
  public EngineMetrics.CacheUse use() {
    long hits = 0;
    long misses = 0;
    for (TableUse table : tables.values()) {
      hits += table.hits.sum();
      misses += table.misses.sum();
    }
    return new EngineMetrics.CacheUse(hits, misses);
  }

  /** The same of one table. */
  public EngineMetrics.CacheUse use(long tableId) {
    TableUse table = tables.get(tableId);
    return table == null ? new EngineMetrics.CacheUse(0, 0) : table.sum();
  }

  /**
   * Evicts down to a size and returns what it then holds, unless another thread is changing the
   * cache.
   */
  public OptionalLong tryShrink(long bytes) {
    if (lock.isHeldByCurrentThread() || !lock.tryLock()) {
      return OptionalLong.empty();
    }
    try {
      limit = bytes;
      evict();
      return OptionalLong.of(usedBytes());
    } finally {
      lock.unlock();
    }
  }
}

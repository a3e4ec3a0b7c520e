package io.phenixdb.storage.table.heat;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.report.HeatClass;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The read counters of a segment: one for each row of the blocks with lookups, and one for scans.
 * {@link #lookedUp} and {@link #scanned} are for readers: they take no lock and ask for no time,
 * and may lose a read to each other. Times are those of the next {@link #observe}. Thread-safe.
 */
public final class SegmentReads {
  /** After this time a read counts half. */
  public static final long HALF_LIFE_MILLIS = 24L * 3600 * 1000;

  private final int[] blockRows;
  private final CountMemory memory;
  private final AtomicReferenceArray<@Nullable BlockReads> blocks;
  private long scannedBlocks;
  private long missed;

  private volatile HeatClass placedAs = HeatClass.IDLE;

  /** Since when reads are counted; 0 until the first look. */
  private volatile long sinceMillis;

  /** Half-lives since 1970 whose ends have been taken into account. */
  private long halvings;

  /** Unlike {@code sinceMillis}, it is not taken over from the segments that the rows were in. */
  private long firstObservedMillis;

  private long lastScanMillis;
  private long seenScannedBlocks;
  private double scanBlocks;
  private long seenMissed;
  private double misses;

  /**
   * The statistics of a segment without reads.
   *
   * @param blockRows rows of each block
   */
  public SegmentReads(int[] blockRows, CountMemory memory) {
    this.blockRows = blockRows;
    this.memory = memory;
    this.blocks = new AtomicReferenceArray<>(blockRows.length);
  }

  /** Blocks of the segment. */
  int blockCount() {
    return blockRows.length;
  }

  /** Rows of a block. */
  int blockRows(int block) {
    return blockRows[block];
  }

  /**
   * A row was read by its key or id.
   *
   * @param times the weight of this read, when reads are sampled
   * @param random fresh random bits from the reader, because generating them here would cost more
   *     than counting
   */
  public void lookedUp(int block, int row, int times, int random) {
    BlockReads reads = blocks.get(block);
    (reads == null ? begin(block) : reads).count(row, times, random);
  }

  private BlockReads begin(int block) {
    BlockReads fresh = new BlockReads(blockRows[block], memory, sinceMillis);
    BlockReads other = blocks.compareAndExchange(block, null, fresh);
    return other == null ? fresh : other;
  }

  /** A block was read by a scan. */
  public void scanned() {
    scannedBlocks++;
  }

  /** A row was looked up whose block was not in memory. */
  public void missed() {
    missed++;
  }

  /** Notes what was read since the last call, and lets reads of earlier days count less. */
  public synchronized void observe(long nowMillis) {
    if (sinceMillis == 0) {
      sinceMillis = nowMillis;
      lastScanMillis = nowMillis;
    }
    if (firstObservedMillis == 0) {
      firstObservedMillis = nowMillis;
    }
    each((reads, block) -> reads.observe(nowMillis));
    long scanned = scannedBlocks;
    if (scanned != seenScannedBlocks) {
      scanBlocks += scanned - seenScannedBlocks;
      seenScannedBlocks = scanned;
      lastScanMillis = nowMillis;
    }
    long missedByNow = missed;
    misses += missedByNow - seenMissed;
    seenMissed = missedByNow;
    long ended = nowMillis / HALF_LIFE_MILLIS;
    for (; halvings != 0 && halvings < ended && lookups() + scanBlocks + misses > 0; halvings++) {
      each((reads, block) -> reads.halve());
      scanBlocks = half(scanBlocks);
      misses = half(misses);
    }
    halvings = ended;
  }

  private static double half(double reads) {
    return reads < 1.0 / 64 ? 0 : reads / 2;
  }

  private void each(ObjIntConsumer<BlockReads> action) {
    for (int block = 0; block < blocks.length(); block++) {
      BlockReads reads = blocks.get(block);
      if (reads != null) {
        action.accept(reads, block);
      }
    }
  }

  /** What is known of a block, as of {@link #observe}. */
  public synchronized BlockHeat heat(int block) {
    BlockReads reads = blocks.get(block);
    return reads == null
        ? new BlockHeat(null, sinceMillis, lastScanMillis)
        : new BlockHeat(reads.counts(), reads.lastMillis(), lastScanMillis);
  }

  /** Takes over what is known of the rows that are a block now. */
  public synchronized void restore(int block, BlockHeat heat) {
    begin(block).restore(heat);
    sinceMillis = Math.max(sinceMillis, heat.lastLookupMillis());
    lastScanMillis = Math.max(lastScanMillis, heat.lastScanMillis());
  }

  /** Reads of all rows by key or id. */
  public synchronized long lookups() {
    long[] sum = new long[1];
    each((reads, block) -> sum[0] += reads.sum());
    return sum[0];
  }

  /** Lookups that had to wait for a block. */
  public synchronized double misses() {
    return misses;
  }

  /** How often all blocks were scanned, on average. */
  public synchronized double scans() {
    return blockRows.length == 0 ? 0 : scanBlocks / blockRows.length;
  }

  /** Whether reads have been counted for a half-life. */
  public synchronized boolean isSettled(long nowMillis) {
    return firstObservedMillis != 0 && nowMillis - firstObservedMillis >= HALF_LIFE_MILLIS;
  }

  /**
   * Lookups and scanned blocks per hour, as of {@link #observe}. At a steady rate the counts hold
   * the reads of one half-life right after a halving, and those of two right before the next.
   */
  public synchronized double readsPerHour(long nowMillis) {
    long countedMillis = HALF_LIFE_MILLIS + nowMillis % HALF_LIFE_MILLIS;
    return (lookups() + scanBlocks) * Duration.ofHours(1).toMillis() / countedMillis;
  }

  /** When a row was looked up last, or since when none has been. */
  public synchronized long lastLookupMillis() {
    long[] last = {sinceMillis};
    each((reads, block) -> last[0] = Math.max(last[0], reads.lastMillis()));
    return last[0];
  }

  /** When a block was scanned last, or since when none has been. */
  public synchronized long lastScanMillis() {
    return lastScanMillis;
  }

  /** The class of heat whose rows were put into the segment; IDLE if they were not classified. */
  public HeatClass placedAs() {
    return placedAs;
  }

  /** Says which rows were put into the segment. */
  public void placeAs(HeatClass heat) {
    placedAs = heat;
  }

  /** Blocks whose rows have counts, each told with the bytes and the sum of them. */
  public synchronized void eachCounted(CountedBlock action) {
    each((reads, block) -> {
      byte[] counts = reads.counts();
      if (counts != null) {
        action.accept(block, counts.length, reads.sum());
      }
    });
  }

  /** Is told of a block. */
  @FunctionalInterface
  public interface CountedBlock {
    void accept(int block, int bytes, long lookups);
  }

  /** Releases the counts of a block, and keeps the time of its last read. */
  public synchronized void forget(int block) {
    BlockReads reads = blocks.get(block);
    if (reads != null) {
      reads.forget();
    }
  }

  /** Writes what is known: docs/formats/heat.md. */
  public synchronized void write(ByteWriter out) {
    out.putByte(placedAs.ordinal());
    out.putLong(sinceMillis);
    out.putLong(lastScanMillis);
    out.putLong(Double.doubleToLongBits(scanBlocks));
    out.putLong(Double.doubleToLongBits(misses));
    each((reads, block) -> {
      out.putVarLong(block + 1L);
      out.putLong(reads.lastMillis());
      byte[] counts = reads.counts();
      int before = -1;
      for (int row = 0; counts != null && row < counts.length; row++) {
        if (counts[row] != 0) {
          out.putVarLong(row - before);
          out.putByte(counts[row]);
          before = row;
        }
      }
      out.putVarLong(0);
    });
    out.putVarLong(0);
  }

  /**
   * Takes over what {@link #write} has written.
   *
   * @param savedMillis when that was
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when it is of other blocks
   */
  public synchronized void read(ByteReader in, long savedMillis) {
    int heat = in.getByte();
    if (heat >= HeatClass.values().length) {
      throw in.corrupt("class of heat " + heat);
    }
    placedAs = HeatClass.values()[heat];
    sinceMillis = in.getLong();
    firstObservedMillis = sinceMillis;
    lastScanMillis = in.getLong();
    scanBlocks = Double.longBitsToDouble(in.getLong());
    misses = Double.longBitsToDouble(in.getLong());
    halvings = savedMillis / HALF_LIFE_MILLIS;
    for (long block = in.getVarLong(); block != 0; block = in.getVarLong()) {
      if (block < 0 || block > blockRows.length) {
        throw in.corrupt("reads of block " + (block - 1));
      }
      readBlock(in, (int) block - 1);
    }
  }

  private void readBlock(ByteReader in, int block) {
    long lastMillis = in.getLong();
    byte[] counts = new byte[blockRows[block]];
    int row = -1;
    for (long step = in.getVarLong(); step != 0; step = in.getVarLong()) {
      if (step < 0 || step >= counts.length - row) {
        throw in.corrupt("reads of a row after row " + row);
      }
      row += (int) step;
      counts[row] = (byte) in.getByte();
    }
    begin(block).restore(new BlockHeat(row < 0 ? null : counts, lastMillis, lastScanMillis));
  }

  /** Releases the counters of a segment that is no longer used. */
  public void release() {
    each((reads, block) -> reads.forget());
  }
}

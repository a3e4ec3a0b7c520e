package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import org.jspecify.annotations.Nullable;

/**
 * Looks up one column of many blocks of a table in the block cache. Confined to one thread.
 *
 * <p>Each decoded block is likely to miss the processor's cache and its TLB. The blocks are
 * therefore first touched in one short loop, where the misses overlap. That loop has no atomic
 * counter, which would be a memory barrier.
 */
public final class CacheLookups {
  private final int columnId;
  private final BlockCache.@Nullable Slots[] caches;
  private final int[] slots;

  /** Lookups with the numbers below {@code count}. */
  public CacheLookups(int columnId, int count) {
    this.columnId = columnId;
    this.caches = new BlockCache.Slots[count];
    this.slots = new int[count];
  }

  /**
   * As {@link Segment#residentColumn} for several columns of one block; a negative id or a column
   * that the segment lacks is skipped. The hits are counted once at the end, because an atomic
   * counter would keep the cache misses from overlapping.
   */
  public static void readColumns(
      Segment segment,
      int block,
      int[] columnIds,
      DataType[] types,
      @Nullable ColumnVector[] columns) {
    int hits = 0;
    for (int i = 0; i < columnIds.length; i++) {
      int slot = columnIds[i] < 0 ? -1 : segment.slotOfColumn(block, columnIds[i]);
      if (slot >= 0) {
        columns[i] = segment.cached().peekUncounted(slot);
        hits += columns[i] == null ? 0 : 1;
      }
    }
    for (int i = 0; i < columnIds.length; i++) {
      if (columns[i] instanceof ColumnVector column && !column.type().equals(types[i])) {
        columns[i] = column.as(types[i]);
      }
    }
    segment.cached().countHits(hits);
  }

  /** Asks for the column of a block; false when the segment is older than the column. */
  public boolean add(int number, Segment segment, int block) {
    int slot = segment.slotOfColumn(block, columnId);
    if (slot >= 0) {
      caches[number] = segment.cached();
      slots[number] = slot;
    }
    return slot >= 0;
  }

  /**
   * Stores the result of each lookup at its number, or null when the block is not in memory.
   *
   * @param type the column's current type
   */
  public void readInto(@Nullable ColumnVector[] columns, DataType type) {
    for (int i = 0; i < slots.length; i++) {
      BlockCache.Slots cache = caches[i];
      if (cache != null) {
        columns[i] = cache.peekUncounted(slots[i]);
      }
    }
    BlockCache.Slots counter = null;
    int hits = 0;
    for (int i = 0; i < slots.length; i++) {
      ColumnVector column = columns[i];
      if (column != null && caches[i] != null) {
        counter = caches[i];
        hits++;
        if (!column.type().equals(type)) {
          columns[i] = column.as(type);
        }
      }
    }
    if (counter != null) {
      counter.countHits(hits);
    }
  }
}

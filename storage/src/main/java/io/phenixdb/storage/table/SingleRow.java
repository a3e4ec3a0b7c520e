package io.phenixdb.storage.table;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.table.segment.CacheLookups;
import org.jspecify.annotations.Nullable;

/**
 * Copies one row out of a block. Each column is likely to miss the processor's cache, so all values
 * are loaded in one short loop, where the misses overlap.
 */
final class SingleRow {
  private SingleRow() {}

  /**
   * The selected columns of a row, with one value each. An element is null for a pseudo-column and
   * for a column that is not in memory or is newer than the block.
   */
  static @Nullable ColumnVector[] ofResidentColumns(
      ColumnSelection selection, RowBlock block, int offset) {
    int[] ids = selection.ids();
    @Nullable ColumnVector[] columns = new ColumnVector[ids.length];
    if (block instanceof SegmentPlace.SegmentBlock stored
        && selection.initial() == null
        && !stored.isPatched()) {
      CacheLookups.readColumns(stored.segment(), stored.number(), ids, selection.types(), columns);
    } else {
      for (int i = 0; i < ids.length; i++) {
        columns[i] = ids[i] < 0 || !block.has(ids[i]) ? null : selection.resident(i, block);
      }
    }
    long[] loaded = new long[ids.length];
    for (int i = 0; i < ids.length; i++) {
      loaded[i] = load(columns[i], offset);
    }
    for (int i = 0; i < ids.length; i++) {
      ColumnVector whole = columns[i];
      columns[i] = whole == null ? null : copy(whole, offset, loaded[i]);
    }
    return columns;
  }

  private static ColumnVector copy(ColumnVector column, int offset, long loaded) {
    if (column instanceof LongColumn longs && !longs.isNull(offset)) {
      return new LongColumn(longs.type(), new long[] {loaded}, null, 1);
    }
    if (column instanceof DoubleColumn doubles && !doubles.isNull(offset)) {
      return new DoubleColumn(
          doubles.type(), new double[] {Double.longBitsToDouble(loaded)}, null, 1);
    }
    if (column instanceof BytesColumn texts
        && texts.dictionary() == null
        && !texts.isNull(offset)) {
      byte[] value = texts.get(offset);
      return new BytesColumn(texts.type(), value, new int[] {0, value.length}, null, 1);
    }
    return column.gather(new int[] {offset}, 1);
  }

  /** The bits of a number. Of a string it loads the first byte, to bring it into the cache. */
  private static long load(@Nullable ColumnVector column, int offset) {
    if (column instanceof LongColumn longs) {
      return longs.get(offset);
    }
    if (column instanceof DoubleColumn doubles) {
      return Double.doubleToRawLongBits(doubles.get(offset));
    }
    if (column instanceof BytesColumn texts && texts.dictionary() == null) {
      int start = texts.start(offset);
      return start < texts.bytes().length ? texts.bytes()[start] : 0;
    }
    return 0;
  }
}

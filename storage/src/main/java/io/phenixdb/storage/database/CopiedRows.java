package io.phenixdb.storage.database;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.LocatedRows;
import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.heat.BlockHeat;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Rows of a table with all that a segment keeps of them.
 *
 * @param heat their read statistics, or null if there are none
 */
record CopiedRows(long[] rowIds, long[] begins, ColumnVector[] columns, @Nullable BlockHeat heat) {

  /**
   * Reads rows, wherever they are.
   *
   * @param rowIds ascending
   */
  static CopiedRows read(TableStore store, ColumnSelection all, long[] rowIds) {
    CopiedRows whole = readWhole(store, all, rowIds);
    if (whole != null) {
      return whole;
    }
    LocatedRows located = LocatedRows.of(store, rowIds);
    long[] begins = Arrays.stream(rowIds).map(store::begin).toArray();
    Batch rows = located.read(all);
    ColumnVector[] columns = rows.columns();
    return new CopiedRows(rowIds, begins, columns, heat(located.blocks(), located.offsets()));
  }

  /**
   * Reads the first of the rows in {@code [from, to)}: as many as fit in a block, and at least one.
   */
  static CopiedRows readBlock(
      TableStore store, ColumnSelection all, long[] rowIds, int from, int to) {
    return readBlock(store, all, rowIds, from, to, Batch.TARGET_BYTES);
  }

  /** The same with a lower limit for rows that have long values. */
  static CopiedRows readBlock(
      TableStore store, ColumnSelection all, long[] rowIds, int from, int to, int maxBytes) {
    int end = all.fitsInBatch(to - from) ? to : from;
    // A few rows at a time, because measuring a COLD row fetches its block.
    for (long bytes = 0; end < to && bytes <= maxBytes; ) {
      long[] next = Arrays.copyOfRange(rowIds, end, Math.min(to, end + 1 + (end - from)));
      for (int size : LocatedRows.of(store, next).sizes(all)) {
        bytes += size;
        end += bytes <= maxBytes || end == from ? 1 : 0;
      }
    }
    return read(store, all, Arrays.copyOfRange(rowIds, from, end));
  }

  /** The number of rows. */
  int size() {
    return rowIds.length;
  }

  /** All rows of a block that is in memory, which are taken as they are; else null. */
  private static @Nullable CopiedRows readWhole(
      TableStore store, ColumnSelection all, long[] rowIds) {
    int count = rowIds.length;
    if (count == 0 || rowIds[count - 1] - rowIds[0] != count - 1) {
      return null;
    }
    TableStore.Place first = store.place(rowIds[0]);
    RowBlock block = first.block();
    if (first.offset() != 0
        || block.rows() != count
        || !block.equals(store.place(rowIds[count - 1]).block())) {
      return null;
    }
    ColumnVector[] columns = new ColumnVector[all.ids().length];
    for (int i = 0; i < columns.length; i++) {
      ColumnVector column = all.resident(i, block);
      if (column == null) {
        return null;
      }
      columns[i] = column;
    }
    long[] begins = new long[count];
    for (int i = 0; i < count; i++) {
      begins[i] = store.begin(rowIds[i]);
    }
    return new CopiedRows(rowIds, begins, columns, block.heat());
  }

  private static @Nullable BlockHeat heat(RowBlock[] blocks, int[] offsets) {
    byte[] counts = new byte[blocks.length];
    long lastLookupMillis = 0;
    long lastScanMillis = 0;
    BlockHeat heat = null;
    for (int i = 0; i < blocks.length; i++) {
      if (i == 0 || blocks[i] != blocks[i - 1]) {
        heat = blocks[i].heat();
        if (heat == null) {
          return null;
        }
        lastLookupMillis = Math.max(lastLookupMillis, heat.lastLookupMillis());
        lastScanMillis = Math.max(lastScanMillis, heat.lastScanMillis());
      }
      counts[i] = heat == null ? 0 : heat.count(offsets[i]);
    }
    return new BlockHeat(counts, lastLookupMillis, lastScanMillis);
  }
}

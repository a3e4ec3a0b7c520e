package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.schedule.BulkWork;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Copies rows of a table, wherever they are, into new segments of one placement. The rows stay
 * where they are until the caller swaps. Confined to one thread; only one rewrite of a table runs
 * at a time.
 */
final class SegmentRewrite {
  /**
   * A lookup decompresses a whole COLD block. Smaller ones would take too much heap for metadata.
   */
  private static final int COLD_BLOCK_BYTES = Math.max(480 << 10, Batch.TARGET_BYTES / 20);

  private final SegmentStores depot;
  private final TableStore store;
  private final TableDefinition table;
  private final int segmentRows;

  SegmentRewrite(SegmentStores depot, TableStore store, TableDefinition table, int segmentRows) {
    this.depot = depot;
    this.store = store;
    this.table = table;
    this.segmentRows = segmentRows;
  }

  /**
   * Writes segments.
   *
   * @param rowIds ascending; or clustered, and then a block ends wherever they descend
   */
  List<Segment> write(long[] rowIds, Placement placement) {
    List<Segment> segments = new ArrayList<>();
    boolean clustered = ascendingEnd(rowIds, 0, rowIds.length) < rowIds.length;
    try {
      int from = 0;
      while (from < rowIds.length) {
        from = writeOne(rowIds, from, clustered, placement, segments);
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot write a segment of table " + table.name(), e);
    }
    return segments;
  }

  private int writeOne(
      long[] rowIds, int start, boolean clustered, Placement placement, List<Segment> segments)
      throws IOException {
    TableDefinition written = store.columns().toWrite(table);
    ColumnSelection all = ColumnSelection.all(written);
    long kept = placement.tier() == Tier.HOT && !BulkWork.bypassesCache() ? depot.keptBytes() : 0;
    int end = Math.min(rowIds.length, start + segmentRows);
    while (clustered
        && end < rowIds.length
        && end > start + 1 + segmentRows / 2
        && rowIds[end - 1] < rowIds[end]) {
      end--; // The segment does not divide a cell.
    }
    int blockBytes =
        placement.tier() == Tier.COLD ? (clustered ? 2 : 1) * COLD_BLOCK_BYTES : Batch.TARGET_BYTES;
    int from = start;
    try (SegmentDraft draft = new SegmentDraft(depot, written, placement, kept)) {
      while (from < end && !draft.isFull()) {
        int to =
            clustered
                ? ascendingEnd(rowIds, from, Math.min(end, from + DeltaChunk.ROWS))
                : blockEnd(rowIds, from, end);
        CopiedRows block = CopiedRows.readBlock(store, all, rowIds, from, to, blockBytes);
        draft.add(block);
        from += block.size();
      }
      segments.add(draft.finish());
    }
    return from;
  }

  private static int ascendingEnd(long[] rowIds, int from, int limit) {
    int to = from + 1;
    while (to < limit && rowIds[to - 1] < rowIds[to]) {
      to++;
    }
    return to;
  }

  /**
   * The most rows like some ascending ones that a cell of near vectors should have. Cells are about
   * two thirds full, so they are then this many times as many as the blocks of the COLD tier.
   */
  int cellRows(long[] rowIds, int cellsPerBlock) {
    int count = Math.min(rowIds.length, DeltaChunk.ROWS);
    long[] sample = new long[count];
    Arrays.setAll(sample, i -> rowIds[(int) ((long) i * rowIds.length / count)]);
    ColumnSelection all = ColumnSelection.all(table);
    int rows =
        CopiedRows.readBlock(store, all, sample, 0, count, COLD_BLOCK_BYTES / cellsPerBlock).size();
    return Math.min(count, Math.ceilDiv(rows * 3, 2));
  }

  /** A block ends with its page, so that the locator of rows in their order needs no memory. */
  private static int blockEnd(long[] rowIds, int from, int limit) {
    long page = (rowIds[from] - 1) / DeltaChunk.ROWS;
    boolean whole =
        limit - from >= DeltaChunk.ROWS
            && rowIds[from + DeltaChunk.ROWS - 1] == rowIds[from] + DeltaChunk.ROWS - 1;
    if (whole && (rowIds[from] - 1) % DeltaChunk.ROWS == 0) {
      return from + DeltaChunk.ROWS;
    }
    int to = Math.min(limit, from + DeltaChunk.ROWS);
    while (to > from + DeltaChunk.ROWS / 2 && (rowIds[to - 1] - 1) / DeltaChunk.ROWS != page) {
      to--;
    }
    return to;
  }
}

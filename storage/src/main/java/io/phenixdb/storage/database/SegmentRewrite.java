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
   * @param rowIds ascending
   */
  List<Segment> write(long[] rowIds, Placement placement) {
    List<Segment> segments = new ArrayList<>();
    try {
      int from = 0;
      while (from < rowIds.length) {
        from = writeOne(rowIds, from, placement, segments);
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot write a segment of table " + table.name(), e);
    }
    return segments;
  }

  private int writeOne(long[] rowIds, int start, Placement placement, List<Segment> segments)
      throws IOException {
    TableDefinition written = store.columns().toWrite(table);
    ColumnSelection all = ColumnSelection.all(written);
    long kept = placement.tier() == Tier.HOT && !BulkWork.bypassesCache() ? depot.keptBytes() : 0;
    int end = Math.min(rowIds.length, start + segmentRows);
    int blockBytes = placement.tier() == Tier.COLD ? COLD_BLOCK_BYTES : Batch.TARGET_BYTES;
    int from = start;
    try (SegmentDraft draft = new SegmentDraft(depot, written, placement, kept)) {
      while (from < end && !draft.isFull()) {
        CopiedRows block =
            CopiedRows.readBlock(store, all, rowIds, from, blockEnd(rowIds, from, end), blockBytes);
        draft.add(block);
        from += block.size();
      }
      segments.add(draft.finish());
    }
    return from;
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

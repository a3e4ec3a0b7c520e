package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.engine.report.HeatClass;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.heat.BlockHeat;
import io.phenixdb.storage.table.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Copies rows of a table into new segments, apart by class of heat, in one pass over their blocks:
 * memory holds a block of each class. Row ids ascend in each segment, and what was sorted stays so.
 * Confined to one thread.
 */
final class HeatSplit {

  private final SegmentStores depot;
  private final TableStore store;
  private final TableDefinition table;
  private final ColumnSelection all;
  private final int segmentRows;

  private final Tier tier;
  private final List<Segment> segments = new ArrayList<>();

  /** A split of rows that go to one tier. */
  HeatSplit(
      SegmentStores depot, TableStore store, TableDefinition table, int segmentRows, Tier tier) {
    this.depot = depot;
    this.store = store;
    this.table = table;
    this.all = ColumnSelection.all(table);
    this.segmentRows = segmentRows;
    this.tier = tier;
  }

  /**
   * Writes the segments.
   *
   * @param rowIds ascending; of rows in segments
   */
  List<Segment> write(long[] rowIds) {
    Part[] parts =
        Arrays.stream(HeatClass.values())
            .map(heat -> new Part(new Placement(TierPlace.of(tier), heat)))
            .toArray(Part[]::new);
    try {
      for (int from = 0; from < rowIds.length; ) {
        int to = Math.min(rowIds.length, from + DeltaChunk.ROWS);
        CopiedRows rows = CopiedRows.readBlock(store, all, rowIds, from, to);
        split(rows, parts);
        from += rows.size();
      }
      for (Part part : parts) {
        part.finish();
      }
      return segments;
    } catch (IOException e) {
      throw DiskFailure.of("cannot write a segment of table " + table.name(), e);
    } finally {
      for (Part part : parts) {
        part.abandon();
      }
    }
  }

  private static void split(CopiedRows rows, Part[] parts) throws IOException {
    BlockHeat heat = rows.heat();
    int[][] positions = new int[parts.length][rows.rowIds().length];
    int[] counts = new int[parts.length];
    for (int row = 0; row < rows.rowIds().length; row++) {
      int of = (heat == null ? HeatClass.IDLE : heat.heat(row)).ordinal();
      positions[of][counts[of]++] = row;
    }
    for (int of = 0; of < parts.length; of++) {
      parts[of].add(rows, positions[of], counts[of]);
    }
  }

  /** The rows of a class: a block that grows, and the segment that the full ones are in. */
  private final class Part {
    private final Placement placement;
    private final ColumnBuilder[] builders = new ColumnBuilder[all.types().length];
    private long[] rowIds = {};
    private long[] begins = {};
    private byte[] counts = {};
    private long lastLookupMillis;
    private long lastScanMillis;
    private int size;
    private long sizeBytes;
    private @Nullable SegmentDraft draft;

    Part(Placement placement) {
      this.placement = placement;
    }

    private void begin() {
      for (int i = 0; i < builders.length; i++) {
        builders[i] = new ColumnBuilder(all.types()[i]);
      }
      rowIds = new long[DeltaChunk.ROWS];
      begins = new long[DeltaChunk.ROWS];
      counts = new byte[DeltaChunk.ROWS];
      lastLookupMillis = 0;
      lastScanMillis = 0;
    }

    void add(CopiedRows from, int[] positions, int count) throws IOException {
      for (int at = 0; at < count; ) {
        if (size == 0) {
          begin();
        }
        int end = at;
        for (int limit = Math.min(count, at + DeltaChunk.ROWS - size);
            end < limit && sizeBytes < Batch.TARGET_BYTES;
            end++) {
          sizeBytes += RowSizes.bytes(from.columns(), positions[end], positions[end] + 1);
        }
        append(from, positions, at, end);
        size += end - at;
        at = end;
        if (size == DeltaChunk.ROWS || sizeBytes >= Batch.TARGET_BYTES) {
          flush();
        }
      }
    }

    private void append(CopiedRows from, int[] positions, int start, int end) {
      BlockHeat heat = from.heat();
      for (int at = start; at < end; at++) {
        int row = size + at - start;
        rowIds[row] = from.rowIds()[positions[at]];
        begins[row] = from.begins()[positions[at]];
        counts[row] = heat == null ? 0 : heat.count(positions[at]);
      }
      if (heat != null) {
        lastLookupMillis = Math.max(lastLookupMillis, heat.lastLookupMillis());
        lastScanMillis = Math.max(lastScanMillis, heat.lastScanMillis());
      }
      for (int i = 0; i < builders.length; i++) {
        ColumnVector column = from.columns()[i];
        for (int at = start; at < end; at++) {
          builders[i].appendFrom(column, positions[at]);
        }
      }
    }

    private void flush() throws IOException {
      SegmentDraft into = draft;
      if (into == null) {
        into = new SegmentDraft(depot, table, placement, 0);
        draft = into;
      }
      ColumnVector[] columns =
          Arrays.stream(builders).map(ColumnBuilder::build).toArray(ColumnVector[]::new);
      into.add(
          new CopiedRows(
              Arrays.copyOf(rowIds, size),
              Arrays.copyOf(begins, size),
              columns,
              new BlockHeat(Arrays.copyOf(counts, size), lastLookupMillis, lastScanMillis)));
      size = 0;
      sizeBytes = 0;
      if (into.rows() >= segmentRows || into.isFull()) {
        segments.add(into.finish());
        abandon();
      }
    }

    void finish() throws IOException {
      if (size > 0) {
        flush();
      }
      if (draft != null) {
        segments.add(draft.finish());
        abandon();
      }
    }

    /** Discards the file that is being written, if there is one. */
    void abandon() {
      SegmentDraft open = draft;
      draft = null;
      if (open != null) {
        try {
          open.close();
        } catch (IOException e) {
          throw DiskFailure.of("cannot close a segment of table " + table.name(), e);
        }
      }
    }
  }
}

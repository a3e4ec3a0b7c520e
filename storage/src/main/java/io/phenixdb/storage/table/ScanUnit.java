package io.phenixdb.storage.table;

import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.delta.BlockTombstones;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.table.segment.ZoneMap;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A block with its rows' ids and timestamps: the unit of scanning. */
interface ScanUnit {

  RowBlock block();

  /** Rows of the block as of when the unit was made. */
  int count();

  /** The id of a row; they ascend. */
  long rowId(int row);

  /** The largest row id. */
  default long lastRowId() {
    return rowId(count() - 1);
  }

  /** The smallest row id. */
  default long firstRowId() {
    return rowId(0);
  }

  /** The first row with an id of at least the given one, or {@link #count}. */
  default int firstRowFrom(long rowId) {
    int low = 0;
    for (int high = count(); low < high; ) {
      int middle = (low + high) >>> 1;
      if (rowId(middle) < rowId) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The ids of the first rows. */
  LongColumn rowIds(int rows);

  /** When a row ends; 0 for a position without a row. */
  long end(int row);

  long begin(int row);

  /** Number of leading rows that a snapshot sees when it sees a prefix exactly, else -1. */
  int visiblePrefix(long snapshot);

  /** Puts the rows in {@code [from, to)} that a snapshot sees into an array, and counts them. */
  default int visibleRows(long snapshot, int from, int to, int[] positions) {
    int prefix = visiblePrefix(snapshot);
    int count = 0;
    for (int row = from; row < to; row++) {
      if (row < prefix || (begin(row) <= snapshot && snapshot < end(row))) {
        positions[count++] = row;
      }
    }
    return count;
  }

  /** The zone map of a column, or null when there is none. */
  default @Nullable ZoneMap zone(int columnId) {
    return null;
  }

  /** Bytes at rest of a column. */
  default long encodedBytes(int columnId) {
    return 0;
  }

  /** Counts that a scan has read it. */
  default void countScan() {}

  /** All units of a table, by ascending row id as far as that goes. */
  static List<ScanUnit> all(TableContents contents) {
    List<ScanUnit> units = new ArrayList<>();
    for (SegmentPlace place : contents.segments()) {
      units.addAll(place.blocks());
    }
    units.addAll(deltaOf(contents));
    return units;
  }

  /** The units that may have rows with ids in {@code [from, below)}. Quick for the newest rows. */
  static List<ScanUnit> between(TableContents contents, long from, long below) {
    List<ScanUnit> units = new ArrayList<>();
    int end = Math.min(contents.pages().length, TableContents.pageNumber(below) + 1);
    for (int page = TableContents.pageNumber(Math.max(1, from)); page < end; page++) {
      if (contents.pages()[page] instanceof SegmentPage) {
        units = all(contents);
        units.removeIf(unit -> unit.lastRowId() < from || unit.firstRowId() >= below);
        break;
      }
      if (contents.pages()[page] instanceof DeltaPage delta && delta.chunk().count() > 0) {
        units.add(new DeltaUnit(delta, TableContents.firstRowId(page), delta.chunk().count()));
      }
    }
    return units;
  }

  /** The delta chunks that have rows, by ascending row id. */
  static List<ScanUnit> deltaOf(TableContents contents) {
    List<ScanUnit> units = new ArrayList<>();
    for (int page = 0; page < contents.pages().length; page++) {
      if (contents.pages()[page] instanceof DeltaPage delta && delta.chunk().count() > 0) {
        units.add(new DeltaUnit(delta, TableContents.firstRowId(page), delta.chunk().count()));
      }
    }
    return units;
  }

  /** A delta chunk. */
  record DeltaUnit(DeltaPage block, long firstRowId, int count) implements ScanUnit {
    private DeltaChunk chunk() {
      return block.chunk();
    }

    @Override
    public long encodedBytes(int columnId) {
      return block.isPatched() ? (long) count * block.patchedBytes(columnId) : 0;
    }

    @Override
    public long rowId(int row) {
      return firstRowId + row;
    }

    @Override
    public LongColumn rowIds(int rows) {
      return LongColumn.ascending(DataType.BIGINT, firstRowId, rows);
    }

    @Override
    public long end(int row) {
      // Absent positions end when they begin.
      return chunk().end(row) <= chunk().begin(row) ? 0 : chunk().end(row);
    }

    @Override
    public long begin(int row) {
      return chunk().begin(row);
    }

    @Override
    public int visiblePrefix(long snapshot) {
      if (chunk().tombstones() instanceof BlockTombstones ends && ends.count() > 0) {
        return ends.haveAllEnded(snapshot) ? 0 : -1;
      }
      return Math.min(count, chunk().begunCount(snapshot));
    }

    @Override
    public int visibleRows(long snapshot, int from, int to, int[] positions) {
      return chunk().tombstones() instanceof BlockTombstones ends
          ? ends.standing(snapshot, from, Math.min(to, chunk().begunCount(snapshot)), positions)
          : ScanUnit.super.visibleRows(snapshot, from, to, positions);
    }
  }
}

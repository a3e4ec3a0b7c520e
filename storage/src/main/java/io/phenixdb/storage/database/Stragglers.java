package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.RowIdList;
import io.phenixdb.storage.table.TableStore;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Tells rows that come long after their time, or long before it, from those that come in its order.
 * One such row makes its block one that scans of most other times have to read; in a segment of
 * their own they are few to read. Far is what Tukey (Exploratory Data Analysis, 1977) calls far
 * out: three times the distance of the quartiles beyond them. Stateless.
 */
final class Stragglers {
  private static final int FAR = 3;

  private Stragglers() {}

  /** The ordinal of the column that a table is said to be ordered by in time, or -1. */
  static int timeOf(TableDefinition table, CatalogVersion catalog) {
    TieringDefinition tiering = table.tiering();
    Partitioning partitioning = table.partitioning();
    int ordinal = tiering == null ? -1 : tiering.column();
    if (ordinal < 0 && partitioning != null && partitioning.byRange()) {
      ordinal = table.ordinalOf(partitioning.columnIds().getFirst());
    }
    for (StaleTable.Follower follower : catalog.followersOf(table.id())) {
      ordinal = ordinal < 0 ? table.ordinalOf(follower.source().timeColumnId()) : ordinal;
    }
    return ordinal >= 0 && table.columns().get(ordinal).type().layout() == Layout.LONG
        ? ordinal
        : -1;
  }

  /**
   * Some rows as they are, or apart: first those in the order of time, then the others.
   *
   * @param time as {@link #timeOf} tells it
   * @param rowIds ascending, as each of the results
   */
  static List<long[]> apart(TableStore store, TableDefinition table, int time, long[] rowIds) {
    int blocks = rowIds.length / DeltaChunk.ROWS;
    if (time < 0 || blocks < 2) {
      return List.of(rowIds);
    }
    long[] times = times(store, ColumnSelection.of(table, new int[] {time}), rowIds);
    // Of a sample: it need not be exact.
    long[] sorted =
        IntStream.range(0, times.length / 61).mapToLong(i -> times[i * 61]).sorted().toArray();
    double lower = sorted[sorted.length / 4];
    double upper = sorted[sorted.length * 3 / 4];
    RowIdList near = new RowIdList();
    RowIdList far = new RowIdList();
    for (int row = 0; row < times.length; row++) {
      double beyond = Math.max(lower - times[row], times[row] - upper);
      (beyond > FAR * (upper - lower + 1) ? far : near).add(rowIds[row]);
    }
    // A few of them spoil less than a segment more costs.
    return far.size() < blocks ? List.of(rowIds) : List.of(near.toArray(), far.toArray());
  }

  /** NULL widens no zone map: it counts as the time of the row before. */
  private static long[] times(TableStore store, ColumnSelection column, long[] rowIds) {
    long[] times = new long[rowIds.length];
    for (int from = 0; from < rowIds.length; from += DeltaChunk.ROWS) {
      long[] some =
          Arrays.copyOfRange(rowIds, from, Math.min(rowIds.length, from + DeltaChunk.ROWS));
      LongColumn values = (LongColumn) CopiedRows.read(store, column, some).columns()[0];
      for (int row = 0; row < some.length; row++) {
        times[from + row] =
            values.isNull(row) ? times[Math.max(0, from + row - 1)] : values.get(row);
      }
    }
    return times;
  }
}

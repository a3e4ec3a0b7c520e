package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The entries that a transaction sees in the {@link StaleTable} of a continuous aggregate.
 *
 * @param stateRowId id of the row of {@link StaleTable.Kind#STATE}
 * @param state its values by ordinal; not to be changed
 * @param spans how many other rows there are
 * @param sinceMicros when the oldest of them was committed; null when none was
 * @param pendingLateRows how many late rows wait to be merged
 */
public record Staleness(
    long stateRowId,
    @Nullable Long[] state,
    long spans,
    @Nullable Long sinceMicros,
    long pendingLateRows) {

  /** Reads all rows of such a table. */
  public static Staleness of(TableReader stale) {
    long stateRowId = 0;
    long spans = 0;
    long since = Long.MAX_VALUE;
    long late = 0;
    ScanRequest request = ScanRequest.of(StaleTable.KIND, ScanRequest.ROW_ID, ScanRequest.WRITTEN);
    try (BatchCursor cursor = stale.scan(request, new ScanStatistics())) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        LongColumn kinds = (LongColumn) batch.column(0);
        LongColumn written = (LongColumn) batch.column(2);
        for (int row = 0; row < batch.size(); row++) {
          long rowId = ((LongColumn) batch.column(1)).get(row);
          if (kinds.get(row) == StaleTable.Kind.LATE.ordinal()) {
            late += Objects.requireNonNullElse(row(stale, rowId)[StaleTable.LATE_ROWS], 0L);
          }
          if (kinds.get(row) == StaleTable.Kind.STATE.ordinal()) {
            stateRowId = rowId;
          } else {
            spans++;
            since = written.isNull(row) ? since : Math.min(since, written.get(row));
          }
        }
      }
    }
    return new Staleness(
        stateRowId, row(stale, stateRowId), spans, since == Long.MAX_VALUE ? null : since, late);
  }

  /** How many rows have arrived in final buckets, whether they are merged yet or not. */
  public long lateRows() {
    return Objects.requireNonNullElse(state[StaleTable.LATE_ROWS], 0L) + pendingLateRows;
  }

  /** The time before which buckets are final, or null. */
  public static @Nullable Long finalBefore(TableReader stale) {
    return stateValue(stale, StaleTable.FINAL_BEFORE);
  }

  /** One value of the state, by its ordinal. It reads no further than the state. */
  public static @Nullable Long stateValue(TableReader stale, int ordinal) {
    long state = StaleTable.Kind.STATE.ordinal();
    ScanRequest request =
        new ScanRequest(
            new int[] {StaleTable.KIND, ordinal},
            List.of(new ColumnRange(StaleTable.KIND, state, state)),
            EnumSet.allOf(Tier.class));
    try (BatchCursor cursor = stale.scan(request, new ScanStatistics())) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        LongColumn times = (LongColumn) batch.column(1);
        for (int row = 0; row < batch.size(); row++) {
          if (((LongColumn) batch.column(0)).get(row) == state) {
            return times.isNull(row) ? null : times.get(row);
          }
        }
      }
    }
    return null;
  }

  /** The numbers of one row by ordinal. */
  public static @Nullable Long[] row(TableReader stale, long rowId) {
    int[] ordinals =
        IntStream.range(0, Math.min(StaleTable.LATE_VALUES, stale.table().columns().size()))
            .toArray();
    Batch row = stale.fetch(new long[] {rowId}, 1, ordinals, new ScanStatistics());
    @Nullable Long[] values = new Long[StaleTable.LATE_VALUES];
    for (int i : ordinals) {
      values[i] = row.column(i).isNull(0) ? null : ((LongColumn) row.column(i)).get(0);
    }
    return values;
  }
}

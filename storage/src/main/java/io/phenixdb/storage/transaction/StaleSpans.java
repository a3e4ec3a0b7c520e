package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.StaleTable.Follower;
import io.phenixdb.storage.catalog.StaleTable.Kind;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.codec.LateValues;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.read.ScanStatistics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Notes for continuous aggregates which times a transaction changes in their sources. The notes are
 * rows of the transaction: they come and go with the change, and each snapshot has those that
 * belong to what it sees. Confined to the transaction's thread.
 */
final class StaleSpans {
  private static final int ROWS_AT_ONCE = 4096;

  /** Spans for one batch of rows; more are joined across their shortest gaps. */
  private static final int MAX_SPANS = 32;

  private final TransactionView transaction;

  StaleSpans(TransactionView transaction) {
    this.transaction = transaction;
  }

  /** A new view has computed nothing yet. */
  void created(TableDefinition view) {
    TableDefinition stale = StaleTable.of(view);
    if (stale != null) {
      write(stale, List.of(StaleTable.row(Kind.STATE), StaleTable.row(Kind.EVERYTHING)));
    }
  }

  /**
   * Transactions that committed since the first snapshot did not see the views that this one
   * creates. Called when its snapshot has moved, and at its commit while others are excluded.
   *
   * @param written tells the ids of the tables that they have written
   */
  void catchUp(LongPredicate written) {
    WriteSet writes = transaction.writeSet();
    for (TableDefinition view : writes.catalog().continuousAggregates()) {
      ContinuousAggregate continuous = view.continuous();
      if (continuous != null
          && writes.base().table(continuous.staleTableId()) == null
          && continuous.sources().stream().anyMatch(source -> written.test(source.tableId()))) {
        everything(Objects.requireNonNull(StaleTable.of(view)));
      }
    }
  }

  /** The rows of a table are about to get new ids, by which added rows are recognized. */
  void redistributed(long tableId) {
    for (Follower follower : transaction.writeSet().catalog().followersOf(tableId)) {
      if (follower.additive()) {
        everything(follower.stale());
      }
    }
  }

  /** Rows have been inserted, or are the new versions of others. */
  void added(TableDefinition table, List<Follower> followers, Batch rows) {
    for (Follower follower : followers) {
      int time = table.ordinalOf(follower.source().timeColumnId());
      if (time >= 0) {
        Kind kind = follower.additive() ? Kind.ADDED : Kind.CHANGED;
        write(follower.stale(), spans(kind, (LongColumn) rows.column(time), follower.source()));
      } else if (rows.size() > 0) {
        everything(follower.stale());
      }
    }
  }

  /** Rows have been inserted into final buckets of a view, which gets a copy of them. */
  void late(TableDefinition table, Follower follower, Batch rows) {
    int[] ids = follower.lateColumnIds().stream().mapToInt(Integer::intValue).toArray();
    ColumnVector[] columns =
        rows.project(Arrays.stream(ids).map(table::ordinalOf).toArray()).columns();
    LongColumn times = (LongColumn) rows.column(table.ordinalOf(follower.source().timeColumnId()));
    List<@Nullable Long[]> spans = spans(Kind.LATE, times, follower.source());
    spans.getFirst()[StaleTable.LATE_ROWS] = (long) rows.size();
    TableDefinition stale = follower.stale();
    Batch batch = StaleTable.batch(stale, spans, LateValues.encode(ids, columns));
    transaction.writeSet().append(stale.id(), stale.columnIds(), batch);
  }

  /** Rows have been deleted, or replaced. */
  void ended(TableDefinition table, List<Follower> followers, long[] rowIds, int count) {
    for (Follower follower : followers) {
      int[] time = {table.ordinalOf(follower.source().timeColumnId())};
      if (time[0] < 0 && count > 0) {
        everything(follower.stale());
        continue;
      }
      for (int from = 0; from < count; from += ROWS_AT_ONCE) {
        long[] some = Arrays.copyOfRange(rowIds, from, Math.min(count, from + ROWS_AT_ONCE));
        Batch times =
            transaction.reader(table).fetch(some, some.length, time, new ScanStatistics());
        write(
            follower.stale(), spans(Kind.CHANGED, (LongColumn) times.column(0), follower.source()));
      }
    }
  }

  private static List<@Nullable Long[]> spans(
      Kind kind, LongColumn column, ContinuousAggregate.Source source) {
    long[] times = new long[column.size()];
    int count = 0;
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    for (int row = 0; row < times.length; row++) {
      if (!column.isNull(row)) {
        times[count++] = column.get(row);
        min = Math.min(min, column.get(row));
        max = Math.max(max, column.get(row));
      }
    }
    List<@Nullable Long[]> spans = new ArrayList<>();
    if (count < times.length) {
      spans.add(StaleTable.row(kind));
    }
    if (count == 0) {
      return spans;
    }
    if (Long.compareUnsigned(max - min, source.gap()) > 0) {
      Arrays.sort(times, 0, count);
      long gap = gapThatParts(times, count, source.gap());
      for (int i = 1; i < count; i++) {
        if (times[i] - times[i - 1] > gap) {
          spans.add(span(kind, min, times[i - 1], source));
          min = times[i];
        }
      }
    }
    spans.add(span(kind, min, max, source));
    return spans;
  }

  /** The length above which a gap between sorted times is between two spans. */
  private static long gapThatParts(long[] times, int count, long least) {
    long[] gaps = new long[count];
    int found = 0;
    for (int i = 1; i < count; i++) {
      if (times[i] - times[i - 1] > least) {
        gaps[found++] = times[i] - times[i - 1];
      }
    }
    Arrays.sort(gaps, 0, found);
    return found < MAX_SPANS ? least : gaps[found - MAX_SPANS];
  }

  private static @Nullable Long[] span(
      Kind kind, long earliest, long latest, ContinuousAggregate.Source source) {
    @Nullable Long[] row = StaleTable.row(kind);
    row[StaleTable.EARLIEST] = moved(earliest, -source.margin());
    row[StaleTable.LATEST] = moved(latest, source.margin());
    return row;
  }

  private static long moved(long time, long micros) {
    return Infinity.is(TypeKind.TIMESTAMP_TZ, time) ? time : time + micros;
  }

  private void everything(TableDefinition stale) {
    write(stale, List.<@Nullable Long[]>of(StaleTable.row(Kind.EVERYTHING)));
  }

  private void write(TableDefinition stale, List<@Nullable Long[]> rows) {
    if (!rows.isEmpty()) {
      transaction.writeSet().append(stale.id(), stale.columnIds(), StaleTable.batch(stale, rows));
    }
  }
}

package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.StaleTable.Follower;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.SameValues;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.KeyText;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.Staleness;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows that enter a final bucket of a continuous aggregate. Retention may delete them
 * next, so a view that can merge them gets a copy. They are refused if a view cannot. Confined to
 * the transaction's thread.
 */
record LateRows(EngineTransaction transaction, TableDefinition table) {
  /**
   * Younger rows are in no final bucket unless the view's age is shorter, so they cost no lookup.
   */
  private static final long RECENT_MICROS = TimeUnit.HOURS.toMicros(1);

  /**
   * Raises 55000 for a row that a view could not count.
   *
   * @param replaced the ids of the rows whose new versions these are; null for inserted rows
   * @return the positions of the rows that each view is to merge, for those that have any
   */
  Map<Follower, int[]> find(List<Follower> followers, Batch rows, long @Nullable [] replaced) {
    Map<Follower, int[]> found = new IdentityHashMap<>(0);
    for (Follower follower : followers) {
      int time =
          follower.hasFinalBuckets() ? table.ordinalOf(follower.source().timeColumnId()) : -1;
      if (time >= 0) {
        LongColumn times = (LongColumn) rows.column(time);
        int[] late = late(follower, time, times, replaced);
        if (late.length > 0) {
          requireMergeable(follower, times, late, replaced != null);
          found.put(follower, late);
        }
      }
    }
    return found;
  }

  private int[] late(Follower follower, int time, LongColumn times, long @Nullable [] replaced) {
    DataType type = table.columns().get(time).type();
    long halfAge = halfAgeMicros(follower);
    int[] old =
        before(
            times, ago(Math.min(halfAge, RECENT_MICROS), type), IntStream.range(0, times.size()));
    if (old.length > 0 && replaced != null) {
      old = moved(old, time, times, replaced);
    }
    if (before(times, ago(halfAge, type), Arrays.stream(old)).length > 0) {
      // Otherwise a refresh could make their buckets final before this transaction commits.
      transaction.schemaLocks().shareFinalBuckets(follower.stale().id());
    }
    if (old.length == 0) {
      return old;
    }
    int[] late = before(times, time(follower.stale(), StaleTable.FINAL_BEFORE), Arrays.stream(old));
    long expired = late.length == 0 ? Long.MIN_VALUE : expired(follower, type);
    return Arrays.stream(late).filter(row -> times.get(row) >= expired).toArray();
  }

  /** A time in the state of a view; the earliest one in place of NULL. */
  private long time(TableDefinition stale, int ordinal) {
    return Objects.requireNonNullElse(
        Staleness.stateValue(transaction.scope().rows().reader(stale), ordinal), Long.MIN_VALUE);
  }

  private void requireMergeable(Follower follower, LongColumn times, int[] late, boolean moved) {
    if (moved) {
      throw refused(follower, times, late[0], "takes only inserted rows there");
    }
    if (follower.lateColumnIds().isEmpty()) {
      throw refused(
          follower,
          times,
          late[0],
          "cannot add a row to its results; load old rows before the view is created, or leave them out");
    }
    long from = time(follower.stale(), StaleTable.MERGES_FROM);
    int[] early =
        from == Long.MIN_VALUE
            ? new int[0]
            : before(times, from + follower.source().margin(), Arrays.stream(late));
    if (early.length > 0) {
      throw refused(
          follower,
          times,
          early[0],
          "was restored or got a column after that bucket became final; leave such rows out");
    }
  }

  private DatabaseException refused(Follower follower, LongColumn times, int row, String reason) {
    return new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "a row of %s with the time %s belongs to a final bucket of the continuous aggregate %s, which %s"
            .formatted(
                table.name(),
                KeyText.of(new ColumnVector[] {times}, row),
                follower.view(),
                reason));
  }

  /** At most half of the age at which buckets become final. */
  private static long halfAgeMicros(Follower follower) {
    return follower.finalAge() instanceof ContinuousAggregate.Age age
        ? (age.months() * TimeUnit.DAYS.toMicros(28) + age.micros()) / 2
        : RECENT_MICROS;
  }

  /** The buckets of earlier times have expired, so the view misses no such row. */
  private long expired(Follower follower, DataType type) {
    if (!(follower.expiry() instanceof TieringDefinition.Step rule)) {
      return Long.MIN_VALUE;
    }
    return follower.awaited().stream()
        .mapToLong(stale -> time(stale, StaleTable.FINAL_BEFORE))
        .reduce(
            TieringDefinition.timeAt(rule.before(now()), type, TieringDefinition.LAST_ZONE),
            Math::min);
  }

  private long ago(long micros, DataType type) {
    return TieringDefinition.timeAt(
        now().minus(micros, ChronoUnit.MICROS), type, TieringDefinition.LAST_ZONE);
  }

  private Instant now() {
    return Instant.EPOCH.plus(transaction.system().sequencer().clockMicros(), ChronoUnit.MICROS);
  }

  private static int[] before(LongColumn times, long limit, IntStream rows) {
    return rows.filter(row -> !times.isNull(row) && times.get(row) < limit).toArray();
  }

  /** Those of some new versions whose time has changed. */
  private int[] moved(int[] rows, int time, LongColumn times, long[] replaced) {
    ColumnVector earlier =
        transaction
            .reader(table)
            .fetch(replaced, times.size(), new int[] {time}, new ScanStatistics())
            .column(0);
    return Arrays.stream(rows).filter(row -> !SameValues.at(earlier, times, row)).toArray();
  }
}

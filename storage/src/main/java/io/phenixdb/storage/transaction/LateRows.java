package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.ContinuousAggregate;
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
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses rows that belong to a final bucket of a continuous aggregate. The view would never count
 * them, and retention may delete them next. Confined to the transaction's thread.
 */
record LateRows(EngineTransaction transaction, TableDefinition table) {
  /**
   * Younger rows are in no final bucket unless the view's age is shorter, so they cost no lookup.
   */
  private static final long RECENT_MICROS = TimeUnit.HOURS.toMicros(1);

  /**
   * Raises 55000 for a row that enters a final bucket.
   *
   * @param replaced the ids of the rows whose new versions these are; null for inserted rows
   */
  void refuse(List<Follower> followers, Batch rows, long @Nullable [] replaced) {
    for (Follower follower : followers) {
      int time =
          follower.hasFinalBuckets() ? table.ordinalOf(follower.source().timeColumnId()) : -1;
      if (time >= 0) {
        refuse(follower, time, (LongColumn) rows.column(time), replaced);
      }
    }
  }

  private void refuse(Follower follower, int time, LongColumn times, long @Nullable [] replaced) {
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
    if (old.length > 0
        && Staleness.finalBefore(transaction.scope().rows().reader(follower.stale()))
            instanceof Long finalBefore) {
      long expired = expired(follower, type);
      int[] late =
          before(times, finalBefore, Arrays.stream(old).filter(row -> times.get(row) >= expired));
      if (late.length > 0) {
        throw new DatabaseException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "a row of %s with the time %s belongs to a final bucket of the continuous aggregate %s, which would not count it; load old rows before the view is created, or leave them out"
                .formatted(
                    table.name(),
                    KeyText.of(new ColumnVector[] {times}, late[0]),
                    follower.view()));
      }
    }
  }

  /** At most half of the age at which buckets become final. */
  private static long halfAgeMicros(Follower follower) {
    return follower.finalAge() instanceof ContinuousAggregate.Age age
        ? (age.months() * TimeUnit.DAYS.toMicros(28) + age.micros()) / 2
        : RECENT_MICROS;
  }

  /** The buckets of earlier times have expired, so the view misses no such row. */
  private long expired(Follower follower, DataType type) {
    return follower.expiry() instanceof TieringDefinition.Step rule
        ? TieringDefinition.timeAt(rule.before(now()), type, TieringDefinition.LAST_ZONE)
        : Long.MIN_VALUE;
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

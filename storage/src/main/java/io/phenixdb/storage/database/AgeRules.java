package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.AggregateRetention;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.HistoryTable;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.TableUpkeep;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ColumnRange;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.Staleness;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitTimestamp;
import io.phenixdb.storage.log.effects.RowMove;
import io.phenixdb.storage.table.RowIdList;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.TransactionSystem;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;

/**
 * Applies the TIERING clauses of tables: deletes the rows that have expired and moves the others to
 * the tier of their age. Rows move outwards alone: what a user has moved further out stays there.
 */
final class AgeRules {
  /** A batch waits for this share of its step's age, and at most for {@link #LONGEST_WAIT}. */
  private static final double WAIT_SHARE = 0.1;

  private static final Duration LONGEST_WAIT = Duration.ofDays(1);

  /** How long a key keeps a repeated backfill from being counted twice. */
  private static final Duration RETRY_WINDOW = Duration.ofHours(1);

  /** When the rows that are due move. */
  enum Moves {
    AT_ONCE,
    /** Together, once one of them has waited: each move rewrites the segments that it cuts. */
    BATCHED
  }

  private final DatabaseState state;
  private final TransactionSystem transactions;
  private final ToLongFunction<RowMove> mover;
  private final TableUpkeep upkeep;
  private final Clock clock;
  private volatile RowRules rowRules = RowRules.NONE;

  AgeRules(
      DatabaseState state,
      TransactionSystem transactions,
      ToLongFunction<RowMove> mover,
      TableUpkeep upkeep,
      Clock clock) {
    this.state = state;
    this.transactions = transactions;
    this.mover = mover;
    this.upkeep = upkeep;
    this.clock = clock;
  }

  void setRowRules(RowRules rules) {
    rowRules = rules;
  }

  /** Applies the clauses of all tables; returns the number of rows moved or deleted. */
  long apply(Moves moves) {
    LongAdder changed = new LongAdder();
    for (TableDefinition table : state.published().catalog().storedTables()) {
      TieringDefinition tiering = table.tiering();
      if (tiering == null) {
        continue;
      }
      if (table.retention() != null) {
        upkeep.run(table, "retention", () -> retain(table, changed));
      }
      if (tiering.steps().getFirst().tier() != null) {
        changed.add(upkeep.run(table, "tiering", () -> move(table, moves)));
      }
    }
    return changed.sum();
  }

  /** Expired rows that are still referenced stay and are reported; the others are deleted. */
  private long retain(TableDefinition table, LongAdder deleted) {
    try {
      deleted.add(deleteExpired(table, false));
    } catch (DatabaseException e) {
      if (e.state() == SqlState.FOREIGN_KEY_VIOLATION) {
        deleted.add(deleteExpired(table, true));
      }
      throw e;
    }
    return deleted.sum();
  }

  private long deleteExpired(TableDefinition table, boolean onlyUnreferenced) {
    try (Transaction transaction = transactions.beginUnrecorded(false)) {
      if (!table.equals(transaction.catalog().table(table.id()))) {
        return 0; // Altered or dropped meanwhile.
      }
      transaction.setRowRules(rowRules);
      AggregateRetention.requireKept(table, transaction.catalog());
      TableDefinition owner = HistoryTable.ownerOf(table, transaction.catalog());
      long latest =
          Math.min(latestExpired(table, owner != null), latestNotNeeded(table, transaction));
      RowIdList expired = new RowIdList();
      long newest =
          scan(
              table,
              transaction,
              EnumSet.allOf(Tier.class),
              latest,
              unlessRecent(table, expired::add));
      long[] rowIds =
          onlyUnreferenced ? transaction.unreferenced(table, expired.toArray()) : expired.toArray();
      boolean recorded = owner != null && recordGap(owner, newest, latest, transaction);
      if (rowIds.length > 0) {
        int position = transaction.position();
        transaction.delete(table, rowIds, rowIds.length);
        transaction.completeStatement(position);
      }
      if (rowIds.length > 0 || recorded) {
        transaction.commit();
      }
      return rowIds.length;
    } catch (DatabaseException e) {
      if (e.state() == SqlState.SERIALIZATION_FAILURE
          || e.state() == SqlState.READ_ONLY_TRANSACTION) {
        // Somebody is changing these rows: their turn comes with the next run. Or another machine
        // leads, and deletes them.
        return 0;
      }
      throw e;
    }
  }

  /**
   * Passes on the ids of expired rows, except for those that may have just been merged into a final
   * bucket. A client may send such a row again, and only its key can tell that.
   */
  private LongConsumer unlessRecent(TableDefinition table, LongConsumer expired) {
    if (table.keyCount() == 0
        || !(state.table(table.id()) instanceof TableStore store)
        || state.published().catalog().followersOf(table.id()).stream()
            .allMatch(follower -> follower.lateColumnIds().isEmpty())) {
      return expired;
    }
    Instant since = clock.instant().minus(RETRY_WINDOW);
    long recent = ChronoUnit.MICROS.between(Instant.EPOCH, since);
    return rowId -> {
      if (CommitTimestamp.micros(store.begin(rowId)) < recent) {
        expired.accept(rowId);
      }
    };
  }

  /**
   * Notes from when on a history is complete without its expired versions.
   *
   * @param newest the latest end of the versions that are deleted now
   * @param latest the latest end that has expired
   * @return whether the table's definition has changed
   */
  private static boolean recordGap(
      TableDefinition table, long newest, long latest, Transaction transaction) {
    SystemVersioning versioning = Objects.requireNonNull(table.versioning());
    long since = versioning.unrecordedRetention() == null ? newest : latest;
    if (since <= versioning.recordedStart()) {
      return false;
    }
    transaction.change(new CatalogChange.AlterTable(table.withHistorySince(since)));
    return true;
  }

  private long move(TableDefinition table, Moves moves) {
    long moved = 0;
    // The outermost tier first: a row that belongs there is moved once.
    for (TieringDefinition.Step step : Objects.requireNonNull(table.tiering()).steps().reversed()) {
      Tier target = step.tier();
      if (target == null
          || target == Tier.HOT
          || (moves == Moves.BATCHED && due(table, step, target, waitOf(step)).size() == 0)) {
        continue;
      }
      RowIdSet due = due(table, step, target, Duration.ZERO);
      if (due.size() > 0) {
        moved +=
            mover.applyAsLong(
                new RowMove(
                    table.id(),
                    due,
                    TierPlace.of(target),
                    "their age, by the TIERING clause of the table"));
      }
    }
    return moved;
  }

  private static Duration waitOf(TieringDefinition.Step step) {
    Duration wait = Duration.of((long) (step.roughMicros() * WAIT_SHARE), ChronoUnit.MICROS);
    return wait.compareTo(LONGEST_WAIT) < 0 ? wait : LONGEST_WAIT;
  }

  /** The rows of nearer tiers that have had the age of a step for some time. */
  private RowIdSet due(
      TableDefinition table, TieringDefinition.Step step, Tier target, Duration since) {
    RowIdSet due = new RowIdSet();
    try (Transaction transaction = transactions.beginUnrecorded(true)) {
      if (table.equals(transaction.catalog().table(table.id()))) {
        Set<Tier> nearer = EnumSet.range(Tier.HOT, Tier.values()[target.ordinal() - 1]);
        ZoneId zone = Objects.requireNonNull(table.tiering()).zoneOfMoves();
        var _ =
            scan(
                table,
                transaction,
                nearer,
                threshold(table, step, clock.instant().minus(since), zone),
                due::add);
      }
    }
    return due;
  }

  /**
   * Finds the rows of some tiers whose time is at most {@code latest}; other blocks are not read.
   *
   * @return the latest of their times, or the least long if there is none
   */
  private static long scan(
      TableDefinition table,
      Transaction transaction,
      Set<Tier> tiers,
      long latest,
      LongConsumer found) {
    int column = Objects.requireNonNull(table.tiering()).column();
    ScanRequest request =
        new ScanRequest(
            new int[] {column, ScanRequest.ROW_ID},
            List.of(new ColumnRange(column, null, latest)),
            tiers);
    long newest = Long.MIN_VALUE;
    try (BatchCursor cursor = transaction.read(table).scan(request, new ScanStatistics())) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        LongColumn times = (LongColumn) batch.column(0);
        LongColumn rowIds = (LongColumn) batch.column(1);
        for (int row = 0; row < batch.size(); row++) {
          if (!times.isNull(row) && times.get(row) <= latest) {
            found.accept(rowIds.get(row));
            newest = Math.max(newest, times.get(row));
          }
        }
      }
    }
    return newest;
  }

  /** Continuous aggregates need the rows of the buckets that are not final yet. */
  private long latestNotNeeded(TableDefinition table, Transaction transaction) {
    long latest = Long.MAX_VALUE;
    for (TableDefinition view : AggregateRetention.awaitedBy(table, state.published().catalog())) {
      // One that is newer than the transaction keeps it from committing.
      TableDefinition stale =
          transaction.catalog().table(Objects.requireNonNull(view.continuous()).staleTableId());
      Long before = stale == null ? null : Staleness.finalBefore(transaction.read(stale));
      latest = Math.min(latest, before == null ? Long.MIN_VALUE : before - 1);
    }
    return latest;
  }

  /**
   * The largest value of the age column that has expired in every time zone. A date expires when
   * its whole day has. The times of a history are in UTC.
   */
  private long latestExpired(TableDefinition table, boolean isHistory) {
    long reached =
        threshold(
            table,
            Objects.requireNonNull(table.retention()),
            clock.instant(),
            isHistory ? ZoneOffset.UTC : TieringDefinition.LAST_ZONE);
    return ageColumn(table).type().kind() == TypeKind.DATE ? reached - 1 : reached;
  }

  /** The largest value of the age column that has a step's age at a moment, in a time zone. */
  private static long threshold(
      TableDefinition table, TieringDefinition.Step step, Instant now, ZoneId zone) {
    return TieringDefinition.timeAt(step.before(now), ageColumn(table).type(), zone);
  }

  private static ColumnDefinition ageColumn(TableDefinition table) {
    ColumnDefinition column = table.columns().get(Objects.requireNonNull(table.tiering()).column());
    if (!TieringDefinition.givesAge(column.type())) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "the TIERING column %s is %s; change its type to DATE or TIMESTAMP, or SET TIERING NONE"
              .formatted(column.name(), column.type()));
    }
    return column;
  }
}

package io.phenixdb.storage.database;

import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.BatchCursor;
import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.batch.LongColumn;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.effects.RowMove;
import io.phenixdb.storage.engine.ColumnRange;
import io.phenixdb.storage.engine.RowIdSet;
import io.phenixdb.storage.engine.ScanRequest;
import io.phenixdb.storage.engine.ScanStatistics;
import io.phenixdb.storage.engine.Staleness;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.segment.Segment;
import io.phenixdb.storage.state.DatabaseState;
import io.phenixdb.storage.table.RowIdList;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.transaction.TransactionSystem;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.TypeKind;
import java.time.Clock;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;

/**
 * Moves rows between tiers by rewriting the segments that hold them, by hand or as the TIERING
 * clauses say. Policies move rows outwards alone: what a user has moved further out stays there.
 */
final class TierMover {
  private static final long MICROS_PER_DAY = 86_400_000_000L;

  private final DatabaseState state;
  private final TransactionSystem transactions;
  private final Checkpointer checkpointer;
  private final int segmentRows;
  private final Clock clock;
  private final MoveLog moves;

  TierMover(
      DatabaseState state,
      TransactionSystem transactions,
      Checkpointer checkpointer,
      int segmentRows,
      Clock clock,
      MoveLog moves) {
    this.state = state;
    this.transactions = transactions;
    this.checkpointer = checkpointer;
    this.segmentRows = segmentRows;
    this.clock = clock;
    this.moves = moves;
  }

  /** Moves rows; see {@link io.phenixdb.storage.engine.StorageEngine#moveTo}. */
  long move(RowMove move, LongConsumer progress) {
    synchronized (checkpointer) {
      TableStore store = state.table(move.tableId());
      if (store != null && touchesDelta(store, move.rowIds(), move.target().tier())) {
        checkpointer.freezeTable(store);
      }
      return moveFrozen(move, progress);
    }
  }

  /** Moves those of the rows that are in segments. */
  long moveFrozen(RowMove move, LongConsumer progress) {
    long tableId = move.tableId();
    RowIdSet rowIds = move.rowIds();
    TierPlace target = move.target();
    synchronized (checkpointer) {
      MoveSums sums = new MoveSums(target);
      TableStore store = state.table(tableId);
      TableDefinition table = state.published().catalog().table(tableId);
      if (store == null || table == null) {
        throw new DatabaseException(
            SqlState.UNDEFINED_TABLE, "the table with id " + tableId + " does not exist");
      }

      List<Segment> whole = wholeInFile(store, rowIds, target.tier());
      long moved = 0;
      for (Segment segment : whole) {
        moved += segment.rows() - segment.ends().count();
        sums.add(segment, segment.rows() - segment.ends().count());
      }
      if (!whole.isEmpty()) {
        checkpointer.retier(whole, target.tier());
        progress.accept(moved);
      }
      List<Segment> batch = new ArrayList<>();
      long batchRows = 0;
      for (Segment segment : store.segments()) {
        if (!segment.place().equals(target) && holdsAny(store, segment, rowIds)) {
          batch.add(segment);
          batchRows += segment.rows();
        }
        if (batchRows >= segmentRows) {
          moved += moveBatch(store, table, batch, rowIds, sums);
          progress.accept(moved);
          batch.clear();
          batchRows = 0;
        }
      }
      if (!batch.isEmpty()) {
        moved += moveBatch(store, table, batch, rowIds, sums);
        progress.accept(moved);
      }
      sums.tell(moves, clock.millis(), tableId, move.reason());
      return moved;
    }
  }

  private static boolean touchesDelta(TableStore store, RowIdSet rowIds, Tier target) {
    if (target == Tier.HOT) {
      return false;
    }
    for (long rowId : store.deltaRowIds(0, Long.MAX_VALUE, 0, Integer.MAX_VALUE)) {
      if (rowIds.accepts(rowId)) {
        return true;
      }
    }
    return false;
  }

  /** The segments that move whole, and whose file stays as it is. */
  private static List<Segment> wholeInFile(TableStore store, RowIdSet rowIds, Tier target) {
    return target == Tier.COLD
        ? List.of()
        : store.segments().stream()
            .filter(segment -> segment.tier() != Tier.COLD && segment.tier() != target)
            .filter(segment -> holdsOnly(store, segment, rowIds))
            .toList();
  }

  private static boolean holdsOnly(TableStore store, Segment segment, RowIdSet rowIds) {
    long[] standing = store.segmentRowIds(segment, Long.MAX_VALUE - 1);
    return standing.length > 0 && Arrays.stream(standing).allMatch(rowIds::accepts);
  }

  private static boolean holdsAny(TableStore store, Segment segment, RowIdSet rowIds) {
    for (long rowId : store.segmentRowIds(segment, 0)) {
      if (rowIds.accepts(rowId)) {
        return true;
      }
    }
    return false;
  }

  private long moveBatch(
      TableStore store,
      TableDefinition table,
      List<Segment> segments,
      RowIdSet rowIds,
      MoveSums sums) {
    long[] moved = new long[1];
    checkpointer.rewrite(
        store,
        table,
        List.copyOf(segments),
        (segment, all, rows) -> {
          RowIdList going = new RowIdList();
          RowIdList staying = new RowIdList();
          for (long rowId : all) {
            (rowIds.accepts(rowId) ? going : staying).add(rowId);
          }
          moved[0] += going.size();
          sums.add(segment, going.size());
          add(rows, Placement.of(segment).in(sums.target()), going);
          add(rows, Placement.of(segment), staying);
        });
    return moved[0];
  }

  private static void add(Map<Placement, List<long[]>> rows, Placement place, RowIdList ids) {
    if (ids.size() > 0) {
      rows.computeIfAbsent(place, key -> new ArrayList<>()).add(ids.toArray());
    }
  }

  /** Applies the TIERING clauses of all tables; returns rows moved or deleted. */
  long applyPolicies(ToLongFunction<RowMove> mover) {
    long changed = 0;
    for (TableDefinition table : state.published().catalog().storedTables()) {
      TieringDefinition tiering = table.tiering();
      if (tiering != null) {
        changed += applyPolicy(table, tiering, mover);
      }
    }
    return changed;
  }

  private long applyPolicy(
      TableDefinition table, TieringDefinition tiering, ToLongFunction<RowMove> mover) {
    Map<Tier, RowIdSet> moves = new EnumMap<>(Tier.class);
    long changed = deleteAndCollect(table, tiering, moves);
    for (Map.Entry<Tier, RowIdSet> entry : moves.entrySet()) {
      changed +=
          mover.applyAsLong(
              new RowMove(
                  table.id(),
                  entry.getValue(),
                  TierPlace.of(entry.getKey()),
                  "their age, by the TIERING clause of the table"));
    }
    return changed;
  }

  private long deleteAndCollect(
      TableDefinition table, TieringDefinition tiering, Map<Tier, RowIdSet> moves) {
    List<TieringDefinition.Step> steps = tiering.steps();
    long[] thresholds = new long[steps.size()];
    for (int i = 0; i < thresholds.length; i++) {
      thresholds[i] = threshold(table.columns().get(tiering.column()).type(), steps.get(i));
    }
    RowIdList doomed = new RowIdList();
    try (Transaction transaction = transactions.beginUnrecorded(false)) {
      if (steps.getLast().tier() == null) {
        int last = thresholds.length - 1;
        thresholds[last] = Math.min(thresholds[last], latestNotNeeded(table, transaction));
      }
      for (Tier tier : Tier.values()) {
        ScanRequest request =
            new ScanRequest(
                new int[] {tiering.column(), ScanRequest.ROW_ID, ScanRequest.TIER},
                List.of(new ColumnRange(tiering.column(), null, leaving(tier, steps, thresholds))),
                Set.of(tier));
        try (BatchCursor cursor = transaction.read(table).scan(request, new ScanStatistics())) {
          for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
            collect(batch, steps, thresholds, moves, doomed);
          }
        }
      }
      if (doomed.size() == 0) {
        return 0;
      }
      int position = transaction.position();
      transaction.delete(table, doomed.toArray(), doomed.size());
      transaction.completeStatement(position);
      transaction.commit();
      return doomed.size();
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

  /** Continuous aggregates whose buckets become final need the rows of those that are not yet. */
  private long latestNotNeeded(TableDefinition table, Transaction transaction) {
    long latest = Long.MAX_VALUE;
    for (StaleTable.Follower follower : state.published().catalog().followersOf(table.id())) {
      if (follower.becomesFinal()
          && follower.source().timeColumnId() != ContinuousAggregate.Source.NO_TIME) {
        // One that is newer than the transaction keeps it from committing.
        TableDefinition stale = transaction.catalog().table(follower.stale().id());
        Long before =
            stale == null
                ? null
                : Staleness.of(transaction.read(stale)).state()[StaleTable.FINAL_BEFORE];
        latest = Math.min(latest, before == null ? Long.MIN_VALUE : before - 1);
      }
    }
    return latest;
  }

  /** The latest time of the rows that have to leave a tier: the blocks of others are not read. */
  private static long leaving(Tier tier, List<TieringDefinition.Step> steps, long[] thresholds) {
    long latest = Long.MIN_VALUE;
    for (int i = 0; i < thresholds.length; i++) {
      Tier target = steps.get(i).tier();
      if (target == null || target.compareTo(tier) > 0) {
        latest = Math.max(latest, thresholds[i]);
      }
    }
    return latest;
  }

  private static void collect(
      Batch batch,
      List<TieringDefinition.Step> steps,
      long[] thresholds,
      Map<Tier, RowIdSet> moves,
      RowIdList doomed) {
    LongColumn ages = (LongColumn) batch.column(0);
    LongColumn rowIds = (LongColumn) batch.column(1);
    ColumnVector tiers = batch.column(2);
    for (int row = 0; row < batch.size(); row++) {
      if (ages.isNull(row)) {
        continue;
      }
      int step = -1;
      for (int i = 0; i < thresholds.length; i++) {
        step = ages.get(row) <= thresholds[i] ? i : step;
      }
      if (step < 0) {
        continue;
      }
      Tier target = steps.get(step).tier();
      String current = ((io.phenixdb.storage.batch.BytesColumn) tiers).string(row);
      if (target == null) {
        doomed.add(rowIds.get(row));
      } else if (isNearer(current, target)) {
        moves.computeIfAbsent(target, key -> new RowIdSet()).add(rowIds.get(row));
      }
    }
  }

  /** Whether a tier comes before another one; those of one's own come behind COLD. */
  private static boolean isNearer(String name, Tier target) {
    for (Tier tier : Tier.values()) {
      if (tier.name().equals(name)) {
        return tier.compareTo(target) < 0;
      }
    }
    return false;
  }

  /** The largest value of the age column that a step's age has reached by now. */
  private long threshold(DataType type, TieringDefinition.Step step) {
    LocalDateTime now = LocalDateTime.ofInstant(clock.instant(), ZoneOffset.UTC);
    LocalDateTime then =
        now.minusMonths(step.afterMonths()).minus(step.afterMicros(), ChronoUnit.MICROS);
    long micros =
        ChronoUnit.MICROS.between(LocalDateTime.ofEpochSecond(0, 0, ZoneOffset.UTC), then);
    return type.kind() == TypeKind.DATE ? Math.floorDiv(micros, MICROS_PER_DAY) : micros;
  }
}

package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.RowMove;
import io.phenixdb.storage.table.RowIdList;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.state.DatabaseState;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/** Moves rows between tiers by rewriting the segments that hold them. */
final class TierMover {

  private final DatabaseState state;

  private final Checkpointer checkpointer;
  private final int segmentRows;
  private final Clock clock;
  private final MoveLog moves;

  TierMover(
      DatabaseState state, Checkpointer checkpointer, int segmentRows, Clock clock, MoveLog moves) {

    this.state = state;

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
        if (!segment.place().equals(target) && holdsAny(segment, rowIds)) {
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
            .filter(segment -> holdsAny(segment, rowIds) && holdsOnly(store, segment, rowIds))
            .toList();
  }

  private static boolean holdsOnly(TableStore store, Segment segment, RowIdSet rowIds) {
    long[] standing = store.standingRowIds(segment);
    return standing.length > 0 && Arrays.stream(standing).allMatch(rowIds::accepts);
  }

  private static boolean holdsAny(Segment segment, RowIdSet rowIds) {
    return IntStream.range(0, segment.blockCount())
        .filter(block -> rowIds.mayIntersect(segment.firstRowId(block), segment.lastRowId(block)))
        .anyMatch(block ->
            Arrays.stream(segment.rowIds(block), 0, segment.blockRows(block))
                .anyMatch(rowIds::accepts));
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
}

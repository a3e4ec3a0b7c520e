package io.phenixdb.storage.database;

import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.table.LiveSnapshots;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.CommitSequencer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The garbage collection of row versions. It finds those that no snapshot sees and removes them
 * from the derived indexes; only then may a checkpoint or a compaction leave them out. Used under
 * the checkpointer's lock.
 *
 * <p>Most versions end before the oldest snapshot. Behind an idle old snapshot, it also finds those
 * that began and ended between two snapshots.
 */
final class VersionPurge {
  /** Commits wait while this many rows are removed from the indexes. */
  private static final int ROWS_A_STEP = 4_096;

  /**
   * A serializable transaction keeps this many versions of a table that it cannot see. Beyond that,
   * its commit takes the whole table for changed.
   */
  private static final int MAX_INSPECTED = 10_000;

  private final DatabaseState state;
  private final CommitSequencer sequencer;
  private long lastOldest;

  /** By table: the versions that ended by this timestamp have been compared with the snapshots. */
  private final Map<Long, Long> examinedUntil = new HashMap<>();

  VersionPurge(DatabaseState state, CommitSequencer sequencer) {
    this.state = state;
    this.sequencer = sequencer;
  }

  /**
   * Purges, and returns the oldest snapshot.
   *
   * @param thorough whether it examines again the versions that it has kept for some snapshot
   */
  long run(boolean thorough) {
    long oldest =
        sequencer.betweenApplies(() -> state.snapshots().oldest(state.published().timestamp()));
    purgeUntil(oldest);
    if (thorough || oldest == lastOldest) {
      if (thorough) {
        examinedUntil.clear();
      }
      purgeBetween(oldest);
    }
    lastOldest = oldest;
    return oldest;
  }

  private void purgeUntil(long oldest) {
    while (true) {
      long step =
          state.tables().stream()
              .mapToLong(store -> store.purgeLimit(ROWS_A_STEP))
              .reduce(oldest, Math::min);
      var _ = sequencer.betweenApplies(() -> state.purge(step));
      if (step == oldest) {
        return;
      }
    }
  }

  private void purgeBetween(long oldest) {
    LiveSnapshots all = state.snapshots().live(state.published().timestamp());
    examinedUntil.values().removeIf(until -> until <= oldest);
    if (all.allFrom() <= oldest) {
      return;
    }
    for (TableStore store : state.tables()) {
      LiveSnapshots live = all.and(LiveSnapshots.from(inspectedFrom(store, all)));
      long after = examinedUntil.getOrDefault(store.tableId(), oldest);
      if (live.allFrom() > after) {
        store.purgeBetween(live, after, rows -> unindex(store, rows));
        examinedUntil.put(store.tableId(), live.allFrom());
      }
    }
  }

  /** The oldest snapshot for which all later versions of a table are kept. */
  private long inspectedFrom(TableStore store, LiveSnapshots live) {
    return live.serializable().stream()
        .filter(snapshot ->
            sequencer.betweenApplies(() -> store.knowsChangesSince(snapshot, MAX_INSPECTED)))
        .findFirst()
        .orElse(live.allFrom());
  }

  private void unindex(TableStore store, EndedRows rows) {
    if (!state.followers().follow(store.tableId())) {
      return;
    }
    for (long[] rowIds : rows) {
      for (int from = 0; from < rowIds.length; from += ROWS_A_STEP) {
        EndedRows some =
            EndedRows.of(
                Arrays.copyOfRange(rowIds, from, Math.min(rowIds.length, from + ROWS_A_STEP)));
        sequencer.runBetweenApplies(
            () -> state.followers().rowsPurged(store.tableId(), List.of(some)));
      }
    }
  }
}

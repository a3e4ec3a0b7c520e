package io.phenixdb.storage.database;

import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.table.LiveSnapshots;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.CommitSequencer;
import java.util.Arrays;
import java.util.List;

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

  private final DatabaseState state;
  private final CommitSequencer sequencer;
  private long lastOldest;

  /** The versions that ended by this timestamp have been compared with the snapshots. */
  private long examinedUntil;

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
      purgeBetween(oldest, thorough ? oldest : examinedUntil);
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

  private void purgeBetween(long oldest, long after) {
    LiveSnapshots live = state.snapshots().liveOrInspected(state.published().timestamp());
    if (live.allFrom() > Math.max(oldest, after)) {
      for (TableStore store : state.tables()) {
        store.purgeBetween(live, after, rows -> unindex(store, rows));
      }
      examinedUntil = live.allFrom();
    }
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

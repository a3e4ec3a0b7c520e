package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;

/**
 * The recurring work that keeps a database's memory and files in order: checkpoints, compaction,
 * and key files. Each method is called by one background task.
 */
final class Maintenance {
  private final StorageDatabase.Parts parts;
  private final DatabaseState state;
  private final Checkpointer checkpointer;
  private final SegmentCompaction compaction;
  private long checkpointLogBytes;

  Maintenance(StorageDatabase.Parts parts, SegmentCompaction compaction) {
    this.parts = parts;
    this.state = parts.state();
    this.checkpointer = parts.checkpointer();
    this.compaction = compaction;
    // What the log held at opening counts too: a checkpoint that never came is due all the more.
    this.checkpointLogBytes = -parts.replayedBytes();
  }

  /** Removes dead rows, runs a checkpoint when one is due, and compacts segments. */
  void maintainRows() {
    checkpointer.purge();
    StorageOptions options = parts.options();
    boolean inMemory = options.directory() == null;
    long logBytes = parts.log().counters().bytesWritten();
    boolean due =
        logBytes - checkpointLogBytes > parts.settings().current().checkpointLogBytes()
            || (!inMemory && !options.readOnly() && state.hotBudget().isFilling());
    for (TableStore store : state.tables()) {
      // Replaced versions do not fill a segment, so they have a limit of their own.
      TableStore.DeltaSize delta = store.deltaSize();
      due |= Math.max(delta.rows() - delta.endedRows(), delta.endedRows()) >= options.segmentRows();
      // Patches have no zone maps.
      due |= store.columns().patchedRows() >= options.segmentRows();
    }
    if ((due && (checkpointer.isBehind() || inMemory)) || checkpointer.isDue()) {
      checkpointLogBytes = logBytes;
      checkpointer.checkpoint();
    }
    checkpointer.saveIndexes();
    compaction.runWithin();
    checkpointer.releaseUnused();
  }

  /** Saves the sorted keys, so that an opening after a crash need not sort them again. */
  void saveKeys() {
    KeyFiles keyFiles = parts.keyFiles();
    if (keyFiles != null && !parts.options().readOnly()) {
      if (state.tables().stream().anyMatch(store -> store.keys().areAheadOfSegments())) {
        checkpointer.checkpoint();
      }
      keyFiles.saveSettled(state.tables(), parts.log()::sync);
    }
  }
}

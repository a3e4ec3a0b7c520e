package io.phenixdb.storage.transaction;

import io.phenixdb.storage.table.state.TimestampSource;

/**
 * Leaves timestamps unused before a commit. Logical replication gives them to the messages of the
 * commit as their positions, by which clients order changes and resume. Stateless.
 */
final class StreamPositions {
  /** For the messages that begin and end a transaction. */
  private static final int FRAME_POSITIONS = 2;

  private StreamPositions() {}

  /**
   * Skips one timestamp for each message that a write set can cause. The caller holds the
   * sequencer's lock.
   */
  static void leaveRoom(WriteSet writes, TimestampSource timestamps) {
    long positions = FRAME_POSITIONS + writes.catalogChanges().size();
    for (TableWriteSet table : writes.tables()) {
      positions += table.standingCount() + table.endedCount();
    }
    timestamps.startAbove(timestamps.last() + positions);
  }
}

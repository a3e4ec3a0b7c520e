package io.phenixdb.cluster;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides when a Raft snapshot is due, and how much of the log stays for nodes that are away. Both
 * are limited by entries and by bytes. Confined to the thread that applies the log.
 */
final class RetainedEntries {
  private static final long MIN_KEPT_BYTES = 128L << 20;
  private static final long BYTES_PER_KEPT_ENTRY = 32L << 10;

  /** So many snapshots are taken while the kept bytes are written. */
  private static final int STEPS = 4;

  private final int keptEntries;
  private final long stepBytes;

  /** The entries at which the latest steps ended, the oldest first. */
  private final Deque<Long> stepEnds = new ArrayDeque<>();

  private long beyondKeptBytes = -1;
  private long discarded = -1;
  private long bytesOfStep;
  private long snapshotIndex;

  RetainedEntries(int keptEntries) {
    this.keptEntries = keptEntries;
    this.stepBytes = Math.max(MIN_KEPT_BYTES, keptEntries * BYTES_PER_KEPT_ENTRY) / STEPS;
  }

  /** Counts an entry, and returns whether a snapshot is due. */
  boolean applied(long index, int bytes) {
    bytesOfStep += bytes;
    if (bytesOfStep >= stepBytes) {
      bytesOfStep = 0;
      stepEnds.add(index);
      beyondKeptBytes = stepEnds.size() > STEPS ? stepEnds.remove() : beyondKeptBytes;
    } else if (index - snapshotIndex < keptEntries) {
      return false;
    }
    snapshotIndex = index;
    return true;
  }

  /** Keeps no entry up to an index, whatever the limits allow. */
  void discardUpTo(long index) {
    discarded = index;
  }

  /** The last entry that need not be kept; negative if there is none. */
  long lastDispensable(long lastIndex) {
    return Math.max(Math.max(beyondKeptBytes, discarded), lastIndex - keptEntries);
  }
}

package io.phenixdb.storage.table.state;

import io.phenixdb.storage.log.effects.CommitTimestamp;
import java.util.Arrays;

/**
 * The recent commits of transactions whose ids were requested, so that their outcomes can be looked
 * up. Such an id is odd, so every node recognizes it in the log, also after a restart. Thread-safe.
 */
public final class NamedCommits {
  /** What the id of a transaction gets added when it is asked for. */
  public static final long NAMED = 1;

  private static final int MOST = 1 << 16;

  /** Between the clocks that made an id and a commit timestamp. */
  private static final long TOLERANCE_MILLIS = 1_000;

  private long[] ids = new long[64];
  private long[] timestamps = new long[64];
  private int count;
  private int next;

  /** Commits up to this one may have been forgotten. */
  private long since;

  /**
   * What the timestamp of a transaction's commit must be above. Ids stay ahead of a clock that was
   * set back; a commit that was dated before its id would be denied once it is forgotten.
   */
  public static long earliestCommit(long id) {
    return (id & NAMED) == 0 ? 0 : id - (TOLERANCE_MILLIS << CommitTimestamp.COUNTER_BITS);
  }

  /** Nothing is known of the commits up to a timestamp. */
  synchronized void startAfter(long timestamp) {
    since = timestamp;
  }

  /** A transaction has been committed. */
  public void add(long id, long timestamp) {
    if ((id & NAMED) != 0) {
      remember(id, timestamp);
    }
  }

  private synchronized void remember(long id, long timestamp) {
    if (count == ids.length && count < MOST) {
      ids = Arrays.copyOf(ids, 2 * count);
      timestamps = Arrays.copyOf(timestamps, 2 * count);
      next = count;
    }
    if (count == MOST) {
      since = timestamps[next];
    } else {
      count++;
    }
    ids[next] = id;
    timestamps[next] = timestamp;
    next = (next + 1) % ids.length;
  }

  /** Whether a transaction is among them. */
  public synchronized boolean contains(long id) {
    for (int i = 0; i < count; i++) {
      if (ids[i] == id) {
        return true;
      }
    }
    return false;
  }

  /** Whether a transaction would be among them, had it been committed. */
  public synchronized boolean covers(long id) {
    return (id & NAMED) != 0
        && CommitTimestamp.millis(id) > CommitTimestamp.millis(since) + TOLERANCE_MILLIS;
  }
}

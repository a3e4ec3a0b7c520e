package io.phenixdb.storage.table;

import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.log.effects.EndedRows;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * The row versions that commits have ended and some snapshot may still see. Thread-safe.
 *
 * <p>The rows of small commits are packed into arrays. With objects for each commit, the garbage
 * collector would copy them and a purge would visit them one by one while commits wait.
 */
final class RecentTombstones {
  private static final int MAX_PACKED_COMMIT_ROWS = 16;
  private static final int MAX_PACK_ROWS = 4096;

  /** In commit order. */
  private final ArrayDeque<Entry> entries = new ArrayDeque<>();

  private sealed interface Entry {
    /** When its last row ended, which may have been taken out since. */
    long lastTimestamp();

    long count();
  }

  private static final class LargeCommit implements Entry {
    final long timestamp;
    EndedRows rows;

    LargeCommit(long timestamp, EndedRows rows) {
      this.timestamp = timestamp;
      this.rows = rows;
    }

    @Override
    public long lastTimestamp() {
      return timestamp;
    }

    @Override
    public long count() {
      return rows.count();
    }
  }

  /** Chooses among row versions. */
  @FunctionalInterface
  interface Choice {
    boolean takes(long rowId, long end);
  }

  /** The rows of consecutive small commits, at the positions {@code from} to {@code to}. */
  private static final class Pack implements Entry {
    long[] timestamps = new long[4];
    long[] rowIds = new long[4];
    int from;
    int to;
    private long lastTimestamp;

    @Override
    public long lastTimestamp() {
      return lastTimestamp;
    }

    @Override
    public long count() {
      return to - from;
    }

    void add(long timestamp, long rowId) {
      if (to == rowIds.length) {
        timestamps = Arrays.copyOf(timestamps, 2 * to);
        rowIds = Arrays.copyOf(rowIds, 2 * to);
      }
      lastTimestamp = timestamp;
      timestamps[to] = timestamp;
      rowIds[to++] = rowId;
    }

    /** The position of the first row that ended after a timestamp, or {@code to}. */
    int firstAfter(long timestamp) {
      int first = to;
      while (first > from && timestamps[first - 1] > timestamp) {
        first--;
      }
      return first;
    }

    EndedRows take(Choice choice) {
      long[] taken = new long[to - from];
      int count = 0;
      int kept = 0;
      for (int i = from; i < to; i++) {
        if (choice.takes(rowIds[i], timestamps[i])) {
          taken[count++] = rowIds[i];
        } else {
          timestamps[kept] = timestamps[i];
          rowIds[kept++] = rowIds[i];
        }
      }
      from = 0;
      to = kept;
      timestamps = Arrays.copyOf(timestamps, kept + 1);
      rowIds = Arrays.copyOf(rowIds, kept + 1);
      return EndedRows.ofUnsorted(Arrays.copyOf(taken, count));
    }

    void copy(int first, int end, List<EndedRows> target) {
      if (first < end) {
        target.add(EndedRows.ofUnsorted(Arrays.copyOfRange(rowIds, first, end)));
      }
    }
  }

  /** A commit, later than those before it, has ended rows. */
  synchronized void add(long timestamp, EndedRows rows) {
    if (rows.count() > MAX_PACKED_COMMIT_ROWS) {
      entries.add(new LargeCommit(timestamp, rows));
      return;
    }
    for (long[] rowIds : rows) {
      for (long rowId : rowIds) {
        packWithRoom().add(timestamp, rowId);
      }
    }
  }

  private Pack packWithRoom() {
    if (entries.peekLast() instanceof Pack last && last.to < MAX_PACK_ROWS) {
      return last;
    }
    Pack pack = new Pack();
    entries.add(pack);
    return pack;
  }

  /**
   * The timestamp by which about this many of the rows have ended; the largest if there are fewer.
   */
  synchronized long timestampOf(int rows) {
    long count = 0;
    for (Entry entry : entries) {
      count += entry.count();
      if (count >= rows) {
        return entry.lastTimestamp();
      }
    }
    return Long.MAX_VALUE;
  }

  /** Takes out what ended by a timestamp. */
  synchronized List<EndedRows> takeUntil(long timestamp) {
    List<EndedRows> taken = new ArrayList<>();
    while (!entries.isEmpty()) {
      switch (entries.element()) {
        case LargeCommit commit -> {
          if (commit.timestamp > timestamp) {
            return taken;
          }
          taken.add(commit.rows);
        }
        case Pack pack -> {
          int kept = pack.firstAfter(timestamp);
          pack.copy(pack.from, kept, taken);
          pack.from = kept;
          if (kept < pack.to) {
            return taken;
          }
        }
      }
      entries.remove();
    }
    return taken;
  }

  /**
   * Takes out chosen rows, while commits continue. Only one thread at a time may take rows out.
   *
   * @param after rows that ended by this timestamp need not be offered
   * @param taken gets them in pieces, in the order of their commits
   */
  void take(long after, Choice choice, Consumer<EndedRows> taken) {
    for (Entry entry : entriesAfter(after)) {
      switch (entry) {
        case LargeCommit commit -> take(commit, choice, taken);
        case Pack pack -> taken.accept(take(pack, choice));
      }
    }
    synchronized (this) {
      entries.removeIf(entry -> entry.count() == 0);
    }
  }

  private synchronized List<Entry> entriesAfter(long timestamp) {
    return entries.reversed().stream()
        .takeWhile(entry -> entry.lastTimestamp() > timestamp)
        .toList()
        .reversed();
  }

  private synchronized EndedRows take(Pack pack, Choice choice) {
    return pack.take(choice);
  }

  private void take(LargeCommit commit, Choice choice, Consumer<EndedRows> taken) {
    RowIdSet chosen = new RowIdSet();
    RowIdSet kept = new RowIdSet();
    for (long[] rowIds : commit.rows) {
      for (long rowId : rowIds) {
        (choice.takes(rowId, commit.timestamp) ? chosen : kept).add(rowId);
      }
    }
    if (chosen.size() > 0) {
      synchronized (this) {
        commit.rows = EndedRows.of(kept);
      }
      taken.accept(EndedRows.of(chosen));
    }
  }

  /** What ended after a timestamp, unless it has been taken out. */
  synchronized List<EndedRows> since(long timestamp) {
    List<EndedRows> recent = new ArrayList<>();
    for (Iterator<Entry> newest = entries.descendingIterator(); newest.hasNext(); ) {
      switch (newest.next()) {
        case LargeCommit commit -> {
          if (commit.timestamp <= timestamp) {
            return recent;
          }
          recent.add(commit.rows);
        }
        case Pack pack -> {
          int first = pack.firstAfter(timestamp);
          pack.copy(first, pack.to, recent);
          if (first > pack.from) {
            return recent;
          }
        }
      }
    }
    return recent;
  }
}

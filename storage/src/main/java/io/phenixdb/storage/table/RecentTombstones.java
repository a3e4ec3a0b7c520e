package io.phenixdb.storage.table;

import io.phenixdb.storage.log.effects.EndedRows;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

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

  private sealed interface Entry {}

  private record LargeCommit(long timestamp, EndedRows rows) implements Entry {}

  /** The rows of consecutive small commits, at the positions {@code from} to {@code to}. */
  private static final class Pack implements Entry {
    long[] timestamps = new long[4];
    long[] rowIds = new long[4];
    int from;
    int to;

    void add(long timestamp, long rowId) {
      if (to == rowIds.length) {
        timestamps = Arrays.copyOf(timestamps, 2 * to);
        rowIds = Arrays.copyOf(rowIds, 2 * to);
      }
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
      long last;
      switch (entry) {
        case LargeCommit commit -> {
          count += commit.rows().count();
          last = commit.timestamp();
        }
        case Pack pack -> {
          count += pack.to - pack.from;
          last = pack.timestamps[pack.to - 1];
        }
      }
      if (count >= rows) {
        return last;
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
          if (commit.timestamp() > timestamp) {
            return taken;
          }
          taken.add(commit.rows());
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

  /** What ended after a timestamp, unless it has been taken out. */
  synchronized List<EndedRows> since(long timestamp) {
    List<EndedRows> recent = new ArrayList<>();
    for (Iterator<Entry> newest = entries.descendingIterator(); newest.hasNext(); ) {
      switch (newest.next()) {
        case LargeCommit commit -> {
          if (commit.timestamp() <= timestamp) {
            return recent;
          }
          recent.add(commit.rows());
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

package io.phenixdb.storage.table;

import io.phenixdb.storage.effects.EndedRows;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The row versions that commits have ended and some snapshot may still see. Thread-safe. */
final class RecentTombstones {
  private final ArrayDeque<Ended> commits = new ArrayDeque<>();

  private record Ended(long timestamp, EndedRows rows) {}

  /** A commit, later than those before it, has ended rows. */
  synchronized void add(long timestamp, EndedRows rows) {
    commits.add(new Ended(timestamp, rows));
  }

  /** Takes out what ended by a timestamp. */
  synchronized List<EndedRows> takeUntil(long timestamp) {
    List<EndedRows> taken = new ArrayList<>();
    for (Ended next = commits.peek();
        next != null && next.timestamp() <= timestamp;
        next = commits.peek()) {
      taken.add(next.rows());
      commits.remove();
    }
    return taken;
  }

  /** What ended after the timestamp of a live snapshot. */
  synchronized List<EndedRows> since(long timestamp) {
    List<EndedRows> recent = new ArrayList<>();
    for (Iterator<Ended> newest = commits.descendingIterator(); newest.hasNext(); ) {
      Ended next = newest.next();
      if (next.timestamp() <= timestamp) {
        break;
      }
      recent.add(next.rows());
    }
    return recent;
  }
}

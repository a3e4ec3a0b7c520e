package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.index.key.KeyCursor;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.RowBlock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The ranges of one index that a serializable transaction has read. Confined like its owner. */
final class IndexReads {
  /** With more cursors than this, the oldest counts as read to its end and is released. */
  private static final int MAX_CURSORS = 256;

  /** With more ranges than this, the whole index counts as read. */
  private static final int MAX_RANGES = 1 << 16;

  private final IndexColumns columns;
  private final Deque<KeyCursor> cursors = new ArrayDeque<>();
  private List<KeyRange> ranges = new ArrayList<>();

  /** The union of the ranges and of what the cursors have read, or null if it is out of date. */
  private @Nullable List<KeyRange> read;

  IndexReads(IndexColumns columns, KeyCursor first) {
    this.columns = columns;
    cursors.add(first);
  }

  boolean isOver(IndexColumns others) {
    return columns.sameAs(others);
  }

  void add(KeyCursor cursor) {
    refresh();
    cursors.add(cursor);
    if (cursors.size() > MAX_CURSORS) {
      ranges.addAll(cursors.remove().ranges());
    }
    if (ranges.size() > MAX_RANGES) {
      ranges = new ArrayList<>(List.of(KeyRange.ALL));
    }
  }

  /** Makes {@link #contains} include what cursors have read since its last call. */
  void refresh() {
    read = null;
  }

  /** Releases the cursors of a transaction that reads no more, and returns the number of ranges. */
  int seal() {
    refresh();
    ranges = read();
    cursors.clear();
    return ranges.size();
  }

  private List<KeyRange> read() {
    if (read == null) {
      List<KeyRange> all = new ArrayList<>(ranges);
      cursors.forEach(cursor -> all.addAll(cursor.rangesRead()));
      read = KeyRange.union(all);
    }
    return read;
  }

  /** Whether a row has a key that was read. */
  boolean contains(RowBlock block, int offset, KeyEncoder encoder) {
    ColumnVector[] key = columns.readRow(block, offset);
    for (int i = columns.keyCount(key, 0) - 1; i >= 0; i--) {
      if (KeyRange.contains(read(), columns.encode(key, 0, i, encoder))) {
        return true;
      }
    }
    return false;
  }
}

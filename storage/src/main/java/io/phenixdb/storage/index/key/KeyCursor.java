package io.phenixdb.storage.index.key;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the ids of the rows in some key ranges, in the order of their keys. It merges the committed
 * rows with a transaction's own, whose ids are negative. Rows that are added after it was opened
 * are not seen. Confined to one thread.
 */
public final class KeyCursor extends IndexCursor {
  private static final int BATCH_ENTRIES = 128;

  private final @Nullable OrderedIndex committed;
  private final List<KeyRun> runs = new ArrayList<>();
  private final int committedRuns;
  private final List<KeyRange> ranges;
  private final boolean descending;
  private final LongPredicate visible;
  private final EncodedKey scratch = new EncodedKey();

  /** Where the rows of the last batch are in the runs. */
  private int[] runNumbers = {};

  private long[] entries = {};

  /** The heads of the keys of the rows that were returned last, and their number. */
  private long[] heads = {};

  private int returned;

  /** The number of ranges that were begun. */
  private int begun;

  /** No row that has ended by then is visible; 0 if that is not known. */
  private long snapshot;

  /** Stands at the last entry that was read; null between ranges. */
  private @Nullable RunMerge merge;

  /**
   * A cursor before the first row.
   *
   * @param own an index of the transaction's rows by their negated ids
   * @param ranges disjoint, in the order in which they are read
   * @param descending whether each range is read from its end
   */
  public KeyCursor(
      @Nullable OrderedIndex committed,
      @Nullable OrderedIndex own,
      List<KeyRange> ranges,
      boolean descending,
      LongPredicate visible) {
    this.committed = committed;
    this.ranges = ranges;
    this.descending = descending;
    this.visible = visible;
    if (committed != null) {
      runs.addAll(committed.runs());
    }
    this.committedRuns = runs.size();
    if (own != null) {
      runs.addAll(own.runs());
    }
  }

  /** Tells, before the first row is read, that no row is visible that has ended by a timestamp. */
  public KeyCursor asOf(long timestamp) {
    snapshot = timestamp;
    return this;
  }

  @Override
  int rangesBegun() {
    return begun;
  }

  @Override
  EncodedKey key() {
    return requireNonNull(merge).key();
  }

  @Override
  public int next(long[] rowIds, int most) {
    int count = 0;
    while (count < most) {
      int wanted = Math.min(most - count, BATCH_ENTRIES);
      int read = read(rowIds, count, wanted);
      count = keepVisible(rowIds, count, read);
      if (read < wanted) {
        break;
      }
    }
    returned = count;
    return count;
  }

  @Override
  public int nextWithKeys(long[] rowIds, long[] keys) {
    int count = next(rowIds, rowIds.length);
    for (int i = 0; i < count; i++) {
      keys[i] = KeyEncoder.decodeLong(heads[i]);
    }
    return count;
  }

  @Override
  public long @Nullable [] firstKeyColumn() {
    long[] values = new long[returned];
    for (int i = 0; i < values.length; i++) {
      if (!KeyEncoder.holdsLong(heads[i])) {
        return null;
      }
      values[i] = KeyEncoder.decodeLong(heads[i]);
    }
    return values;
  }

  /** Stores the ids of the next entries, visible or not, and returns their number. */
  private int read(long[] rowIds, int from, int wanted) {
    if (entries.length < wanted) {
      entries = new long[wanted];
      runNumbers = new int[wanted];
    }
    if (heads.length < from + wanted) {
      heads = Arrays.copyOf(heads, Math.max(from + wanted, 2 * heads.length));
    }
    int read = 0;
    while (read < wanted) {
      RunMerge current = merge;
      if (current == null) {
        if (begun == ranges.size()) {
          break;
        }
        merge = open(ranges.get(begun++));
      } else if (current.next()) {
        runNumbers[read] = current.runNumber();
        entries[read] = current.entry();
        rowIds[from + read] = runNumbers[read] < committedRuns ? current.rowId() : -current.rowId();
        heads[from + read] = current.key().head;
        read++;
      } else {
        merge = null;
      }
    }
    return read;
  }

  /**
   * Removes the invisible rows from those that were just read. This is a loop of its own so that
   * the cache misses of several rows overlap.
   *
   * @return the position after the last row that stays
   */
  private int keepVisible(long[] rowIds, int from, int read) {
    int end = from;
    for (int i = 0; i < read; i++) {
      long rowId = rowIds[from + i];
      if (visible.test(rowId)) {
        heads[end] = heads[from + i];
        rowIds[end++] = rowId;
      } else if (rowId > 0 && committed != null) {
        if (committed.isDead(rowId)) {
          runs.get(runNumbers[i]).markDead(entries[i]);
        } else if (snapshot != 0) {
          markIfEnded(runs.get(runNumbers[i]), entries[i], committed.end(rowId));
        }
      }
    }
    return end;
  }

  private void markIfEnded(KeyRun run, long entry, long end) {
    if (end <= snapshot) {
      run.markEnded(entry, end);
    }
  }

  private RunMerge open(KeyRange range) {
    RunMerge opened = new RunMerge(runs.size(), descending, snapshot);
    EncodedKey from = range.from();
    EncodedKey to = range.to();
    for (int i = 0; i < runs.size(); i++) {
      KeyRun run = runs.get(i);
      long first = run.seek(from, scratch);
      opened.add(run, i, first, run.seekFrom(first, to, scratch));
    }
    return opened;
  }

  /** The ranges that the cursor was opened with. */
  public List<KeyRange> ranges() {
    return ranges;
  }

  /** The keys that were read so far. A row with another key cannot change what was returned. */
  public List<KeyRange> rangesRead() {
    List<KeyRange> read = new ArrayList<>(ranges.subList(0, begun));
    RunMerge current = merge;
    if (current != null) {
      read.add(read.removeLast().through(current.key(), descending));
    }
    return read;
  }
}

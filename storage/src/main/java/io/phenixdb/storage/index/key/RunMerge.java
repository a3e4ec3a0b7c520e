package io.phenixdb.storage.index.key;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads slices of several runs in key order, ascending or descending. Equal keys come in the order
 * in which their runs were added, or in its reverse. Entries that are marked dead are skipped.
 * Confined to one thread.
 */
final class RunMerge {
  /** A binary min-heap of the slices by their next key. */
  private final Slice[] heap;

  private final int step;
  private final long snapshot;
  private int size;
  private boolean started;
  private boolean skipsMarked = true;

  /** For each run the entries to read, or null for all. */
  private BitSet @Nullable [] wanted;

  /** The unread entries of a run. */
  private static final class Slice {
    final KeyRun run;
    final int number;
    final long end;
    final EncodedKey key = new EncodedKey();
    long entry;

    Slice(KeyRun run, int number, long entry, long end) {
      this.run = run;
      this.number = number;
      this.entry = entry;
      this.end = end;
    }
  }

  /**
   * A merge without runs.
   *
   * @param snapshot as for {@link KeyRun#unmarked}
   */
  RunMerge(int runs, boolean descending, long snapshot) {
    this.snapshot = snapshot;
    this.heap = new Slice[runs];
    this.step = descending ? -1 : 1;
  }

  /** Reads all entries in ascending order. A mark that is set meanwhile changes nothing. */
  static RunMerge ofAll(List<? extends KeyRun> runs) {
    return of(runs, null);
  }

  /** The same for some entries of each run, or all if {@code wanted} is null. */
  static RunMerge of(List<? extends KeyRun> runs, BitSet @Nullable [] wanted) {
    RunMerge merge = new RunMerge(runs.size(), false, 0);
    merge.wanted = wanted;
    merge.skipsMarked = false;
    for (int i = 0; i < runs.size(); i++) {
      merge.add(runs.get(i), i, 0, runs.get(i).entries());
    }
    return merge;
  }

  /** Adds the entries {@code [from, to)} of a run, before the first call of {@link #next}. */
  void add(KeyRun run, int number, long from, long to) {
    if (from < to) {
      Slice slice =
          step > 0 ? new Slice(run, number, from, to) : new Slice(run, number, to - 1, from - 1);
      if (settle(slice)) {
        heap[size++] = slice;
      }
    }
  }

  /** Loads the next entry of a slice; false when it has none. */
  private boolean settle(Slice slice) {
    if (skipsMarked) {
      slice.entry = slice.run.unmarked(slice.entry, slice.end, step, snapshot);
    } else if (wanted != null) {
      int next = wanted[slice.number].nextSetBit((int) slice.entry);
      slice.entry = next < 0 ? slice.end : next;
    }
    if (slice.entry == slice.end) {
      return false;
    }
    slice.run.load(slice.entry, slice.key);
    return true;
  }

  /** Moves to the next entry; false after the last. */
  boolean next() {
    if (!started) {
      started = true;
      for (int i = size / 2 - 1; i >= 0; i--) {
        sink(i);
      }
    } else if (size > 0) {
      heap[0].entry += step;
      if (!settle(heap[0])) {
        heap[0] = heap[--size];
      }
      sink(0);
    }
    return size > 0;
  }

  private void sink(int from) {
    int at = from;
    while (2 * at + 1 < size) {
      int child = 2 * at + 1;
      if (child + 1 < size && isBefore(heap[child + 1], heap[child])) {
        child++;
      }
      if (!isBefore(heap[child], heap[at])) {
        return;
      }
      Slice moved = heap[at];
      heap[at] = heap[child];
      heap[child] = moved;
      at = child;
    }
  }

  private boolean isBefore(Slice left, Slice right) {
    int order = left.key.compare(right.key);
    return (order == 0 ? left.number - right.number : order) * step < 0;
  }

  /** The key of the current entry, valid until the next call of {@link #next}. */
  EncodedKey key() {
    return heap[0].key;
  }

  long rowId() {
    return heap[0].run.rowId(heap[0].entry);
  }

  /** The number of the current entry's run. */
  int runNumber() {
    return heap[0].number;
  }

  /** The position of the current entry in its run. */
  long entry() {
    return heap[0].entry;
  }
}

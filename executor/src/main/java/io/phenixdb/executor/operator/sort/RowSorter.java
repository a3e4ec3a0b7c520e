package io.phenixdb.executor.operator.sort;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A stable sort of row positions. The first keys are turned into a long whose order is theirs (see
 * {@link SortPrefixes}); many rows are dealt by it digit by digit, few are merged, and the
 * comparator decides between rows whose longs are equal.
 */
public final class RowSorter {
  private static final int INSERTION_LIMIT = 12;

  /** Fewer rows are merged: the counters of {@link RadixSort} cost more. */
  private static final int RADIX_ROWS = 512;

  /** Fewer rows are sorted in less time than it takes to wake another thread. */
  private static final int PARALLEL_ROWS = 32_768;

  private final RowComparator comparator;
  private final ColumnVector[] keys;
  private final long[] prefixes;
  private final int bits;
  private final int exactKeys;

  private RowSorter(RowComparator comparator, Batch rows) {
    this.comparator = comparator;
    this.keys = comparator.keys(rows);
    SortPrefixes made = SortPrefixes.of(comparator, keys, rows.size());
    this.prefixes = made.values();
    this.bits = made.bits();
    this.exactKeys = made.exactKeys();
  }

  /** The positions of the rows in sorted order; equal rows keep theirs. */
  public static int[] sort(Batch rows, RowComparator comparator) {
    return sort(rows, comparator, Tasks.IN_TURN);
  }

  /** The same on as many threads as a statement may use; it stops when that is cancelled. */
  public static int[] sort(Batch rows, RowComparator comparator, ExecutionContext context) {
    Tasks parallel =
        (count, task) ->
            context.inParallel(
                count,
                i -> {
                  context.checkCancelled();
                  task.accept(i);
                });
    return sort(rows, comparator, rows.size() < PARALLEL_ROWS ? Tasks.IN_TURN : parallel);
  }

  private static int[] sort(Batch rows, RowComparator comparator, Tasks tasks) {
    RowSorter sorter = new RowSorter(comparator, rows);
    return rows.size() < RADIX_ROWS ? sorter.merged() : sorter.distributed(tasks);
  }

  private int[] merged() {
    int[] positions = new int[prefixes.length];
    for (int i = 0; i < positions.length; i++) {
      positions[i] = i;
    }
    sort(positions.clone(), positions, 0, positions.length);
    return positions;
  }

  private int[] distributed(Tasks tasks) {
    if (exactKeys < keys.length) {
      return RadixSort.sort(prefixes, bits, this::sortEqual, tasks);
    }
    return isInOrder()
        ? IntStream.range(0, prefixes.length).toArray()
        : RadixSort.sort(prefixes, bits, (positions, from, to) -> {}, tasks);
  }

  private boolean isInOrder() {
    for (int row = 1; row < prefixes.length; row++) {
      if (Long.compareUnsigned(prefixes[row - 1], prefixes[row]) > 0) {
        return false;
      }
    }
    return true;
  }

  /** Sorts rows whose prefixes are equal. */
  private void sortEqual(int[] positions, int from, int to) {
    int[] target = Arrays.copyOfRange(positions, from, to);
    sort(target.clone(), target, 0, target.length);
    System.arraycopy(target, 0, positions, from, target.length);
  }

  private int compare(int left, int right) {
    int order = Long.compareUnsigned(prefixes[left], prefixes[right]);
    return order != 0 ? order : comparator.compare(keys, left, keys, right, exactKeys);
  }

  /** Sorts {@code target[from, to)}; {@code source} holds the same positions and is scratch. */
  private void sort(int[] source, int[] target, int from, int to) {
    int length = to - from;
    if (length <= INSERTION_LIMIT) {
      for (int i = from + 1; i < to; i++) {
        int moving = target[i];
        int j = i;
        while (j > from && compare(target[j - 1], moving) > 0) {
          target[j] = target[j - 1];
          j--;
        }
        target[j] = moving;
      }
      return;
    }
    int middle = (from + to) >>> 1;
    sort(target, source, from, middle);
    sort(target, source, middle, to);
    if (compare(source[middle - 1], source[middle]) <= 0) {
      System.arraycopy(source, from, target, from, length);
      return;
    }
    int left = from;
    int right = middle;
    for (int i = from; i < to; i++) {
      boolean takeLeft =
          right >= to || (left < middle && compare(source[left], source[right]) <= 0);
      target[i] = takeLeft ? source[left++] : source[right++];
    }
  }

  /** The first positions of a sorted array. */
  static int[] first(int[] positions, int count) {
    return count >= positions.length ? positions : Arrays.copyOf(positions, count);
  }
}

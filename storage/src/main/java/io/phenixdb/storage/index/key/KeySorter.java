package io.phenixdb.storage.index.key;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * Sorts entries by key, and keeps equal keys in their order. It sorts by eight bytes at a time with
 * a radix sort, and repeats that with the next eight bytes for keys that are equal so far.
 */
final class KeySorter {
  private static final int RADIX = 256;

  /** Fewer entries are sorted by insertion. */
  private static final int MIN_RADIX_ENTRIES = 48;

  private final HeapRun.Writer entries;
  private final EncodedKey key = new EncodedKey();
  private final int[] order;
  private final long[] words;
  private final int[] spareOrder;
  private final long[] spareWords;

  /** Positions {@code [from, to)} whose keys are equal in their first {@code depth} bytes. */
  private record Group(int from, int to, int depth) {}

  private KeySorter(HeapRun.Writer entries) {
    this.entries = entries;
    this.order = new int[entries.count()];
    this.words = new long[entries.count()];
    int spare = entries.count() < MIN_RADIX_ENTRIES ? 0 : entries.count();
    this.spareOrder = new int[spare];
    this.spareWords = new long[spare];
    Arrays.setAll(order, i -> i);
  }

  /** The run of some entries. The writer must not be used afterwards. */
  static HeapRun sort(HeapRun.Writer entries) {
    return isSorted(entries) ? entries.finish() : new KeySorter(entries).sort();
  }

  private static boolean isSorted(HeapRun.Writer entries) {
    EncodedKey left = new EncodedKey();
    EncodedKey right = new EncodedKey();
    for (int i = 1; i < entries.count(); i++) {
      entries.load(i - 1, left);
      entries.load(i, right);
      if (left.compare(right) > 0) {
        return false;
      }
    }
    return true;
  }

  private HeapRun sort() {
    Deque<Group> groups = new ArrayDeque<>();
    for (Group group = new Group(0, order.length, 0); group != null; group = groups.poll()) {
      boolean longer = loadWords(group);
      if (group.to - group.from < MIN_RADIX_ENTRIES) {
        insertionSort(group.from, group.to);
      } else {
        radixSort(group.from, group.to);
      }
      if (longer) {
        addTies(group, groups);
      }
    }
    HeapRun.Writer sorted = new HeapRun.Writer(order.length, entries.restBytes());
    for (int entry : order) {
      entries.load(entry, key);
      sorted.add(key, entries.rowId(entry));
    }
    return sorted.finish();
  }

  /** Loads the next eight bytes of each key; returns whether some key has more. */
  private boolean loadWords(Group group) {
    boolean longer = false;
    for (int i = group.from; i < group.to; i++) {
      entries.load(order[i], key);
      words[i] =
          group.depth == 0
              ? key.head
              : EncodedKey.word(key.rest, key.from + group.depth - Long.BYTES, key.to);
      longer |= key.restLength() > group.depth;
    }
    return longer;
  }

  private void addTies(Group group, Deque<Group> groups) {
    int start = group.from;
    for (int i = start + 1; i <= group.to; i++) {
      if (i == group.to || words[i] != words[start]) {
        if (i - start > 1) {
          groups.push(new Group(start, i, group.depth + Long.BYTES));
        }
        start = i;
      }
    }
  }

  private void insertionSort(int from, int to) {
    for (int i = from + 1; i < to; i++) {
      long word = words[i];
      int entry = order[i];
      int at = i;
      for (; at > from && Long.compareUnsigned(words[at - 1], word) > 0; at--) {
        words[at] = words[at - 1];
        order[at] = order[at - 1];
      }
      words[at] = word;
      order[at] = entry;
    }
  }

  private void radixSort(int from, int to) {
    long differing = 0;
    for (int i = from; i < to; i++) {
      differing |= words[i] ^ words[from];
    }
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      if ((differing >>> shift & (RADIX - 1)) != 0) {
        sortByByte(from, to, shift);
      }
    }
  }

  private void sortByByte(int from, int to, int shift) {
    int[] starts = new int[RADIX + 1];
    for (int i = from; i < to; i++) {
      starts[(int) (words[i] >>> shift & (RADIX - 1)) + 1]++;
    }
    for (int digit = 0; digit < RADIX; digit++) {
      starts[digit + 1] += starts[digit];
    }
    for (int i = from; i < to; i++) {
      int at = starts[(int) (words[i] >>> shift & (RADIX - 1))]++;
      spareWords[at] = words[i];
      spareOrder[at] = order[i];
    }
    System.arraycopy(spareWords, 0, words, from, to - from);
    System.arraycopy(spareOrder, 0, order, from, to - from);
  }
}

package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.KeySelection;
import io.phenixdb.storage.kernel.VectorKernels;
import java.util.Arrays;

/**
 * The vectors of the first leaves of a search, of which those that look nearest are ranked for a
 * first bound. Reused between searches; confined to one thread.
 */
final class Seeds {
  /** Leaves in which they are looked for at most. */
  static final int MAX_LEAVES = 32;

  private static final int POSITION_BITS = 24;

  /** The estimate, the place of the leaf and the position in it, of each vector. */
  private long[] keys = new long[512];

  /** Which vectors are chosen: a bit each, by leaf. */
  private final long[][] chosen = new long[MAX_LEAVES][0];

  private int count;
  private int leaves;

  void clear() {
    count = 0;
    leaves = 0;
  }

  int count() {
    return count;
  }

  int leaves() {
    return leaves;
  }

  /** Begins the next leaf in the order of leaves. */
  void addLeaf(Leaf leaf) {
    int capacity = leaf.slopes().length;
    if (keys.length < count + capacity) {
      keys = Arrays.copyOf(keys, Math.max(2 * keys.length, count + capacity));
    }
    if (chosen[leaves].length < capacity / VectorKernels.BLOCK) {
      chosen[leaves] = new long[capacity / VectorKernels.BLOCK];
    } else {
      Arrays.fill(chosen[leaves], 0);
    }
    leaves++;
  }

  /** Adds a vector of the latest leaf. */
  void add(int position, float estimate) {
    keys[count++] = KeySelection.key(estimate, (leaves - 1) << POSITION_BITS | position);
  }

  /** Keeps at most this many vectors, those with the smallest estimates. */
  void choose(long wanted) {
    int kept = (int) Math.min(wanted, count);
    KeySelection.smallest(keys, count, kept);
    count = kept;
    for (int i = 0; i < count; i++) {
      chosen[place(i)][position(i) >> 6] |= 1L << position(i);
    }
  }

  int place(int index) {
    return (int) keys[index] >> POSITION_BITS;
  }

  int position(int index) {
    return (int) keys[index] & (1 << POSITION_BITS) - 1;
  }

  /** A bit for each chosen vector in a block of 64 codes of a leaf. */
  long chosen(int place, int block) {
    return place < leaves ? chosen[place][block] : 0;
  }
}

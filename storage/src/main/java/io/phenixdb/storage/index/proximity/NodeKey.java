package io.phenixdb.storage.index.proximity;

/** A node and its estimated distance in a long that sorts by distance. The lowest bit is free. */
final class NodeKey {
  private NodeKey() {}

  /**
   * A negative estimate counts as zero; the bits of other floats are in the order of the values.
   */
  static long of(float estimate, int node) {
    return (long) Math.max(0, Float.floatToRawIntBits(estimate)) << 32 | (long) node << 1;
  }

  static int node(long key) {
    return (int) key >>> 1;
  }

  static float estimate(long key) {
    return Float.intBitsToFloat((int) (key >> 32));
  }

  /** Inserts a key among the first {@code size}, which are sorted, and returns its place. */
  static int insert(long[] keys, int size, long key) {
    int at = size;
    for (; at > 0 && keys[at - 1] > key; at--) {
      keys[at] = keys[at - 1];
    }
    keys[at] = key;
    return at;
  }
}

package io.phenixdb.storage.index.proximity;

/**
 * A node, its estimated distance and what a search has done with it, in a long that sorts by
 * distance.
 */
final class NodeKey {
  static final int MAX_NODES = 1 << 29;

  /** Its links were followed. */
  static final int EXPANDED = 1;

  /** Its row has passed the filters. */
  static final int ACCEPTED = 2;

  /** Its row was rejected, or was accepted and ranked. */
  static final int DONE = 4;

  private static final int FLAG_BITS = 3;

  private NodeKey() {}

  /**
   * A negative estimate counts as zero; the bits of other floats are in the order of the values.
   */
  static long of(float estimate, int node) {
    return (long) Math.max(0, Float.floatToRawIntBits(estimate)) << 32 | (long) node << FLAG_BITS;
  }

  static int node(long key) {
    return (int) key >>> FLAG_BITS;
  }

  static float estimate(long key) {
    return Float.intBitsToFloat((int) (key >> 32));
  }
}

package io.phenixdb.storage.index.vector;

import java.util.Arrays;

/**
 * Ranks slots of a store, several at a time: each vector lies elsewhere in memory, and waiting for
 * eight at once takes little longer than waiting for one. Confined to one thread.
 */
public final class SlotRanker {
  /** Vectors that are read at once. */
  private static final int TOGETHER = 8;

  private final VectorStore store;
  private final float[][] rows = new float[TOGETHER][];
  private final int[] offsets = new int[TOGETHER];
  private final float[] squaredNorms = new float[TOGETHER];
  private final float[] sums = new float[TOGETHER];
  private double[] ranks = new double[64];

  /** Room for vectors that are not on the heap; none until there is one. */
  private float[] copies = {};

  /** The sum of what was loaded ahead; without it the loads would be optimized away. */
  @SuppressWarnings("UnusedVariable")
  private float loaded;

  /** For the slots of a store. */
  public SlotRanker(VectorStore store) {
    this.store = store;
  }

  /**
   * The ranks of the first {@code count} slots, in their order, until the next call. That of a slot
   * whose row is gone says nothing: ask {@link VectorStore#holds} afterwards.
   */
  public double[] rank(Ranking ranking, int[] slots, int count) {
    if (ranks.length < count) {
      ranks = new double[Math.max(count, 2 * ranks.length)];
    }
    for (int first = 0; first < count; first += TOGETHER) {
      int together = Math.min(TOGETHER, count - first);
      for (int i = 0; copies.length > 0 && i < together; i++) {
        loaded += store.loadAhead(slots[first + i]);
      }
      for (int i = 0; i < together; i++) {
        locate(slots[first + i], i);
        squaredNorms[i] = ranking.usesNorms() ? store.squaredNorm(slots[first + i]) : 0;
      }
      ranking.rank(rows, offsets, squaredNorms, together, sums, ranks, first);
    }
    Arrays.fill(rows, null);
    return ranks;
  }

  private void locate(int slot, int place) {
    float[] values = store.values(slot);
    if (values != null) {
      rows[place] = values;
      offsets[place] = store.offset(slot);
      return;
    }
    int dimension = store.dimension();
    if (copies.length == 0) {
      copies = new float[TOGETHER * dimension];
    }
    store.read(slot, copies, place * dimension);
    rows[place] = copies;
    offsets[place] = place * dimension;
  }
}

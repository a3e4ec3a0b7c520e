package io.phenixdb.storage.index.vector;

import java.util.Arrays;

/**
 * Ranks rows of a store, several at a time, so that the waits for memory, a disk or an object store
 * overlap. Confined to one thread.
 */
public final class RowRanker {
  /** So many floats stay in the first-level cache between being copied and being ranked. */
  private static final int CACHED_FLOATS = 4096;

  private static final int MIN_TOGETHER = 8;
  private static final int MAX_TOGETHER = Long.SIZE;

  private final VectorStore store;
  private final float[][] rows = new float[MAX_TOGETHER][];
  private final int[] offsets = new int[MAX_TOGETHER];
  private final float[] squaredNorms = new float[MAX_TOGETHER];
  private final float[] sums = new float[MAX_TOGETHER];
  private double[] ranks = {};
  private float[] copies = {};

  /** For the rows of a store. */
  public RowRanker(VectorStore store) {
    this.store = store;
    Arrays.setAll(offsets, i -> i * store.dimension());
  }

  /**
   * How many candidates a search should collect before it ranks them. More would be ranked
   * needlessly, because the first ones tighten the bound.
   */
  public int batchSize() {
    return switch (store.vectors().access()) {
      case MEMORY -> MIN_TOGETHER;
      case DISK -> 2 * MIN_TOGETHER;
      case BLOCKS -> 4 * MIN_TOGETHER;
    };
  }

  /**
   * The ranks of the first {@code count} rows, valid until the next call; infinite for a row that
   * is gone.
   */
  public double[] rank(Ranking ranking, long[] rowIds, int count) {
    TableVectors vectors = store.vectors();
    int dimension = store.dimension();
    int most =
        Math.min(
            count,
            vectors.access() == TableVectors.Access.MEMORY
                ? Math.clamp(CACHED_FLOATS / dimension, MIN_TOGETHER, MAX_TOGETHER)
                : MAX_TOGETHER);
    if (ranks.length < count) {
      ranks = new double[Math.max(count, 2 * ranks.length)];
    }
    if (copies.length < most * dimension) {
      copies = new float[most * dimension];
      Arrays.fill(rows, copies);
    }
    for (int first = 0; first < count; first += most) {
      int together = Math.min(most, count - first);
      long found = vectors.read(rowIds, first, together, dimension, copies);
      for (int i = 0; i < together; i++) {
        squaredNorms[i] = ranking.normOf(copies, offsets[i]);
      }
      ranking.rank(rows, offsets, squaredNorms, together, sums, ranks, first);
      for (long gone = ~found & -1L >>> -together; gone != 0; gone &= gone - 1) {
        ranks[first + Long.numberOfTrailingZeros(gone)] = Double.POSITIVE_INFINITY;
      }
    }
    return ranks;
  }
}

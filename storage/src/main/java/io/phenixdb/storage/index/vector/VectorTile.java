package io.phenixdb.storage.index.vector;

import java.util.Collections;
import java.util.stream.IntStream;

/**
 * A few vectors of a store, which are read once and then ranked for many queries. Confined to one
 * thread.
 */
final class VectorTile {
  static final int ROWS = 8;

  private final VectorStore store;
  private final Ranking anyQuery;
  private final float[] copies;
  private final float[][] rows;
  private final int[] offsets;
  private final float[] norms = new float[ROWS];
  private final float[] sums = new float[ROWS];
  private final double[] ranks = new double[ROWS];
  private int count;
  private long found;

  /** A tile for queries with the distance of a given one. */
  VectorTile(VectorStore store, Ranking anyQuery) {
    this.store = store;
    this.anyQuery = anyQuery;
    this.copies = new float[ROWS * store.dimension()];
    this.rows = Collections.nCopies(ROWS, copies).toArray(float[][]::new);
    this.offsets = IntStream.range(0, ROWS).map(i -> i * store.dimension()).toArray();
  }

  /** Reads the rows from a position on, and returns how many it has taken. */
  int read(long[] rowIds, int from) {
    count = Math.min(ROWS, rowIds.length - from);
    found = store.vectors().read(rowIds, from, count, store.dimension(), copies);
    for (int i = 0; i < count; i++) {
      norms[i] = anyQuery.normOf(copies, offsets[i]);
    }
    return count;
  }

  /** False for a row that is gone. */
  boolean has(int position) {
    return (found >> position & 1) != 0;
  }

  /** The ranks of its rows, valid until the next call. */
  double[] ranks(Ranking query) {
    query.rank(rows, offsets, norms, count, sums, ranks, 0);
    return ranks;
  }
}

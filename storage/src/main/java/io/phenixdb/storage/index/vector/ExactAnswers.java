package io.phenixdb.storage.index.vector;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The true nearest rows of queries, by which recall is measured. Stateless. */
public final class ExactAnswers {
  private ExactAnswers() {}

  /** The nearest rows of several queries, in one pass over a store. */
  public static List<VectorMatches> of(
      VectorStore store, List<Ranking> queries, List<Integer> counts) {
    if (queries.isEmpty()) {
      return List.of();
    }
    List<NearestRows> nearest = counts.stream().map(NearestRows::new).toList();
    VectorTile tile = new VectorTile(store, queries.getFirst());
    long[] rowIds = store.rowIds().toArray();
    for (int from = 0; from < rowIds.length; from += VectorTile.ROWS) {
      int count = tile.read(rowIds, from);
      for (int query = 0; query < queries.size(); query++) {
        double[] ranks = tile.ranks(queries.get(query));
        for (int i = 0; i < count; i++) {
          if (tile.has(i)) {
            nearest.get(query).offer(ranks[i], rowIds[from + i]);
          }
        }
      }
    }
    return IntStream.range(0, queries.size())
        .mapToObj(i -> nearest.get(i).drain(queries.get(i), 0, 0))
        .toList();
  }

  /**
   * The share of an exact answer that a search has found; 1 if that is empty. Of equally distant
   * rows each will do.
   *
   * @param remains false for rows that were removed after the exact answer, which do not count
   */
  public static double recall(VectorMatches exact, VectorMatches found, RowFilter remains) {
    long wanted = Arrays.stream(exact.rowIds(), 0, exact.count()).filter(remains::accepts).count();
    if (wanted == 0) {
      return 1;
    }
    double bound = exact.distances()[exact.count() - 1];
    int hits = 0;
    while (hits < Math.min(wanted, found.count())
        && Double.compare(found.distances()[hits], bound) <= 0) {
      hits++;
    }
    return (double) hits / wanted;
  }
}

package io.phenixdb.storage.index.vector;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The true nearest rows of queries, by which recall is measured. Stateless. */
public final class ExactAnswers {
  private ExactAnswers() {}

  /** A search for the nearest rows among those that pass a filter. */
  public record Question(Ranking query, int count, RowFilter filter) {}

  /** The answers to several questions, in one pass over a store. */
  public static List<VectorMatches> of(VectorStore store, List<Question> questions) {
    List<Ranking> queries = questions.stream().map(Question::query).toList();
    if (queries.isEmpty()) {
      return List.of();
    }
    List<NearestRows> nearest =
        questions.stream().map(each -> new NearestRows(each.count())).toList();
    VectorTile tile = new VectorTile(store, queries.getFirst());
    long[] rowIds = store.vectors().inReadingOrder(store.rowIds()).toArray();
    for (int from = 0; from < rowIds.length; from += VectorTile.ROWS) {
      int count = tile.read(rowIds, from);
      for (int query = 0; query < queries.size(); query++) {
        double[] ranks = tile.ranks(queries.get(query));
        NearestRows best = nearest.get(query);
        double bound = best.bound();
        for (int i = 0; i < count; i++) {
          if (!(ranks[i] > bound)
              && tile.has(i)
              && questions.get(query).filter().accepts(rowIds[from + i])) {
            best.offer(ranks[i], rowIds[from + i]);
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

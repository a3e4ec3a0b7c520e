package io.phenixdb.benchmarks.retrieval;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Queries over unit vectors, of which the first half has exact answers. Immutable.
 *
 * <p>A found row counts if it is as similar as the last row of the exact answer, so ties do not
 * matter.
 */
final class JudgedQueries {
  static final int MAX_LIMIT = 100;
  private static final float ROUNDING = 1e-6f;
  private static final int QUERIES_A_PASS = 16;

  private final float[][] rows;
  private final float[][] queries;

  /** For each judged query, the greatest similarities in descending order. */
  private final float[][] best;

  JudgedQueries(float[][] rows, float[][] queries) {
    this.rows = rows;
    this.queries = queries;
    this.best = new float[queries.length / 2][];
    IntStream.range(0, Math.ceilDiv(best.length, QUERIES_A_PASS))
        .parallel()
        .forEach(pass -> judge(pass * QUERIES_A_PASS));
  }

  int judged() {
    return best.length;
  }

  /** Finds the exact answers of some queries in one pass over the rows. */
  private void judge(int first) {
    List<PriorityQueue<Float>> heaps =
        Stream.generate(PriorityQueue<Float>::new)
            .limit(Math.min(QUERIES_A_PASS, best.length - first))
            .toList();
    for (float[] row : rows) {
      for (int i = 0; i < heaps.size(); i++) {
        PriorityQueue<Float> greatest = heaps.get(i);
        float similarity = 1 - Corpus.distance(queries[first + i], row);
        if (greatest.size() < MAX_LIMIT || similarity > greatest.element()) {
          greatest.add(similarity);
          if (greatest.size() > MAX_LIMIT) {
            greatest.remove();
          }
        }
      }
    }
    for (int i = 0; i < heaps.size(); i++) {
      float[] descending = new float[heaps.get(i).size()];
      for (int place = descending.length - 1; place >= 0; place--) {
        descending[place] = heaps.get(i).remove();
      }
      best[first + i] = descending;
    }
  }

  /** Runs a range of the queries, and returns the sum of the recalls of those that are judged. */
  double search(Connection connection, int limit, int from, int to) throws SQLException {
    double found = 0;
    try (PreparedStatement search =
        connection.prepareStatement("SELECT id FROM chunk ORDER BY e <=> ? LIMIT " + limit)) {
      for (int query = from; query < to; query++) {
        search.setObject(1, queries[query]);
        try (ResultSet ids = search.executeQuery()) {
          while (ids.next()) {
            float similarity = 1 - Corpus.distance(queries[query], rows[ids.getInt(1)]);
            found += query < judged() && similarity >= best[query][limit - 1] - ROUNDING ? 1 : 0;
          }
        }
      }
    }
    return found / limit;
  }
}

package io.phenixdb.benchmarks.retrieval;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * Queries over unit vectors, of which the first half has exact answers. Immutable.
 *
 * <p>A found row counts if it is as similar as the last row of the exact answer, so ties do not
 * matter.
 */
final class JudgedQueries {
  static final int MAX_LIMIT = 100;
  private static final float ROUNDING = 1e-6f;

  private final float[][] rows;
  private final float[][] queries;

  /** For each judged query, the greatest similarities in descending order. */
  private final float[][] best;

  JudgedQueries(float[][] rows, float[][] queries) {
    this.rows = rows;
    this.queries = queries;
    this.best = new float[queries.length / 2][];
    Arrays.parallelSetAll(best, query -> greatestSimilarities(queries[query]));
  }

  int judged() {
    return best.length;
  }

  private float[] greatestSimilarities(float[] query) {
    PriorityQueue<Float> greatest = new PriorityQueue<>(Comparator.naturalOrder());
    for (float[] row : rows) {
      float similarity = 1 - Corpus.distance(query, row);
      if (greatest.size() < MAX_LIMIT || similarity > greatest.element()) {
        greatest.add(similarity);
        if (greatest.size() > MAX_LIMIT) {
          greatest.remove();
        }
      }
    }
    float[] descending = new float[greatest.size()];
    for (int i = descending.length - 1; i >= 0; i--) {
      descending[i] = greatest.remove();
    }
    return descending;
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

package io.phenixdb.storage.index.vector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Answers by definition, and how those of an index are compared with them. */
final class SearchChecks {
  /** As many as an index measures itself with: of fewer, chance alone misses a target often. */
  static final int QUERIES = 256;

  private SearchChecks() {}

  record Row(long id, double distance) {}

  /** The answer by definition: all rows sorted by distance, then id. */
  static List<Row> sorted(
      Map<Long, float[]> model, Distance distance, float[] query, RowFilter filter) {
    List<Row> rows = new ArrayList<>();
    model.forEach((id, vector) -> {
      if (filter.accepts(id)) {
        rows.add(new Row(id, Distances.distance(distance, query, 0, vector, 0, query.length)));
      }
    });
    rows.sort(Comparator.comparingDouble(Row::distance).thenComparingLong(Row::id));
    return rows;
  }

  static void assertEqualsModel(List<Row> expected, VectorMatches actual, String message) {
    assertEquals(expected.size(), actual.count(), message);
    for (int i = 0; i < actual.count(); i++) {
      assertEquals(expected.get(i).distance(), actual.distances()[i], message);
      assertEquals(expected.get(i).id(), actual.rowIds()[i], message + " place " + i);
    }
  }

  /** Every answer: accepted rows, none twice, right distances, in order. */
  static void assertSound(
      VectorMatches matches,
      Map<Long, float[]> model,
      Distance distance,
      float[] query,
      RowFilter filter,
      String message) {
    long distinct = Arrays.stream(matches.rowIds()).limit(matches.count()).distinct().count();
    assertEquals(matches.count(), distinct, message);
    for (int i = 0; i < matches.count(); i++) {
      long id = matches.rowIds()[i];
      float[] vector = model.get(id);
      assertTrue(vector != null && filter.accepts(id), message);
      double exact = Distances.distance(distance, query, 0, vector, 0, query.length);
      assertEquals(exact, matches.distances()[i], message);
      assertTrue(
          i == 0 || Double.compare(matches.distances()[i - 1], exact) <= 0, message + " order");
    }
  }

  /** A way to search an index for the nearest rows that are wanted. */
  interface Search {
    VectorMatches nearest(float[] query);
  }

  static void assertRecall(
      VectorIndex index, float[] queries, int accuracy, RowFilter filter, int k) {
    Search search = query -> index.nearest(query, k, accuracy, filter);
    assertRecall(index, queries, accuracy, filter, k, search);
  }

  static void assertRecall(
      VectorIndex index, float[] queries, int accuracy, RowFilter filter, int k, Search search) {
    int dimension = index.dimension();
    int found = 0;
    int wanted = 0;
    for (int i = 0; i < QUERIES; i++) {
      float[] query = Arrays.copyOfRange(queries, i * dimension, (i + 1) * dimension);
      VectorMatches exact = index.nearest(query, k, 100, filter);
      VectorMatches matches = search.nearest(query);
      assertEquals(exact.count(), matches.count(), "fewer rows than exist");
      wanted += exact.count();
      double bound = exact.count() == 0 ? 0 : exact.distances()[exact.count() - 1];
      for (int j = 0; j < matches.count(); j++) {
        assertTrue(filter.accepts(matches.rowIds()[j]));
        found += matches.distances()[j] <= bound ? 1 : 0;
      }
    }
    double recall = wanted == 0 ? 1 : (double) found / wanted;
    assertTrue(
        recall >= accuracy / 100.0, () -> "recall@" + k + " " + recall + ", wanted " + accuracy);
  }

  /** Few distinct values, so that ties are common; zero vectors too. */
  static float[] vector(Random random, int dimension, Distance distance) {
    float[] vector = new float[dimension];
    float scale = distance == Distance.POINCARE ? 0.05f : 1;
    if (random.nextInt(50) > 0) {
      for (int i = 0; i < dimension; i++) {
        vector[i] = scale * (random.nextInt(5) - 2);
      }
    }
    return vector;
  }
}

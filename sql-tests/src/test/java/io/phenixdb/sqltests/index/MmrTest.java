package io.phenixdb.sqltests.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each selection of MMR is the best that its definition allows, by brute force in doubles. */
@Tag("long")
class MmrTest {
  private static final int ROWS = 200;
  private static final int DIMENSION = 6;

  /** The database computes cosines in 32 bits. */
  private static final double TOLERANCE = 1e-5;

  private final Random random = new Random(Long.getLong("phenix.test.seed", 1));
  private final double[][] vectors = new double[ROWS][];

  @Test
  void selectionsFollowTheDefinition() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:mmr")) {
      Sql.execute(
          connection, "CREATE TABLE doc (part TEXT, id INT, e vector(6), PRIMARY KEY (part, id))");
      for (int id = 0; id < ROWS; id++) {
        vectors[id] = id % 5 == 4 ? vectors[id - 1] : vector();
      }
      Sql.execute(
          connection,
          IntStream.range(0, ROWS)
              .mapToObj(
                  id -> "('p%d', %d, '%s')".formatted(id % 3, id, Arrays.toString(vectors[id])))
              .collect(Collectors.joining(", ", "INSERT INTO doc VALUES ", "")));
      for (int i = 0; i < 60; i++) {
        check(
            connection,
            vector(),
            random.nextInt(1, 50),
            random.nextInt(25),
            random.nextInt(11) / 10.0);
      }
    }
  }

  private double[] vector() {
    return random.doubles(DIMENSION, -1, 1).map(value -> (float) value).toArray();
  }

  private void check(Connection connection, double[] query, int hits, int count, double lambda)
      throws SQLException {
    String text = Arrays.toString(query);
    String search = "SELECT %s FROM doc ORDER BY e <=> CAST(? AS vector(6)), id LIMIT " + hits;
    List<Integer> left = ids(Sql.rows(connection, search.formatted("id"), text));
    String mmr =
        "SELECT id FROM TABLE(MMR('doc', (%s), K => ?, LAMBDA => ?)) ORDER BY place"
            .formatted(search.formatted("part, id, 1 - (e <=> CAST(? AS vector(6)))"));
    List<Integer> selected = ids(Sql.rows(connection, mmr, text, text, count, lambda));
    assertEquals(Math.min(count, hits), selected.size());
    for (int place = 0; place < selected.size(); place++) {
      List<Integer> before = selected.subList(0, place);
      IntToDoubleFunction gain =
          id ->
              before.isEmpty()
                  ? cosine(query, vectors[id])
                  : lambda * cosine(query, vectors[id])
                      - (1 - lambda)
                          * before.stream()
                              .mapToDouble(other -> cosine(vectors[other], vectors[id]))
                              .max()
                              .orElseThrow();
      double best = left.stream().mapToDouble(gain::applyAsDouble).max().orElseThrow();
      assertEquals(best, gain.applyAsDouble(selected.get(place)), TOLERANCE);
      assertTrue(left.remove(selected.get(place)));
    }
  }

  private static List<Integer> ids(List<String> rows) {
    return rows.stream().map(Integer::valueOf).collect(Collectors.toCollection(ArrayList::new));
  }

  private static double cosine(double[] a, double[] b) {
    return dot(a, b) / Math.sqrt(dot(a, a) * dot(b, b));
  }

  private static double dot(double[] a, double[] b) {
    return IntStream.range(0, a.length).mapToDouble(i -> a[i] * b[i]).sum();
  }
}

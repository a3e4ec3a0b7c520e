package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Distances and nearest rows of every element type, with and without an index, against the
 * textbook's formulas in double precision.
 */
@Tag("long")
class VectorElementTest {
  private static final int ROWS = 1_500;
  private static final List<String> METHODS = List.of("RPI", "HNSW", "IVF_PQ");

  private interface Formula {
    double of(double[] a, double[] b);
  }

  private static final Map<String, Formula> DISTANCES =
      new TreeMap<>(
          Map.of(
              "EUCLIDEAN", (a, b) -> Math.sqrt(sum(a, b, (x, y) -> (x - y) * (x - y))),
              "EUCLIDEAN_SQUARED", (a, b) -> sum(a, b, (x, y) -> (x - y) * (x - y)),
              "COSINE", (a, b) -> 1 - cosine(a, b),
              "DOT", (a, b) -> -sum(a, b, (x, y) -> x * y),
              "MANHATTAN", (a, b) -> sum(a, b, (x, y) -> Math.abs(x - y)),
              "HAMMING", (a, b) -> sum(a, b, (x, y) -> x == y ? 0 : 1),
              "JACCARD", VectorElementTest::jaccard,
              "POINCARE", VectorElementTest::poincare,
              "ANGULAR", (a, b) -> Math.acos(cosine(a, b)) / Math.PI));

  private interface Term {
    double of(double x, double y);
  }

  private static double sum(double[] a, double[] b, Term term) {
    double sum = 0;
    for (int i = 0; i < a.length; i++) {
      sum += term.of(a[i], b[i]);
    }
    return sum;
  }

  private static double cosine(double[] a, double[] b) {
    double norms = Math.sqrt(sum(a, a, (x, y) -> x * y)) * Math.sqrt(sum(b, b, (x, y) -> x * y));
    return sum(a, b, (x, y) -> x * y) / norms;
  }

  private static double jaccard(double[] a, double[] b) {
    double union = sum(a, b, (x, y) -> x != 0 || y != 0 ? 1 : 0);
    return 1 - sum(a, b, (x, y) -> x != 0 && y != 0 ? 1 : 0) / union;
  }

  private static double poincare(double[] a, double[] b) {
    double room = (1 - sum(a, a, (x, y) -> x * y)) * (1 - sum(b, b, (x, y) -> x * y));
    double argument = 1 + 2 * sum(a, b, (x, y) -> (x - y) * (x - y)) / room;
    return Math.log(argument + Math.sqrt(argument * argument - 1));
  }

  /** Components as a column of the type keeps them. */
  private static double[] vector(Random random, String element, int dimension) {
    double[] vector = new double[dimension];
    for (int i = 0; i < dimension; i++) {
      vector[i] =
          switch (element) {
            case "INT8" -> random.nextInt(256) - 128;
            case "BINARY" -> random.nextInt(3) == 0 ? 1 : 0;
            case "FLOAT16" -> Float.float16ToFloat(Float.floatToFloat16(component(random)));
            default -> component(random);
          };
    }
    return vector;
  }

  /** Within the unit ball, for POINCARE; sometimes zero, for JACCARD. */
  private static float component(Random random) {
    return random.nextInt(4) == 0 ? 0 : (float) random.nextGaussian() / 12;
  }

  @ParameterizedTest
  @CsvSource({"FLOAT32, 16", "FLOAT16, 16", "INT8, 16", "BINARY, 40"})
  void nearestRowsAreThoseOfTheTextbook(String element, int dimension) throws Exception {
    Random random = new Random(dimension);
    List<double[]> vectors = new ArrayList<>();
    String type = "VECTOR(" + dimension + ", " + element + ")";
    try (Place place = Place.embedded();
        Connection connection = place.connect()) {
      Answers.run(connection, "CREATE TABLE t (id INT PRIMARY KEY, v " + type + ")");
      connection.setAutoCommit(false);
      try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?, ?)")) {
        for (int id = 0; id < ROWS; id++) {
          vectors.add(vector(random, element, dimension));
          insert.setInt(1, id);
          insert.setString(2, Arrays.toString(vectors.get(id)));
          insert.addBatch();
        }
        insert.executeBatch();
      }
      connection.commit();
      connection.setAutoCommit(true);
      int turn = 0;
      for (Map.Entry<String, Formula> distance : DISTANCES.entrySet()) {
        boolean defined = !distance.getKey().equals("POINCARE") || element.startsWith("FLOAT");
        if (defined) {
          String method = METHODS.get(turn++ % METHODS.size());
          double[] query = vector(random, element, dimension);
          double[] expected =
              vectors.stream().mapToDouble(v -> distance.getValue().of(v, query)).toArray();
          String name = distance.getKey();
          check(connection, name, query, expected, "EXACT");
          Answers.run(
              connection, "CREATE VECTOR INDEX i ON t (v) USING " + method + " DISTANCE " + name);
          check(connection, name, query, expected, "EXACT");
          check(connection, name, query, expected, "APPROX");
          Answers.run(connection, "DROP INDEX i");
        }
      }
    }
  }

  private static void check(
      Connection connection, String distance, double[] query, double[] expected, String fetch)
      throws SQLException {
    double[] sorted = expected.clone();
    Arrays.sort(sorted);
    String sql =
        "SELECT id, VECTOR_DISTANCE(v, ?, "
            + distance
            + ") AS d FROM t ORDER BY d FETCH "
            + fetch
            + " FIRST 10 ROWS ONLY";
    try (PreparedStatement select = connection.prepareStatement(sql)) {
      select.setString(1, Arrays.toString(query));
      int found = 0;
      int near = 0;
      try (ResultSet rows = select.executeQuery()) {
        for (; rows.next(); found++) {
          double actual = rows.getDouble(2);
          double tolerance = 1e-5 * Math.max(1, Math.abs(actual));
          assertEquals(expected[rows.getInt(1)], actual, tolerance, sql);
          near += actual <= sorted[9] + tolerance ? 1 : 0;
        }
      }
      assertEquals(10, found, sql);
      assertTrue(near >= (fetch.equals("EXACT") ? 10 : 7), near + " of the nearest ten: " + sql);
    }
  }

  @Test
  void whatIsComputedFromSmallElementsNeedNotFitThem() throws Exception {
    try (Place place = Place.embedded();
        Connection connection = place.connect()) {
      Answers.run(
          connection,
          "CREATE TABLE t (i VECTOR(2, INT8), b bit(2), h halfvec(2), f VECTOR(2))",
          "INSERT INTO t VALUES ('[100, -1]', B'11', '[1, 2]', '[0.5, 0.25]'),"
              + " ('[101, -2]', b'01', '[3, 4]', '[0.5, 0.25]')");
      assertEquals(
          List.of("[201.0,-3.0] | [1.0,2.0] | [4.0,6.0] | "),
          Answers.rows(connection, "SELECT SUM(i), SUM(b), SUM(h) FROM t"));
      assertEquals(List.of("[100.5,-1.5] | "), Answers.rows(connection, "SELECT AVG(i) FROM t"));
      assertEquals(
          List.of("[200.0,-2.0] | [100.5,-0.75] | [1.5,2.25] | "),
          Answers.rows(connection, "SELECT i + i, i + f, h + f FROM t WHERE f <-> h < 2"));
      assertEquals(
          List.of("[100.0,-1.0] | ", "[0.5,0.25] | "),
          Answers.rows(
              connection,
              "SELECT i FROM t WHERE f <-> h < 2 UNION ALL SELECT f FROM t WHERE f <-> h < 2"));
      // A query is not rounded to the elements of the column.
      assertEquals(
          List.of("0.5 | "),
          Answers.rows(connection, "SELECT i <-> '[100.5, -1]' FROM t WHERE f <-> h < 2"));
      assertEquals(
          List.of("1.0 | "),
          Answers.rows(connection, "SELECT b <~> B'10' FROM t WHERE f <-> h < 2"));
    }
  }
}

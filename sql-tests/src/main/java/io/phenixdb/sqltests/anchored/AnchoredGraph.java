package io.phenixdb.sqltests.anchored;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A graph whose edges follow from a formula, as statements and as adjacency lists. Each vertex has
 * four edges to scattered others, and a hub has 10,000.
 *
 * @param vertices without the hub; a multiple of 10,000 that no factor of the formula divides
 */
public record AnchoredGraph(int vertices) {
  /** The rows of the table {@code seed}, whose groups are the anchors of queries. */
  static final int SEEDS = 300;

  static final int GROUP_SIZE = 3;

  private static final int HUB_DEGREE = 10_000;
  private static final int HUB_WEIGHT = 5;
  private static final List<Integer> FACTORS = List.of(7919, 10_007, 15_013, 17_389);

  /** An edge, seen from one end. */
  record Step(int vertex, int weight) {}

  public AnchoredGraph {
    if (vertices <= 0 || vertices % HUB_DEGREE != 0) {
      throw new IllegalArgumentException(vertices + " is no multiple of " + HUB_DEGREE);
    }
  }

  /** The number of edges. */
  public int edges() {
    return FACTORS.size() * vertices + HUB_DEGREE;
  }

  /** A vertex that no edge leads to. */
  int hub() {
    return vertices;
  }

  private int hubStride() {
    return vertices / HUB_DEGREE;
  }

  List<Step> steps(int vertex, boolean forward) {
    if (vertex == hub()) {
      return IntStream.range(0, forward ? HUB_DEGREE : 0)
          .mapToObj(i -> new Step(i * hubStride(), HUB_WEIGHT))
          .toList();
    }
    List<Step> steps = new ArrayList<>();
    for (int factor : FACTORS) {
      int from = forward ? vertex : Math.floorMod(vertex * inverse(factor) - 31, vertices);
      int to = Math.floorMod((from + 31L) * factor, vertices);
      steps.add(new Step(forward ? to : from, 1 + (from + factor) % 9));
    }
    if (!forward && vertex % hubStride() == 0) {
      steps.add(new Step(hub(), HUB_WEIGHT));
    }
    return steps;
  }

  private long inverse(int factor) {
    return BigInteger.valueOf(factor).modInverse(BigInteger.valueOf(vertices)).longValue();
  }

  int seed(int row) {
    return row * seedStride() + 5;
  }

  private int seedStride() {
    return vertices / 327;
  }

  static int rank(int vertex) {
    return vertex % 1_009;
  }

  static boolean isPermitted(int vertex) {
    return vertex % 13 != 0;
  }

  /**
   * Creates the graph {@code g}, and the role {@code reader} from which a policy hides vertices.
   */
  public List<String> statements() {
    String factors = FACTORS.stream().map(f -> "(" + f + ")").collect(Collectors.joining(", "));
    return List.of(
        "CREATE TABLE v (id INT PRIMARY KEY, name VARCHAR UNIQUE, rnk INT, shown BOOLEAN)",
        "CREATE TABLE e (a INT NOT NULL REFERENCES v, b INT NOT NULL REFERENCES v, w INT)",
        "CREATE TABLE seed (n INT PRIMARY KEY, id INT, place VECTOR(2))",
        "INSERT INTO v SELECT i, 'v' || i, MOD(i, 1009), MOD(i, 13) <> 0 FROM generate_series(0, %s) AS s (i)"
            .formatted(vertices),
        "INSERT INTO e SELECT id, MOD(CAST(id + 31 AS BIGINT) * k, %s), 1 + MOD(id + k, 9) FROM v, (VALUES %s) AS f (k) WHERE id < %s"
            .formatted(vertices, factors, hub()),
        "INSERT INTO e SELECT %s, id, %s FROM v WHERE MOD(id, %s) = 0 AND id < %s"
            .formatted(hub(), HUB_WEIGHT, hubStride(), hub()),
        "INSERT INTO seed SELECT i, i * %s + 5, CAST(ARRAY[i, 0] AS VECTOR(2)) FROM generate_series(0, %s) AS s (i)"
            .formatted(seedStride(), SEEDS - 1),
        "CREATE PROPERTY GRAPH g VERTEX TABLES (v) EDGE TABLES"
            + " (e SOURCE KEY (a) REFERENCES v DESTINATION KEY (b) REFERENCES v)",
        "CREATE ROLE reader",
        "GRANT SELECT ON v, e, seed TO reader",
        "GRANT SELECT ON PROPERTY GRAPH g TO reader",
        // EXPLAIN ANALYZE hides its counts from a role that a policy restricts.
        "GRANT pg_read_all_stats TO reader",
        "CREATE POLICY shown ON v USING (shown)",
        "ALTER TABLE v ENABLE ROW LEVEL SECURITY",
        "ANALYZE");
  }
}

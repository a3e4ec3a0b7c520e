package io.phenixdb.executor.database;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The graph of {@link AnchoredQueriesTest}, as statements and as adjacency lists. */
final class AnchoredGraph {
  static final int VERTICES = 20_000;

  /** A vertex that no edge leads to, with an edge to every second other vertex. */
  static final int HUB = VERTICES;

  /** The rows of the table {@code seed}, whose groups are the anchors of queries. */
  static final int SEEDS = 300;

  static final int GROUP_SIZE = 3;

  private static final List<Integer> FACTORS = List.of(7919, 10_007, 15_013, 17_389);

  /** An edge, seen from one end. */
  record Step(int vertex, int weight) {}

  private final List<List<Step>> outgoing = noEdges();
  private final List<List<Step>> incoming = noEdges();

  AnchoredGraph() {
    for (int id = 0; id < VERTICES; id++) {
      for (int factor : FACTORS) {
        connect(id, (id + 31) * factor % VERTICES, 1 + (id + factor) % 9);
      }
      if (id % 2 == 0) {
        connect(HUB, id, 5);
      }
    }
  }

  private static List<List<Step>> noEdges() {
    return Stream.<List<Step>>generate(ArrayList::new).limit(VERTICES + 1).toList();
  }

  private void connect(int from, int to, int weight) {
    outgoing.get(from).add(new Step(to, weight));
    incoming.get(to).add(new Step(from, weight));
  }

  List<Step> steps(int vertex, boolean forward) {
    return (forward ? outgoing : incoming).get(vertex);
  }

  static int seed(int row) {
    return row * 61 + 5;
  }

  static int rank(int vertex) {
    return vertex % 1_009;
  }

  static boolean isPermitted(int vertex) {
    return vertex % 13 != 0;
  }

  static List<String> statements() {
    String factors = FACTORS.stream().map(f -> "(" + f + ")").collect(Collectors.joining(", "));
    return List.of(
        "CREATE TABLE v (id INT PRIMARY KEY, name VARCHAR UNIQUE, rnk INT, shown BOOLEAN)",
        "CREATE TABLE e (a INT NOT NULL REFERENCES v, b INT NOT NULL REFERENCES v, w INT)",
        "CREATE TABLE seed (n INT PRIMARY KEY, id INT, place VECTOR(2))",
        "INSERT INTO v SELECT i, 'v' || i, MOD(i, 1009), MOD(i, 13) <> 0 FROM generate_series(0, %d) AS s (i)"
            .formatted(VERTICES),
        "INSERT INTO e SELECT id, MOD((id + 31) * k, %d), 1 + MOD(id + k, 9) FROM v, (VALUES %s) AS f (k) WHERE id < %d"
            .formatted(VERTICES, factors, HUB),
        "INSERT INTO e SELECT %d, id, 5 FROM v WHERE MOD(id, 2) = 0 AND id < %d"
            .formatted(HUB, HUB),
        "INSERT INTO seed SELECT i, i * 61 + 5, CAST(ARRAY[i, 0] AS VECTOR(2)) FROM generate_series(0, %d) AS s (i)"
            .formatted(SEEDS - 1),
        "CREATE PROPERTY GRAPH g VERTEX TABLES (v) EDGE TABLES"
            + " (e SOURCE KEY (a) REFERENCES v DESTINATION KEY (b) REFERENCES v)",
        "CREATE ROLE reader",
        "GRANT SELECT ON v, e, seed TO reader",
        "GRANT SELECT ON PROPERTY GRAPH g TO reader",
        "CREATE POLICY shown ON v USING (shown)",
        "ALTER TABLE v ENABLE ROW LEVEL SECURITY",
        "ANALYZE");
  }
}

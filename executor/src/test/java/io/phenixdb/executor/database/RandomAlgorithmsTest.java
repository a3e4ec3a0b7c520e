package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Algorithms through SQL on random subgraphs, compared with {@link NaiveGraph}. The graph has an
 * integer and a text key with the same values, and may have policies and uncommitted rows.
 */
@Tag("long")
class RandomAlgorithmsTest {
  private static final int GRAPHS = 12;
  private static final int KEYS = 9;
  private static final String VERTEX = "vertex_table || '(' || id || ')'";

  private record Vertex(String table, int key, boolean hidden, int level) {
    String identifier() {
      return table + "(" + key + ")";
    }
  }

  private record Edge(
      Vertex source, Vertex destination, boolean hidden, int level, @Nullable Integer weight) {}

  /** A subgraph as arguments in SQL, and as the oracle's graph. */
  private record Case(Session session, String arguments, boolean weighted, NaiveGraph graph) {
    Map<String, Double> scores(String function, String result, String more) {
      String sql =
          "SELECT %s, CAST(%s AS DOUBLE) FROM TABLE(%s(%s%s)) WHERE %2$s IS NOT NULL"
              .formatted(VERTEX, result, function, arguments, more);
      return rows(session, sql).stream()
          .collect(Collectors.toMap(row -> (String) row.getFirst(), row -> (Double) row.getLast()));
    }

    void assertScores(Map<String, Double> expected, String function, String result, String more) {
      Map<String, Double> actual = scores(function, result, more);
      String call = function + "(" + arguments + more + ")";
      assertEquals(expected.keySet(), actual.keySet(), call);
      expected.forEach((vertex, score) ->
          assertEquals(score, actual.getOrDefault(vertex, -1.0), 1e-8, vertex + " in " + call));
    }
  }

  @Test
  void algorithmsAgreeWithTheirDefinitions() {
    int compared = 0;
    for (long seed = 0; seed < GRAPHS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
          Session session = database.connect("me")) {
        List<Vertex> vertices = vertices(random);
        List<Edge> edges = edges(vertices, random);
        load(session, vertices, edges, seed % 3 == 0);
        boolean secured = seed % 2 == 0;
        if (secured) {
          run(session, "SET ROLE reader");
        }
        for (int i = 0; i < 3; i++) {
          Case subgraph = subgraph(session, vertices, edges, secured, random);
          compared += subgraph.graph().edges().size();
          check(subgraph, vertices, random);
        }
      }
    }
    assertTrue(compared > 20 * GRAPHS, compared + " edges");
  }

  private static List<Vertex> vertices(SplittableRandom random) {
    List<Vertex> vertices = new ArrayList<>();
    for (String table : List.of("a", "b")) {
      for (int key = 0; key < KEYS; key++) {
        vertices.add(
            new Vertex(
                table, key, key > 0 && random.nextInt(6) == 0, key == 0 ? 9 : random.nextInt(10)));
      }
    }
    return vertices;
  }

  private static List<Edge> edges(List<Vertex> vertices, SplittableRandom random) {
    return Stream.generate(() ->
            new Edge(
                vertices.get(random.nextInt(KEYS)),
                vertices.get(random.nextInt(2 * KEYS)),
                random.nextInt(6) == 0,
                random.nextInt(10),
                random.nextInt(8) == 0 ? null : Integer.valueOf(random.nextInt(5))))
        .limit(10L + random.nextInt(60))
        .toList();
  }

  private static void load(
      Session session, List<Vertex> vertices, List<Edge> edges, boolean uncommitted) {
    run(session, "CREATE TABLE a (id INT PRIMARY KEY, hidden BOOLEAN, level INT)");
    run(session, "CREATE TABLE b (id TEXT PRIMARY KEY, hidden BOOLEAN, level INT)");
    run(session, "CREATE TABLE to_a (s INT, d INT, hidden BOOLEAN, level INT, w INT)");
    run(session, "CREATE TABLE to_b (s INT, d TEXT, w INT, level INT, hidden BOOLEAN)");
    run(
        session,
        "CREATE PROPERTY GRAPH g VERTEX TABLES (a, b) EDGE TABLES ("
            + "to_a SOURCE KEY (s) REFERENCES a (id) DESTINATION KEY (d) REFERENCES a (id), "
            + "to_b SOURCE KEY (s) REFERENCES a (id) DESTINATION KEY (d) REFERENCES b (id))");
    run(session, "CREATE ROLE reader");
    run(session, "GRANT SELECT ON PROPERTY GRAPH g TO reader");
    for (String table : List.of("a", "b", "to_a", "to_b")) {
      run(session, "GRANT SELECT ON " + table + " TO reader");
      run(session, "CREATE POLICY shown ON " + table + " USING (NOT hidden)");
      run(session, "ALTER TABLE " + table + " ENABLE ROW LEVEL SECURITY");
    }
    for (Vertex vertex : vertices.reversed()) {
      run(
          session,
          "INSERT INTO %s VALUES ('%d', %b, %d)"
              .formatted(vertex.table(), vertex.key(), vertex.hidden(), vertex.level()));
    }
    for (int i = 0; i < edges.size(); i++) {
      if (uncommitted && i == edges.size() / 2) {
        run(session, "BEGIN");
      }
      Edge edge = edges.get(i);
      run(
          session,
          "INSERT INTO to_%s (s, d, hidden, level, w) VALUES (%d, '%d', %b, %d, %s)"
              .formatted(
                  edge.destination().table(),
                  edge.source().key(),
                  edge.destination().key(),
                  edge.hidden(),
                  edge.level(),
                  edge.weight()));
    }
  }

  private static Case subgraph(
      Session session,
      List<Vertex> vertices,
      List<Edge> edges,
      boolean secured,
      SplittableRandom random) {
    String direction = List.of("OUT", "IN", "ANY").get(random.nextInt(3));
    int vertexLevel = random.nextInt(3);
    int edgeLevel = random.nextInt(3);
    int factor = random.nextInt(3);
    boolean labelled = random.nextInt(5) == 0;
    String arguments =
        "GRAPH => 'g', DIRECTION => '%s'".formatted(direction)
            + (labelled ? ", VERTEX => 'a'" : "")
            + (vertexLevel > 0 ? ", VERTEX_WHERE => v.level >= " + vertexLevel : "")
            + (edgeLevel > 0 ? ", EDGE_WHERE => e.level >= " + edgeLevel : "")
            + List.of("", ", WEIGHT => 'w'", ", WEIGHT => e.w * 2").get(factor);
    List<Vertex> kept =
        vertices.stream()
            .filter(vertex -> !(secured && vertex.hidden()) && vertex.level() >= vertexLevel)
            .filter(vertex -> !labelled || vertex.table().equals("a"))
            .toList();
    List<NaiveGraph.Edge> followed = new ArrayList<>();
    for (Edge edge : edges) {
      Integer weight = factor == 0 ? Integer.valueOf(1) : edge.weight();
      if (weight != null
          && !(secured && edge.hidden())
          && edge.level() >= edgeLevel
          && kept.containsAll(List.of(edge.source(), edge.destination()))) {
        followed.add(
            new NaiveGraph.Edge(
                edge.source().identifier(),
                edge.destination().identifier(),
                (double) weight * Math.max(1, factor)));
      }
    }
    NaiveGraph graph = new NaiveGraph(kept.stream().map(Vertex::identifier).toList(), followed);
    return new Case(session, arguments, factor > 0, graph.directed(direction));
  }

  private static void check(Case test, List<Vertex> vertices, SplittableRandom random) {
    NaiveGraph graph = test.graph();
    String other = vertices.get(1 + random.nextInt(vertices.size() - 1)).identifier();
    String seeds = ", SEEDS => ARRAY['a(0)', '%s']".formatted(other);
    String strengths = seeds + ", STRENGTHS => ARRAY[1, 3]";
    Map<String, Double> start =
        graph.vertices().contains(other) ? Map.of("a(0)", 1.0, other, 3.0) : Map.of("a(0)", 1.0);
    Map<String, Double> all =
        graph.vertices().stream().collect(Collectors.toMap(vertex -> vertex, _ -> 1.0));
    test.assertScores(graph.pageRank(all, 0.7), "PAGERANK", "score", ", DAMPING => 0.7");
    test.assertScores(
        graph.pageRank(start, 0.7),
        "PERSONALIZED_PAGERANK",
        "score",
        strengths + ", DAMPING => 0.7, TOLERANCE => 1e-13");
    Map<String, Double> exact = graph.pageRank(start, 0.7);
    Map<String, Double> rough =
        test.scores(
            "PERSONALIZED_PAGERANK", "score", strengths + ", DAMPING => 0.7, TOLERANCE => 0.01");
    rough.forEach(
        (vertex, score) -> assertTrue(score <= exact.getOrDefault(vertex, 0.0) + 1e-12, vertex));
    assertEquals(
        1, rough.values().stream().mapToDouble(Double::doubleValue).sum(), 0.01 * rough.size());
    test.assertScores(
        graph.activations(start, 0.0123, 3),
        "SPREAD_ACTIVATION",
        "activation",
        strengths + ", THRESHOLD => 0.0123, MAX_HOPS => 3");
    test.assertScores(graph.distances("a(0)", 1e9), "SSSP", "distance", ", SOURCE => 'a(0)'");
    test.assertScores(
        graph.distances("a(0)", 4), "SSSP", "distance", ", SOURCE => 'a(0)', MAX_DISTANCE => 4");
    if (!test.weighted()) {
      test.assertScores(graph.distances("a(0)", 1e9), "BFS", "depth", ", SOURCE => 'a(0)'");
      test.assertScores(
          graph.distances("a(0)", 2), "BFS", "depth", ", SOURCE => 'a(0)', MAX_HOPS => 2");
    }
    checkSimilarity(
        test,
        start.keySet(),
        seeds,
        List.of("JACCARD", "OVERLAP", "COSINE").get(random.nextInt(3)));
    checkSimilarity(
        test, all.keySet(), "", List.of("JACCARD", "OVERLAP", "COSINE").get(random.nextInt(3)));
    checkCommunities(test);
  }

  /** The best three of each seed. Among equal ones the smaller keys win. */
  private static void checkSimilarity(Case test, Set<String> seeds, String more, String metric) {
    List<String> expected = new ArrayList<>();
    for (String seed : new TreeSet<>(seeds)) {
      test.graph().similarities(seed, metric, test.weighted()).entrySet().stream()
          .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
          .limit(3)
          .forEach(
              match -> expected.add(List.of(seed, match.getKey(), match.getValue()).toString()));
    }
    String sql =
        "SELECT seed, %s, similarity FROM TABLE(NODE_SIMILARITY(%s%s, METRIC => '%s', TOP_K => 3)) ORDER BY 1, 3 DESC, 2"
            .formatted(VERTEX, test.arguments(), more, metric);
    assertEquals(expected, rows(test.session(), sql).stream().map(Object::toString).toList(), sql);
  }

  /** Each vertex is connected, within its community, to the vertex that names it. */
  private static void checkCommunities(Case test) {
    String sql = "SELECT %s, community FROM TABLE(LEIDEN(%s))".formatted(VERTEX, test.arguments());
    Map<String, Set<String>> communities = new HashMap<>();
    for (List<Object> row : rows(test.session(), sql)) {
      communities
          .computeIfAbsent((String) row.getLast(), _ -> new HashSet<>())
          .add((String) row.getFirst());
    }
    assertEquals(
        test.graph().vertices(),
        communities.values().stream().flatMap(Set::stream).sorted().toList(),
        sql);
    communities.forEach((first, members) -> {
      List<NaiveGraph.Edge> inside =
          test.graph().edges().stream()
              .filter(edge ->
                  edge.weight() > 0
                      && members.contains(edge.source())
                      && members.contains(edge.destination()))
              .toList();
      NaiveGraph community = new NaiveGraph(List.copyOf(members), inside).directed("ANY");
      assertEquals(members, community.distances(first, 1e9).keySet(), sql);
    });
  }
}

package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Graph algorithms against their definitions, on a graph with hubs and isolated vertices. */
@Tag("long")
class ScaleFreeGraphTest {
  private static final int VERTICES = 5_000;
  private static final int EDGES = 90_000;
  private static final int ITERATIONS = 30;
  private static final double DAMPING = 0.85;

  @TempDir private Path folder;
  private final BitSet[] out = noEdges();
  private final BitSet[] any = noEdges();

  private static BitSet[] noEdges() {
    return IntStream.range(0, VERTICES).mapToObj(_ -> new BitSet()).toArray(BitSet[]::new);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ANY", "OUT"})
  void algorithmsGiveTheAnswersOfTheirDefinitions(String direction) throws IOException {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      load(session);
      BitSet[] edges = direction.equals("ANY") ? any : out;
      String graph = "GRAPH => 'g', DIRECTION => '" + direction + "'";
      assertColumn(session, "triangles", "TRIANGLES(GRAPH => 'g')", triangles());
      assertColumn(
          session, "MIN(id) OVER (PARTITION BY component)", "WCC(GRAPH => 'g')", components());
      assertColumn(session, "depth", "BFS(" + graph + ", SOURCE => 0)", depths(edges, 0));
      assertColumn(
          session,
          "score",
          "PAGERANK(" + graph + ", TOLERANCE => 0, ITERATIONS => " + ITERATIONS + ")",
          ranks(edges));
    }
  }

  /** A vertex without a value counts as -1. */
  private static void assertColumn(Session session, String column, String call, double[] expected) {
    double[] found = filled(-1);
    for (List<Object> row :
        rows(session, "SELECT id, COALESCE(" + column + ", -1) FROM TABLE(" + call + ") AS t")) {
      found[(Integer) row.getFirst()] = ((Number) row.getLast()).doubleValue();
    }
    assertArrayEquals(expected, found, 1e-9, call);
  }

  private static double[] filled(double value) {
    double[] values = new double[VERTICES];
    Arrays.fill(values, value);
    return values;
  }

  private double[] triangles() {
    return Arrays.stream(any)
        .mapToDouble(near ->
            near.stream().flatMap(next -> any[next].stream()).filter(near::get).count() / 2.0)
        .toArray();
  }

  /** The least vertex of each vertex's component. */
  private double[] components() {
    double[] least = filled(-1);
    IntStream.range(0, VERTICES)
        .forEach(start -> {
          if (least[start] < 0) {
            double[] depths = depths(any, start);
            Arrays.setAll(least, vertex -> depths[vertex] < 0 ? least[vertex] : start);
          }
        });
    return least;
  }

  private static double[] depths(BitSet[] edges, int source) {
    double[] depths = filled(-1);
    depths[source] = 0;
    Deque<Integer> queue = new ArrayDeque<>(List.of(source));
    while (queue.poll() instanceof Integer from) {
      for (int to : edges[from].stream().toArray()) {
        if (depths[to] < 0) {
          depths[to] = depths[from] + 1;
          queue.add(to);
        }
      }
    }
    return depths;
  }

  private static double[] ranks(BitSet[] edges) {
    double[] ranks = filled(1.0 / VERTICES);
    for (int i = 0; i < ITERATIONS; i++) {
      double[] before = ranks;
      double dangling =
          IntStream.range(0, VERTICES)
              .filter(v -> edges[v].isEmpty())
              .mapToDouble(v -> before[v])
              .sum();
      ranks = filled((1 - DAMPING + DAMPING * dangling) / VERTICES);
      for (int from = 0; from < VERTICES; from++) {
        int[] targets = edges[from].stream().toArray();
        for (int to : targets) {
          ranks[to] += DAMPING * before[from] / targets.length;
        }
      }
    }
    return ranks;
  }

  /** Each bit is set with a probability of a quarter, as in the R-MAT generator. */
  private static int skewed(Random random) {
    return random.nextInt(VERTICES) & random.nextInt();
  }

  private void load(Session session) throws IOException {
    Random random = new Random(1);
    StringBuilder edges = new StringBuilder();
    for (int id = 0; id < EDGES; id++) {
      int from = skewed(random);
      int to = skewed(random);
      if (from != to && !any[from].get(to)) {
        out[from].set(to);
        any[from].set(to);
        any[to].set(from);
        edges.append(id + "," + from + "," + to + "\n");
      }
    }
    run(session, "CREATE TABLE v (id INT PRIMARY KEY)");
    run(session, "INSERT INTO v SELECT generate_series(0, " + (VERTICES - 1) + ")");
    run(session, "CREATE TABLE e (id INT PRIMARY KEY, a INT NOT NULL, b INT NOT NULL)");
    run(session, "COPY e FROM '" + Files.writeString(folder.resolve("e.csv"), edges) + "'");
    run(
        session,
        "CREATE PROPERTY GRAPH g VERTEX TABLES (v) EDGE TABLES (e SOURCE KEY (a) REFERENCES v (id)"
            + " DESTINATION KEY (b) REFERENCES v (id))");
  }
}

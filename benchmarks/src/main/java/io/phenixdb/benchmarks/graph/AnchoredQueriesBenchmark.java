package io.phenixdb.benchmarks.graph;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Rounds;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * Queries that start at a few vertices, on random graphs of 2 and 20 million edges with the same
 * degrees. Their time should not grow with the graph.
 */
public final class AnchoredQueriesBenchmark implements Benchmark {
  private static final int DEGREE = 10;
  private static final int ANCHORS = 1_000;
  private static final String TABLE = "GRAPH_TABLE (net MATCH %s COLUMNS (a.id AS a, b.id AS b))";

  /** Each parameter is a vertex. */
  private enum Shape {
    ONE_EDGE("%s", "(a WHERE a.id = ?)->(b WHERE b.kind < 5)"),
    TWO_EDGES("%s", "(a WHERE a.id = ?)-[e WHERE e.weight < 50]->()-(b)"),
    EDGE_TEST("%s", "(a WHERE a.id = ?)-(b WHERE b.id = ?)"),
    FAR_END_OUTSIDE("%s WHERE b = ?", "(a)->{1,2}(b)"),
    ARRAY_OF_STARTS("%s", "(a WHERE a.id = ANY (ARRAY[?, ?]))->()->(b)"),
    LATERAL("(VALUES (?), (?), (?)) AS seed (id), %s", "(a WHERE a.id = seed.id)->{1,2}(b)"),
    EXISTS(
        "node n WHERE n.id = ? AND EXISTS (SELECT FROM %s WHERE b = n.id)",
        "(a WHERE a.kind = 3)->{2}(b)"),
    PATH_CONDITION(
        "%s",
        "TRAIL (a WHERE a.id = ?)((x)-[e]->(y) WHERE e.weight < 50 AND y.kind <> x.kind){1,3}(b)"),
    SHORTEST("%s", "ANY SHORTEST (a WHERE a.id = ?)->{1,4}(b WHERE b.id = ?)"),
    CHEAPEST(
        "%s", "ANY CHEAPEST (a WHERE a.id = ?)-[e WHERE e.weight < 60 COST e.weight]->{1,2}(b)");

    private final String sql;

    Shape(String from, String pattern) {
      this.sql = "SELECT count(*) FROM " + from.formatted(TABLE.formatted(pattern));
    }
  }

  @Override
  public String name() {
    return "anchored";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    int vertices = bench.scale().isQuick() ? 100 : 200_000;
    List<Measurement> figures = new ArrayList<>();
    try (Connection small = SqlEngines.phenixOnDisk(bench.newDirectory("small")).connect();
        Connection large = SqlEngines.phenixOnDisk(bench.newDirectory("large")).connect()) {
      bench.say("loading");
      load(small, vertices);
      load(large, 10 * vertices);
      for (Shape shape : Shape.values()) {
        bench.say(title(shape));
        // The small graph goes last, so that no time for compilation flatters the ratio.
        var unused = measure(bench, small, vertices, shape);
        Measurement after = measure(bench, large, 10 * vertices, shape);
        Measurement before = measure(bench, small, vertices, shape);
        double growth = after.value().median() / before.value().median();
        figures.addAll(List.of(before, after));
        figures.add(
            Measurement.single(title(shape) + ", growth", SqlEngines.PHENIX, growth, "x")
                .withGoal(Goal.atMost(2)));
      }
    }
    return figures;
  }

  private static Measurement measure(
      Workbench bench, Connection connection, int vertices, Shape shape) throws Exception {
    boolean quick = bench.scale().isQuick();
    int anchors = quick ? 5 : ANCHORS;
    try (PreparedStatement query = connection.prepareStatement(shape.sql)) {
      Rounds rounds =
          Rounds.measure(round(query, vertices, anchors), quick ? 0 : 15, bench.scale().rounds());
      return Measurement.of(
          title(shape) + ", " + DEGREE * vertices + " edges",
          SqlEngines.PHENIX,
          rounds.seconds().times(1e6 / anchors),
          "us");
    }
  }

  /** Each round has new anchors, so that the CPU's caches do not hold their neighbourhoods. */
  private static Operation round(PreparedStatement query, int vertices, int anchors)
      throws SQLException {
    Random random = new Random(7);
    int parameters = query.getParameterMetaData().getParameterCount();
    return () -> {
      for (int run = 0; run < anchors; run++) {
        for (int i = 1; i <= parameters; i++) {
          query.setInt(i, random.nextInt(vertices));
        }
        try (ResultSet rows = query.executeQuery()) {
          rows.next();
        }
      }
    };
  }

  private static void load(Connection connection, int vertices) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql :
          List.of(
              "CREATE TABLE node (id INT PRIMARY KEY, kind INT)",
              "CREATE TABLE link (a INT, b INT, weight INT)",
              "INSERT INTO node SELECT i, i % 10 FROM generate_series(0, " + (vertices - 1) + ") i",
              // Squares modulo a prime give the same scattered destinations in each run.
              "INSERT INTO link SELECT i %% %1$s, CAST(i * i %% 2147483647 AS BIGINT) * 48271 %% 2147483647 %% %1$s, i * 37 %% 101 FROM generate_series(1, CAST(%2$s AS BIGINT)) i"
                  .formatted(vertices, DEGREE * vertices),
              "CREATE PROPERTY GRAPH net VERTEX TABLES (node) EDGE TABLES"
                  + " (link SOURCE KEY (a) REFERENCES node DESTINATION KEY (b) REFERENCES node)",
              "ANALYZE",
              "CHECKPOINT")) {
        statement.execute(sql);
      }
    }
  }

  private static String title(Shape shape) {
    return shape.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}

package io.phenixdb.benchmarks.vector;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Searches a table that is distributed by similarity, beside one that is distributed by its key.
 */
public final class SimilarityShardsBenchmark implements Benchmark {
  private static final int SHARDS = 16;
  private static final int QUICK_SHARDS = 4;
  private static final int NEIGHBOURS = 10;
  private static final Pattern ASKED = Pattern.compile("shards: (?:the nearest|all) (\\d+)");

  @Override
  public String name() {
    return "similarity";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    boolean quick = bench.scale().isQuick();
    int queries = bench.scale().queries();
    Optional<VectorData> fashion =
        quick ? Optional.empty() : VectorData.fashion(queries, NEIGHBOURS);
    VectorData data =
        fashion.orElseGet(() -> VectorData.mixture(bench.scale().vectors(), queries, NEIGHBOURS));
    int shards = quick ? QUICK_SHARDS : SHARDS;
    List<Measurement> figures = new ArrayList<>();
    for (String distribution : List.of("BY (id)", "BY SIMILARITY (embedding)")) {
      bench.say(data.name() + " " + distribution);
      SqlEngine engine = SqlEngines.phenixOnDisk(bench.newDirectory("similarity"));
      try (Connection connection = engine.connect();
          Statement statement = connection.createStatement()) {
        VectorTable.create(connection, data.vectors());
        statement.execute("ALTER DATABASE ADD SHARDS " + shards);
        statement.execute("ALTER TABLE sample SET DISTRIBUTED " + distribution);
        VectorTable.createIndex(connection);
        String name = data.name() + " " + distribution + ", ";
        figures.addAll(search(connection, data, name));
        figures.add(
            Measurement.single(
                name + "shards asked",
                SqlEngines.PHENIX,
                asked(statement, data.queries()[0]),
                "of " + shards));
        figures.add(
            Measurement.single(
                name + "largest shard / mean", SqlEngines.PHENIX, skew(statement), "x"));
      }
      engine.end();
    }
    return figures;
  }

  /** The last of three passes counts. */
  private static List<Measurement> search(Connection connection, VectorData data, String name)
      throws SQLException {
    int queries = data.queries().length;
    double recall = 0;
    long start = 0;
    try (PreparedStatement select = VectorTable.select(connection, NEIGHBOURS)) {
      for (int pass = 0; pass < 3; pass++) {
        recall = 0;
        start = System.nanoTime();
        for (int query = 0; query < queries; query++) {
          recall +=
              data.truth()
                  .recall(query, VectorTable.ids(select, data.queries()[query], NEIGHBOURS));
        }
      }
    }
    return List.of(
        Measurement.single(
            name + "search", SqlEngines.PHENIX, (System.nanoTime() - start) / 1e3 / queries, "us"),
        Measurement.single(name + "recall", SqlEngines.PHENIX, recall / queries, "")
            .withGoal(Goal.atLeast(0.95)));
  }

  private static int asked(Statement statement, float[] query) throws SQLException {
    String sql =
        "EXPLAIN SELECT id FROM sample ORDER BY embedding <-> '%s' LIMIT %s"
            .formatted(Arrays.toString(query), NEIGHBOURS);
    try (ResultSet plan = statement.executeQuery(sql)) {
      while (plan.next()) {
        Matcher remark = ASKED.matcher(plan.getString(1));
        if (remark.find()) {
          return Integer.parseInt(remark.group(1));
        }
      }
    }
    throw new IllegalStateException("the plan names no shards");
  }

  private static double skew(Statement statement) throws SQLException {
    try (ResultSet skew =
        statement.executeQuery(
            "SELECT MAX(row_count) / AVG(row_count) FROM sys.shards WHERE shard > 0")) {
      if (!skew.next()) {
        throw new IllegalStateException("there are no shards");
      }
      return skew.getDouble(1);
    }
  }
}

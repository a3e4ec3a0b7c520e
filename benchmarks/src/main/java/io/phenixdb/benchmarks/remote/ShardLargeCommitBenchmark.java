package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * The longest wait of a client's small updates, while another one commits a million rows of about
 * 120 bytes on the same shard. The cluster has three nodes.
 */
public final class ShardLargeCommitBenchmark implements Benchmark {
  private static final int ROWS = 1_000_000;
  private static final int QUICK_ROWS = 10_000;

  @Override
  public String name() {
    return "large-commit";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    int rows = bench.scale().isQuick() ? QUICK_ROWS : ROWS;
    return CounterCluster.measure(
        bench,
        1,
        cluster -> {
          cluster
              .admin()
              .execute(
                  "CREATE TABLE event (tenant INT, id INT, note VARCHAR, PRIMARY KEY (tenant, id))"
                      + " DISTRIBUTED BY (tenant)");
          try (Connection loader = DriverManager.getConnection(cluster.servers().url());
              Statement load = loader.createStatement()) {
            loader.setAutoCommit(false);
            List<Measurement> figures = new ArrayList<>();
            for (String sql :
                List.of(
                    "INSERT INTO event SELECT 1, x, repeat(md5(CAST(x AS VARCHAR)), 3) FROM generate_series(1, %s) g (x)"
                        .formatted(rows),
                    "UPDATE event SET note = upper(note)",
                    "DELETE FROM event")) {
              if (load.executeUpdate(sql) != rows) {
                throw new IllegalStateException("another number of rows than " + rows + ": " + sql);
              }
              ShardClient.Phase phase = cluster.client().during(loader::commit);
              String name = "commit of a large " + sql.substring(0, sql.indexOf(' '));
              figures.add(CounterCluster.figure(name, phase.seconds(), "s"));
              figures.add(
                  CounterCluster.figure(
                          "slowest update beside the " + name, phase.longestMillis(), "ms")
                      .withGoal(Goal.atMost(1_000)));
            }
            return figures;
          }
        });
  }
}

package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * A workload that lures the tuner into an index that hurts. Long texts are rewritten much more
 * often than they are searched, and the advisor's estimate assumes short ones.
 */
final class PlantedIndexBenchmark implements Benchmark {
  private static final int ROWS = 1_000;
  private static final int WORDS = 100;
  private static final int UPDATES_A_SEARCH = 3;

  @Override
  public String name() {
    return "auto-planted";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    boolean quick = bench.scale().isQuick();
    try (TunedDatabase indexed = TunedDatabase.open(name() + "-indexed");
        TunedDatabase tuned = TunedDatabase.open(name() + "-tuned")) {
      Operation withIndex = load(indexed.terminal());
      Operation own = load(tuned.terminal());
      indexed
          .terminal()
          .define(List.of("CREATE INDEX ON note USING gin (to_tsvector('english', body))"));
      Summary share = Pairs.percentOf(withIndex, own, quick ? 1 : 15, Duration.ZERO);
      tuned.set("auto_tune = on");
      boolean rejected = tuned.runUntil(own, "rejected", Duration.ofSeconds(quick ? 1 : 90));
      tuned.tellDecisions(bench);
      int count = rejected && tuned.indexBytes() == 0 ? 1 : 0;
      return List.of(
          Measurement.of(
              "planted index, throughput with it, of that without", SqlEngines.PHENIX, share, "%"),
          Measurement.single(
                  "planted index, tried and rejected", SqlEngines.PHENIX, count, "indexes")
              .withGoal(Goal.atLeast(1)));
    }
  }

  /** Returns the unit of work. Its writes are in explicit transactions, which index at commit. */
  private static Operation load(Terminal terminal) throws SQLException {
    terminal.define(
        List.of(
            "CREATE TABLE note (id INT PRIMARY KEY, revision INT, body TEXT)",
            String.format(
                Locale.ROOT,
                ("INSERT INTO note SELECT i, 0, STRING_AGG('word' || i * j %% 5003, ' ') FROM"
                    + " generate_series(1, %d) AS g (i), generate_series(1, %d) AS h (j) GROUP BY i"),
                ROWS,
                WORDS)));
    return () -> {
      for (int i = 0; i < UPDATES_A_SEARCH; i++) {
        terminal.transaction(
            true, () -> terminal.update("UPDATE note SET revision = revision + 1") == ROWS);
      }
      terminal.transaction(
          false,
          () ->
              !terminal
                  .rows(
                      "SELECT id FROM note WHERE to_tsvector('english', body) @@ plainto_tsquery('english', 'word7')")
                  .isEmpty());
    };
  }
}

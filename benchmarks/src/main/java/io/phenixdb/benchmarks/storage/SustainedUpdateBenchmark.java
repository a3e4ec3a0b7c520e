package io.phenixdb.benchmarks.storage;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Updates by key on one thread for a minute, so that the removal of old row versions is included.
 * The table has a secondary index, and each update is a transaction of its own. The database is in
 * memory. SQLite has no background work, so it runs for a shorter time.
 */
public final class SustainedUpdateBenchmark implements Benchmark {
  private static final String NAME = "sustained updates by key";
  private static final Duration OWN_TIME = Duration.ofSeconds(60);
  private static final Duration PEER_TIME = Duration.ofSeconds(10);

  @Override
  public String name() {
    return "sustained-updates";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    List<Measurement> measurements = new ArrayList<>();
    for (SqlEngine engine : SqlEngines.inMemory("sustained_updates", bench.peers())) {
      boolean own = engine.name().equals(SqlEngines.PHENIX);
      if (own || engine.name().equals("SQLite")) {
        bench.say(engine.name());
        Duration time = own ? OWN_TIME : PEER_TIME;
        measurements.addAll(
            measure(
                engine,
                AccountTable.rows(bench.scale()),
                bench.scale().isQuick() ? time.dividedBy(200) : time));
      }
    }
    PeerRatio.ofRates(measurements, NAME, 0.8).ifPresent(measurements::add);
    return measurements;
  }

  private static List<Measurement> measure(SqlEngine engine, int rows, Duration time)
      throws SQLException {
    SplittableRandom random = new SplittableRandom(42);
    try (Connection connection = engine.connect();
        Statement statement = connection.createStatement()) {
      AccountTable.load(engine, connection, rows);
      statement.execute("CREATE INDEX account_owner ON account (owner)");
      try (PreparedStatement update = connection.prepareStatement(AccountTable.UPDATE)) {
        AccountTable.update(update, 0); // Loads the classes.
        long count = 0;
        long longest = 0;
        long start = System.nanoTime();
        long now = start;
        for (; now - start < time.toNanos(); count++) {
          long before = now;
          AccountTable.update(update, random.nextInt(rows));
          now = System.nanoTime();
          longest = Math.max(longest, now - before);
        }
        AccountTable.expectRows(connection, rows);
        Measurement pause =
            Measurement.single(NAME + ", longest", engine.name(), longest / 1e6, "ms");
        return List.of(
            Measurement.single(NAME, engine.name(), count * 1e9 / (now - start), "1/s"),
            engine.name().equals(SqlEngines.PHENIX) ? pause.withGoal(Goal.atMost(100)) : pause);
      }
    }
  }
}

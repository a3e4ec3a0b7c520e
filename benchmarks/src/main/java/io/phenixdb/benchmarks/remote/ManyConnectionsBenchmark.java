package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Clients;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.OpenLoop;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Throughput;
import io.phenixdb.benchmarks.sql.ItemTable;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A thousand connections to one server, each with a prepared select by key. A closed loop finds the
 * peak throughput, and an open loop then runs at 70 % of it. Any error ends the benchmark. Server
 * and clients share the process and thus the cores.
 */
public final class ManyConnectionsBenchmark implements Benchmark {
  private static final int CONNECTIONS = 1_000;
  private static final int QUICK_CONNECTIONS = 20;
  private static final double LOAD = 0.7;
  private static final int MILLIS = 8_000;

  @Override
  public String name() {
    return "many-connections";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    int count = bench.scale().isQuick() ? QUICK_CONNECTIONS : CONNECTIONS;
    int rows = bench.scale().rows();
    try (DatabaseServer server = DatabaseServer.phenix()) {
      try (Clients connections = new Clients()) {
        List<Operation> selects = new ArrayList<>();
        for (int i = 0; i < count; i++) {
          Connection connection = connections.add(server.connect());
          if (i == 0) {
            ItemTable.create(connection);
            ItemTable.insert(connection, 0, rows);
          }
          PreparedStatement statement = ItemTable.prepareSelect(connection);
          SplittableRandom random = new SplittableRandom(i);
          selects.add(() -> ItemTable.select(statement, random.nextInt(rows)));
        }
        bench.say("without a pause");
        double most =
            Throughput.measure(selects, bench.scale().storageSampling()).perSecond().median();
        bench.say("at fixed times");
        long millis = bench.scale().isQuick() ? bench.scale().sampling().sampleMillis() : MILLIS;
        Latencies latencies = new OpenLoop(LOAD * most, millis, millis).measure(selects);
        return List.of(
            single(count + " connections, selects at 70 %", LOAD * most, "1/s"),
            single(count + " connections, p50", latencies.micros(0.5), "us"),
            single(count + " connections, p99", latencies.micros(0.99), "us")
                .withGoal(Goal.atMost(20_000)));
      }
    }
  }

  private static Measurement single(String name, double value, String unit) {
    return Measurement.single(name, SqlEngines.PHENIX, value, unit);
  }
}

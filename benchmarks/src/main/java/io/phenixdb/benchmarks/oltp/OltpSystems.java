package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Ratios;
import io.phenixdb.benchmarks.remote.DatabaseServer;
import io.phenixdb.benchmarks.remote.PostgresServer;
import io.phenixdb.benchmarks.remote.ServerProcess;
import io.phenixdb.benchmarks.suite.Workbench;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a benchmark on one system after the other, each with its data in files. Servers have a
 * process of their own and are reached through PostgreSQL's driver.
 */
final class OltpSystems {
  private static final String SERVER = "PhenixDB server";
  private static final String POSTGRES = "PostgreSQL";

  private OltpSystems() {}

  /** What is measured on an empty database. */
  @FunctionalInterface
  interface Run {
    List<Measurement> on(SqlEngine engine) throws Exception;
  }

  /**
   * The measurements of all systems that are wanted, by name.
   *
   * @param goal gives the goal of the server's figure divided by PostgreSQL's, or null
   */
  static List<Measurement> measure(
      Workbench bench, Run run, Function<Measurement, @Nullable Goal> goal) throws Exception {
    List<Measurement> measurements = new ArrayList<>();
    if (bench.wants(SERVER)) {
      List<String> flags =
          bench.scale().isQuick()
              ? List.of("-XX:TieredStopAtLevel=1")
              : List.of("-Xms2g", "-Xmx2g", "-XX:+AlwaysPreTouch");
      try (DatabaseServer server =
          ServerProcess.phenixForPostgres(bench.newDirectory("oltp"), flags)) {
        measurements.addAll(run.on(new SqlEngine(SERVER, server.url(), List.of())));
      }
    }
    if (bench.peers() && bench.wants(POSTGRES)) {
      try (DatabaseServer server = PostgresServer.start()) {
        if (server == null) {
          bench.say(POSTGRES + " is left out: it is not installed");
        } else {
          measurements.addAll(run.on(new SqlEngine(POSTGRES, server.url(), List.of())));
        }
      }
    }
    for (SqlEngine engine : SqlEngines.onDisk(bench.newDirectory("oltp"), bench.peers())) {
      if (bench.wants(engine.name())) {
        measurements.addAll(run.on(waitingForLocks(engine)));
      }
    }
    measurements.addAll(Ratios.of(measurements, SERVER, POSTGRES, goal));
    measurements.sort(Comparator.comparing(Measurement::name));
    return measurements;
  }

  /** H2's default lock timeout is one second. */
  private static SqlEngine waitingForLocks(SqlEngine engine) {
    return engine.url().startsWith("jdbc:h2:")
        ? new SqlEngine(engine.name(), engine.url() + ";LOCK_TIMEOUT=60000", engine.settings())
        : engine;
  }
}

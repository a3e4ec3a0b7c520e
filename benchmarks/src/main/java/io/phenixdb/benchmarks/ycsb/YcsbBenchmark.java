package io.phenixdb.benchmarks.ycsb;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.ClosedLoop;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Ratios;
import io.phenixdb.benchmarks.measure.Sampling;
import io.phenixdb.benchmarks.remote.DatabaseServer;
import io.phenixdb.benchmarks.remote.PostgresServer;
import io.phenixdb.benchmarks.remote.ServerProcess;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The six workloads, one after the other on one table of 100,000 records, for one server after the
 * other. Each server has a process of its own and keeps the table in files. Eight clients run in a
 * {@link ClosedLoop}.
 */
public final class YcsbBenchmark implements Benchmark {
  private static final int CLIENTS = 8;
  private static final String POSTGRES = "PostgreSQL";

  private static final Duration WARMUP = Duration.ofSeconds(20);
  private static final Sampling REHEARSAL = new Sampling(100, 1_000, 1);

  @Override
  public String name() {
    return "ycsb";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    List<String> flags =
        bench.scale().isQuick()
            ? List.of("-XX:TieredStopAtLevel=1")
            : List.of("-Xms2g", "-Xmx2g", "-XX:+AlwaysPreTouch", "-XX:+UseTransparentHugePages");
    List<Measurement> measurements = new ArrayList<>();
    if (bench.wants(SqlEngines.PHENIX)) {
      try (DatabaseServer server = ServerProcess.phenix(bench.newDirectory("ycsb"), flags)) {
        measurements.addAll(measure(server, bench));
      }
    }
    if (bench.wants(ServerProcess.POSTGRES_PORT)) {
      try (DatabaseServer server =
          ServerProcess.phenixForPostgres(bench.newDirectory("ycsb"), flags)) {
        measurements.addAll(measure(server, bench));
      }
    }
    if (bench.peers() && bench.wants("H2")) {
      try (DatabaseServer server = ServerProcess.h2(bench.newDirectory("ycsb"), flags)) {
        measurements.addAll(measure(server, bench));
      }
    }
    if (bench.peers() && bench.wants(POSTGRES)) {
      try (DatabaseServer server = PostgresServer.start()) {
        if (server == null) {
          bench.say(POSTGRES + " is left out: it is not installed");
        } else {
          measurements.addAll(measure(server, bench));
        }
      }
    }
    for (String own : List.of(SqlEngines.PHENIX, ServerProcess.POSTGRES_PORT)) {
      measurements.addAll(Ratios.of(measurements, own, POSTGRES, Ratios::noLowerRate));
    }
    measurements.sort(Comparator.comparing(Measurement::name));
    return measurements;
  }

  private static List<Measurement> measure(DatabaseServer server, Workbench bench)
      throws Exception {
    Records records = new Records(bench.scale().rows());
    List<Measurement> measurements = new ArrayList<>();
    List<Client> clients = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(server.url())) {
      Client.createTable(connection);
      for (int i = 0; i < CLIENTS; i++) {
        clients.add(new Client(DriverManager.getConnection(server.url()), records, i));
      }
      bench.say(server.name() + ": loading");
      clients.getFirst().load();
      bench.say(server.name() + ": warming up");
      if (!bench.scale().isQuick()) {
        warmUp(clients);
      }
      for (Workload workload : Workload.values()) {
        bench.say(server.name() + ": " + workload.title());
        measurements.addAll(
            measure(server.name(), workload, clients, bench.scale().sustainedSampling()));
      }
      clients.getFirst().checkCount();
    } finally {
      for (Client client : clients) {
        client.close();
      }
    }
    return measurements;
  }

  /** Concurrent clients take code paths that a single one does not, which causes recompilation. */
  private static void warmUp(List<Client> clients) throws Exception {
    warmUp(clients.getFirst());
    for (Workload workload : Workload.values()) {
      measure("", workload, clients, REHEARSAL);
    }
    warmUp(clients.getFirst());
  }

  /** One client alone: eight would leave the compilers of two JVMs no processor. */
  private static void warmUp(Client client) throws SQLException {
    long start = System.nanoTime();
    do {
      for (Workload workload : Workload.values()) {
        client.request(workload);
      }
    } while (System.nanoTime() - start < WARMUP.toNanos());
  }

  private static List<Measurement> measure(
      String engine, Workload workload, List<Client> clients, Sampling sampling) throws Exception {
    List<Operation> requests =
        clients.stream().<Operation>map(client -> () -> client.request(workload)).toList();
    return ClosedLoop.measure(workload.title(), engine, requests, sampling);
  }
}

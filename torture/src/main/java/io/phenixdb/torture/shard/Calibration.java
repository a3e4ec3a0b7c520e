package io.phenixdb.torture.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.server.demo.LocalCluster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures {@link Costs} on five real processes, from each kind of transaction alone. It also
 * measures the mixed workload, which the simulation then has to predict. Used for one run.
 */
final class Calibration {
  static final int NODES = 5;
  static final int SHARDS = 10;
  private static final int GROUPS = NODES;

  /** Enough to saturate a small machine. */
  static final int CLIENTS = 16;

  /** The workloads alternate often, so that a drift of the machine affects all alike. */
  private static final int ROUNDS = 12;

  private static final int WARM_UP_ROUNDS = 4;

  private static final int SYNCS = 200;

  /** Five optimizing compilers on one machine would be measured in place of the database. */
  private static final List<String> JVM_FLAGS = List.of("-XX:TieredStopAtLevel=1", "-Xmx400m");

  private final Statement admin;
  private final List<AccountClient> clients = new ArrayList<>();

  /**
   * What was measured.
   *
   * @param usableCores the CPU that the processes got while they wrote; the kernel's own work and
   *     waits for the disk take the rest
   * @param mixedPerSecond the real transactions a second of the mixed workload
   */
  record Result(Costs costs, double usableCores, double mixedPerSecond) {}

  /** What a stretch of time has done and taken. */
  private record Sample(
      double micros,
      double transactions,
      double serverMicros,
      double clientMicros,
      double entries) {
    Sample plus(Sample other) {
      return new Sample(
          micros + other.micros,
          transactions + other.transactions,
          serverMicros + other.serverMicros,
          clientMicros + other.clientMicros,
          entries + other.entries);
    }

    double cpuEach(double idleCores) {
      return (serverMicros - idleCores * micros) / transactions;
    }

    double entriesEach() {
      return entries / transactions;
    }
  }

  private Calibration(Statement admin) {
    this.admin = admin;
  }

  static Result run(Path folder, Duration length) throws Exception {
    List<String> zones = IntStream.range(0, NODES).mapToObj(SimulatedPlacement::zone).toList();
    try (LocalCluster cluster =
            LocalCluster.startAt(
                folder,
                LocalCluster.Place.inZones(zones, JVM_FLAGS),
                List.of("--election-timeout-ms", "3000"));
        Connection connection = DriverManager.getConnection(cluster.url());
        Statement admin = connection.createStatement()) {
      admin.execute("ALTER DATABASE ADD SHARDS " + SHARDS);
      AccountClient.createTables(admin);
      Calibration calibration = new Calibration(admin);
      Properties routed = new Properties();
      routed.setProperty("routing", "transactions");
      List<Connection> connections = new ArrayList<>();
      try {
        for (int i = 0; i < CLIENTS; i++) {
          connections.add(DriverManager.getConnection(cluster.url(), routed));
          calibration.clients.add(new AccountClient(connections.getLast(), i));
        }
        return calibration.measure(
            length.dividedBy((long) ROUNDS * Workload.values().length + 1), syncMicros(folder));
      } finally {
        for (Connection each : connections) {
          each.close();
        }
      }
    }
  }

  private Result measure(Duration phase, double syncMicros) throws Exception {
    Map<Workload, Sample> samples = new EnumMap<>(Workload.class);
    for (int round = 0; round < ROUNDS; round++) {
      for (Workload workload : Workload.values()) {
        Sample sample = sample(workload, CLIENTS, phase);
        if (round >= WARM_UP_ROUNDS) {
          samples.merge(workload, sample, Sample::plus);
        }
      }
    }
    Sample rest = sample(Workload.READ, 0, phase);
    Sample mixed = requireNonNull(samples.get(Workload.MIXED));
    Sample writes =
        requireNonNull(samples.get(Workload.UPDATE))
            .plus(requireNonNull(samples.get(Workload.TRANSFER)));
    return new Result(
        costs(samples, rest.serverMicros() / rest.micros(), syncMicros),
        (writes.serverMicros() + writes.clientMicros()) / writes.micros(),
        mixed.transactions() * 1e6 / mixed.micros());
  }

  /**
   * Each workload adds one unknown: a read the statement, an update the entry, a transfer the
   * calls.
   */
  private static Costs costs(Map<Workload, Sample> samples, double idleCores, double syncMicros) {
    Sample read = requireNonNull(samples.get(Workload.READ));
    Sample update = requireNonNull(samples.get(Workload.UPDATE));
    Sample transfer = requireNonNull(samples.get(Workload.TRANSFER));
    double statement = read.cpuEach(idleCores);
    double entry = (update.cpuEach(idleCores) - statement) / update.entriesEach();
    if (!(statement > 0 && entry > 0)) {
      throw new IllegalStateException(
          "the measurements are too noisy; calibrate for longer on an idle machine");
    }
    double calls = SimulatedTraffic.CALLS_PER_REMOTE_BRANCH * (1 - 1.0 / NODES);
    double call =
        (transfer.cpuEach(idleCores) - 3 * statement - entry * transfer.entriesEach()) / calls;
    return new Costs(
        read.clientMicros() / read.transactions(),
        statement,
        entry,
        Math.max(0, call),
        forEachGroup(samples, Workload.SEARCH, idleCores, statement),
        forEachGroup(samples, Workload.HOPS, idleCores, statement),
        syncMicros,
        idleCores / (NODES + 3 * GROUPS));
  }

  private static double forEachGroup(
      Map<Workload, Sample> samples, Workload workload, double idleCores, double statement) {
    return Math.max(0, requireNonNull(samples.get(workload)).cpuEach(idleCores) - statement)
        / GROUPS;
  }

  private Sample sample(Workload workload, int clientCount, Duration phase) throws Exception {
    ProcessHandle self = ProcessHandle.current();
    long entries = entries();
    double servers = cpuMicros(self.children());
    double own = cpuMicros(Stream.of(self));
    long start = System.nanoTime();
    long end = start + phase.toNanos();
    long transactions = 0;
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<Long>> counts =
          clients.stream()
              .limit(clientCount)
              .map(client -> threads.submit(() -> client.run(workload, end)))
              .toList();
      Thread.sleep(phase);
      for (Future<Long> count : counts) {
        transactions += count.get();
      }
    }
    return new Sample(
        (System.nanoTime() - start) / 1e3,
        (double) transactions,
        cpuMicros(self.children()) - servers,
        cpuMicros(Stream.of(self)) - own,
        (double) (entries() - entries));
  }

  private static double cpuMicros(Stream<ProcessHandle> processes) {
    return processes
        .mapToDouble(process -> process.info().totalCpuDuration().orElseThrow().toNanos() / 1e3)
        .sum();
  }

  private long entries() throws SQLException {
    try (ResultSet sum =
        admin.executeQuery(
            "SELECT SUM(n) FROM (SELECT MAX(applied_index) AS n FROM sys.shard_replicas GROUP BY shard_group) AS s")) {
      sum.next();
      return sum.getLong(1);
    }
  }

  private static double syncMicros(Path folder) throws IOException {
    try (FileChannel file =
        FileChannel.open(
            folder.resolve("sync"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      long start = System.nanoTime();
      for (int i = 0; i < SYNCS; i++) {
        file.write(ByteBuffer.allocate(256), 0);
        file.force(false);
      }
      return (System.nanoTime() - start) / 1e3 / SYNCS;
    }
  }
}

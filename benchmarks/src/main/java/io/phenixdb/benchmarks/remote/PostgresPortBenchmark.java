package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.measure.Clients;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Rounds;
import io.phenixdb.benchmarks.measure.Throughput;
import io.phenixdb.benchmarks.sql.ItemTable;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * PostgreSQL's own driver on the port for PostgreSQL's clients and on PostgreSQL: prepared selects
 * by key of one client and of eight, and fetching three columns in binary, which a client that
 * takes the rows without looking at them does, too. The clients share the cores with the server,
 * and with ours the process, too.
 */
public final class PostgresPortBenchmark implements Benchmark {
  private static final int CLIENTS = 8;
  private static final int FETCHED_ROWS = 1_000_000;
  private static final String FETCHED = "SELECT id, name, price FROM item";
  private static final Goal EQUAL = Goal.atLeast(1);
  private static final Goal TWICE = Goal.atLeast(2);

  @Override
  public String name() {
    return "postgres-port";
  }

  /** Figures of one server, a second. */
  private record Figures(double single, double many, double fetched, double sent) {}

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    List<Measurement> measurements = new ArrayList<>();
    Figures own;
    try (DatabaseServer server = DatabaseServer.phenixForPostgres()) {
      own = measure(server, bench, measurements);
    }
    if (bench.peers()) {
      try (DatabaseServer server = PostgresServer.start()) {
        if (server == null) {
          bench.say("PostgreSQL is left out: it is not installed");
        } else {
          Figures peer = measure(server, bench, measurements);
          compare(measurements, "point selects, 1 client", own.single() / peer.single(), EQUAL);
          compare(measurements, "point selects, 8 clients", own.many() / peer.many(), EQUAL);
          compare(measurements, "fetch, binary", own.fetched() / peer.fetched(), EQUAL);
          compare(measurements, "sent, binary", own.sent() / peer.sent(), TWICE);
        }
      } catch (IOException e) {
        bench.say("PostgreSQL is left out: " + e.getMessage());
      }
    }
    return measurements;
  }

  private static void compare(
      List<Measurement> measurements, String name, double ratio, Goal goal) {
    measurements.add(
        Measurement.single(name + ", ratio", "PhenixDB to PostgreSQL", ratio, "").withGoal(goal));
  }

  private static Figures measure(
      DatabaseServer server, Workbench bench, List<Measurement> measurements) throws Exception {
    bench.say(server.name());
    int rows = bench.scale().isQuick() ? bench.scale().rows() : FETCHED_ROWS;
    try (Clients connections = new Clients()) {
      List<Operation> selects = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        Connection connection = connections.add(server.connect());
        if (i == 0) {
          ItemTable.create(connection);
          ItemTable.insert(connection, 0, rows);
        }
        PreparedStatement statement = ItemTable.prepareSelect(connection);
        SplittableRandom random = new SplittableRandom(i);
        selects.add(() -> ItemTable.select(statement, random.nextInt(rows)));
      }
      double single = throughput(selects.subList(0, 1), bench);
      double many = throughput(selects, bench);
      Connection connection = connections.all().getFirst();
      connection.setAutoCommit(false);
      double fetched = rowsPerSecond(() -> fetch(connection, rows), rows, bench);
      double sent;
      try (PlainClient client = new PlainClient(server.port(), "postgres", server.database())) {
        sent = rowsPerSecond(() -> send(client, rows), rows, bench);
      }
      add(measurements, "point selects, 1 client", server, single, "1/s");
      add(measurements, "point selects, 8 clients", server, many, "1/s");
      add(measurements, "fetch, binary", server, fetched, "rows/s");
      add(measurements, "sent, binary", server, sent, "rows/s");
      return new Figures(single, many, fetched, sent);
    }
  }

  private static double rowsPerSecond(Operation fetch, int rows, Workbench bench) throws Exception {
    return Rounds.measure(fetch, bench.scale().isQuick() ? 1 : 3, bench.scale().rounds())
        .seconds()
        .dividing(rows)
        .median();
  }

  private static void send(PlainClient client, int rows) throws IOException {
    int count = client.fetch(FETCHED);
    if (count != rows) {
      throw new IllegalStateException(count + " rows instead of " + rows);
    }
  }

  private static double throughput(List<Operation> selects, Workbench bench) throws Exception {
    return Throughput.measure(selects, bench.scale().storageSampling()).perSecond().median();
  }

  private static void add(
      List<Measurement> measurements,
      String name,
      DatabaseServer server,
      double value,
      String unit) {
    measurements.add(Measurement.single(name, server.name(), value, unit));
  }

  private static void fetch(Connection connection, int rows) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            FETCHED, ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_READ_ONLY)) {
      statement.setFetchSize(10_000);
      int count = 0;
      double sum = 0;
      try (ResultSet result = statement.executeQuery()) {
        while (result.next()) {
          count++;
          sum += result.getInt(1) + result.getString(2).length() + result.getDouble(3);
        }
      }
      connection.commit();
      if (count != rows || !(sum > 0)) {
        throw new IllegalStateException(count + " rows instead of " + rows);
      }
    }
  }
}

package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The round trip of a join of two tables by their keys that the server has to plan, and then of
 * five. Each statement has its own table aliases, so it shares no plan with an earlier one. One
 * client sends them.
 */
public final class UnseenJoinBenchmark implements Benchmark {
  private static final String WARM = "unseen join, warm";
  private static final String FIVE = "unseen join of five, warm";
  private static final int ORDERS_A_CUSTOMER = 10;
  private static final int EARLY_STATEMENTS = 1_000;
  private static final int WARM_UP_STATEMENTS = 30_000;
  private static final int MEASURED_STATEMENTS = 3_000;
  private static final int QUICK_DIVISOR = 500;
  private static final List<String> JOINS =
      List.of(
          "SELECT o#.total, c#.name FROM purchase o# JOIN customer c# ON c#.id = o#.customer_id"
              + " WHERE o#.id = ",
          "SELECT o#.total, c#.name, c#.city FROM customer c#, purchase o#"
              + " WHERE o#.customer_id = c#.id AND o#.id = ",
          "SELECT o#.total, c#.name, o#.id FROM purchase o# LEFT JOIN customer c#"
              + " ON o#.customer_id = c#.id WHERE o#.id = ");

  private static final List<String> JOINS_OF_FIVE =
      List.of(
          "SELECT o#.total, c#.name, p#.note, d#.city, q#.note FROM purchase o#"
              + " JOIN customer c# ON c#.id = o#.customer_id JOIN product p# ON p#.id = c#.joined"
              + " JOIN depot d# ON d#.id = p#.depot_id JOIN carrier q# ON q#.id = d#.carrier_id"
              + " WHERE o#.id = ");

  @Override
  public String name() {
    return "unseen-join";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    return OltpSystems.measure(
        bench,
        engine -> measure(engine, bench),
        figure ->
            figure.name().equals(WARM) || figure.name().equals(FIVE) ? Goal.atMost(1.5) : null);
  }

  private static List<Measurement> measure(SqlEngine engine, Workbench bench) throws SQLException {
    bench.say(engine.name());
    int divisor = bench.scale().isQuick() ? QUICK_DIVISOR : 1;
    try (Terminal terminal = new Terminal(engine)) {
      load(terminal, bench.scale().rows());
    }
    try (Connection connection = engine.connect();
        Statement statement = connection.createStatement()) {
      Client client = new Client(statement, bench.scale().rows());
      client.send(JOINS, EARLY_STATEMENTS / divisor);
      Latencies early = client.send(JOINS, EARLY_STATEMENTS / divisor);
      client.send(JOINS, WARM_UP_STATEMENTS / divisor);
      Latencies warm = client.send(JOINS, MEASURED_STATEMENTS / divisor);
      client.send(JOINS_OF_FIVE, MEASURED_STATEMENTS / divisor);
      Latencies five = client.send(JOINS_OF_FIVE, MEASURED_STATEMENTS / divisor);
      return List.of(
          Measurement.single(
              "unseen join, second thousand", engine.name(), early.micros(0.5), "us"),
          Measurement.single(WARM, engine.name(), warm.micros(0.5), "us"),
          Measurement.single(FIVE, engine.name(), five.micros(0.5), "us"));
    }
  }

  private static void load(Terminal terminal, int orders) throws SQLException {
    terminal.define(
        List.of(
            "CREATE TABLE customer (id INTEGER PRIMARY KEY, name VARCHAR(40) NOT NULL,"
                + " city VARCHAR(40), joined INTEGER)",
            "CREATE TABLE purchase (id INTEGER PRIMARY KEY, customer_id INTEGER NOT NULL,"
                + " total INTEGER NOT NULL, note VARCHAR(80))"));
    terminal.transaction(
        true,
        () -> {
          for (int id = 0; id < orders / ORDERS_A_CUSTOMER; id++) {
            terminal.load(
                "INSERT INTO customer VALUES (?, ?, ?, ?)",
                id,
                "name " + id,
                "city " + id % 50,
                id);
          }
          for (int id = 0; id < orders; id++) {
            terminal.load(
                "INSERT INTO purchase VALUES (?, ?, ?, ?)",
                id,
                id / ORDERS_A_CUSTOMER,
                3 * id,
                "note " + id);
          }
          return true;
        });
    terminal.define(
        List.of(
            "CREATE TABLE product (id INTEGER PRIMARY KEY, depot_id INTEGER, note VARCHAR(40))",
            "CREATE TABLE depot (id INTEGER PRIMARY KEY, carrier_id INTEGER, city VARCHAR(40))",
            "CREATE TABLE carrier (id INTEGER PRIMARY KEY, note VARCHAR(40))",
            "INSERT INTO product SELECT id, id % 1000, name FROM customer",
            "INSERT INTO depot SELECT id, id % 100, city FROM customer WHERE id < 1000",
            "INSERT INTO carrier SELECT id, name FROM customer WHERE id < 100",
            "ANALYZE"));
  }

  private static final class Client {
    private final Statement statement;
    private final int orders;
    private final SplittableRandom random = new SplittableRandom(42);
    private int sent;

    Client(Statement statement, int orders) {
      this.statement = statement;
      this.orders = orders;
    }

    Latencies send(List<String> joins, int count) throws SQLException {
      long[] nanos = new long[count];
      for (int i = 0; i < count; i++, sent++) {
        int id = random.nextInt(orders);
        String sql = joins.get(sent % joins.size()).replace("#", Integer.toString(sent)) + id;
        long start = System.nanoTime();
        check(sql, id);
        nanos[i] = System.nanoTime() - start;
      }
      return Latencies.of(List.of(nanos));
    }

    private void check(String sql, int id) throws SQLException {
      try (ResultSet row = statement.executeQuery(sql)) {
        if (!row.next()
            || row.getInt(1) != 3 * id
            || !row.getString(2).equals("name " + id / ORDERS_A_CUSTOMER)
            || row.next()) {
          throw new IllegalStateException("a wrong answer to " + sql);
        }
      }
    }
  }
}

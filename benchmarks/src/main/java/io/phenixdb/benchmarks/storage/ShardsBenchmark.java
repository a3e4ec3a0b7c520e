package io.phenixdb.benchmarks.storage;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.measure.Throughput;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

/**
 * Compares reads and commits of a sharded and an unsharded table, and measures how long moves pause
 * writes.
 */
public final class ShardsBenchmark implements Benchmark {
  private static final String UNSHARDED = "PhenixDB without shards";
  private static final int ROWS = 500_000;
  private static final int QUICK_ROWS = 5_000;

  @Override
  public String name() {
    return "transfers";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    int rows = bench.scale().isQuick() ? QUICK_ROWS : ROWS;
    List<Measurement> figures = new ArrayList<>();
    SqlEngine engine = SqlEngines.phenixOnDisk(bench.newDirectory("shards"));
    try (Connection connection = engine.connect();
        Connection other = engine.connect();
        Statement admin = other.createStatement()) {
      admin.execute("CREATE TABLE account (id INT PRIMARY KEY, balance BIGINT)");
      admin.execute("INSERT INTO account SELECT x, 0 FROM generate_series(1, " + rows + ") g (x)");
      Accounts accounts = new Accounts(connection, rows, bench);
      figures.add(
          Measurement.of(
              "transfer on one shard",
              UNSHARDED,
              accounts.transferMicros(accounts.on(0), accounts.on(0)),
              "us"));
      admin.execute("CHECKPOINT");
      figures.addAll(accounts.reads(UNSHARDED));

      admin.execute("ALTER DATABASE ADD SHARDS 3");
      figures.addAll(
          accounts.during("distributing", admin, "ALTER TABLE account SET DISTRIBUTED BY (id)"));
      figures.addAll(accounts.during("splitting", admin, "ALTER DATABASE SPLIT SHARD 1"));
      admin.execute("CHECKPOINT");
      figures.addAll(accounts.reads(SqlEngines.PHENIX));
      Summary one = accounts.transferMicros(accounts.on(2), accounts.on(2));
      Summary two = accounts.transferMicros(accounts.on(2), accounts.on(3));
      figures.add(Measurement.of("transfer on one shard", SqlEngines.PHENIX, one, "us"));
      figures.add(Measurement.of("transfer on two shards", SqlEngines.PHENIX, two, "us"));
      figures.add(
          Measurement.single(
                  "two shards / one shard", SqlEngines.PHENIX, two.median() / one.median(), "x")
              .withGoal(Goal.atMost(2.5)));
      accounts.scan();
    }
    engine.end();
    return figures;
  }

  /** One client of the table, whose balances add up to zero. */
  private static final class Accounts {
    private final Connection connection;
    private final int rows;
    private final Workbench bench;
    private final SplittableRandom random = new SplittableRandom(1);

    Accounts(Connection connection, int rows, Workbench bench) {
      this.connection = connection;
      this.rows = rows;
      this.bench = bench;
    }

    private Summary micros(Operation operation) throws Exception {
      return Throughput.measure(List.of(operation), bench.scale().storageSampling())
          .perSecond()
          .dividing(1e6);
    }

    int[] on(int shard) throws SQLException {
      IntStream.Builder ids = IntStream.builder();
      try (Statement statement = connection.createStatement();
          ResultSet found =
              statement.executeQuery("SELECT id FROM account WHERE SHARD_OF(account) = " + shard)) {
        while (found.next()) {
          ids.add(found.getInt(1));
        }
      }
      return ids.build().toArray();
    }

    List<Measurement> reads(String engine) throws Exception {
      bench.say(engine + ": reads");
      try (PreparedStatement lookup =
          connection.prepareStatement("SELECT id FROM account WHERE id = ?")) {
        return List.of(
            Measurement.of("lookup by key", engine, micros(() -> lookUp(lookup)), "us"),
            Measurement.of("sum of all rows", engine, micros(this::scan), "us"));
      }
    }

    private void lookUp(PreparedStatement lookup) throws SQLException {
      int id = random.nextInt(rows) + 1;
      lookup.setInt(1, id);
      try (ResultSet row = lookup.executeQuery()) {
        if (!row.next() || row.getInt(1) != id) {
          throw new IllegalStateException("account " + id + " was not found");
        }
      }
    }

    void scan() throws SQLException {
      try (Statement statement = connection.createStatement();
          ResultSet total = statement.executeQuery("SELECT SUM(balance + 1) FROM account")) {
        if (!total.next() || total.getLong(1) != rows) {
          throw new IllegalStateException("the balances do not add up");
        }
      }
    }

    Summary transferMicros(int[] from, int[] to) throws Exception {
      return micros(
          () -> transfer(from[random.nextInt(from.length)], to[random.nextInt(to.length)]));
    }

    /** Retries until it commits. */
    private void transfer(int from, int to) throws SQLException {
      connection.setAutoCommit(false);
      try (PreparedStatement update =
          connection.prepareStatement("UPDATE account SET balance = balance + ? WHERE id = ?")) {
        while (!tryTransfer(update, from, to)) {
          connection.rollback();
        }
      } finally {
        connection.setAutoCommit(true);
      }
    }

    private boolean tryTransfer(PreparedStatement update, int from, int to) throws SQLException {
      try {
        book(update, from, -1);
        book(update, to, 1);
        connection.commit();
        return true;
      } catch (SQLException e) {
        if (!String.valueOf(e.getSQLState()).startsWith("40")) {
          throw e;
        }
        return false;
      }
    }

    private static void book(PreparedStatement update, int id, int amount) throws SQLException {
      update.setInt(1, amount);
      update.setInt(2, id);
      if (update.executeUpdate() != 1) {
        throw new IllegalStateException("account " + id + " was not updated once");
      }
    }

    /** How long a statement of another session takes, and the slowest transfer meanwhile. */
    List<Measurement> during(String name, Statement admin, String sql) throws Exception {
      bench.say(sql);
      FutureTask<Boolean> move = new FutureTask<>(() -> admin.execute(sql));
      long begin = System.nanoTime();
      Thread.ofPlatform().start(move);
      long longest = 0;
      do {
        long start = System.nanoTime();
        transfer(random.nextInt(rows) + 1, random.nextInt(rows) + 1);
        longest = Math.max(longest, System.nanoTime() - start);
      } while (!move.isDone());
      var unused = move.get();
      return List.of(
          Measurement.single(name, SqlEngines.PHENIX, (System.nanoTime() - begin) / 1e9, "s"),
          Measurement.single(
                  "slowest transfer while " + name, SqlEngines.PHENIX, longest / 1e6, "ms")
              .withGoal(Goal.atMost(1_000)));
    }
  }
}

package io.phenixdb.benchmarks.live;

import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.remote.DatabaseServer;
import io.phenixdb.benchmarks.remote.ServerProcess;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Loads one server, and applies the changes in turn beside its {@link Application}. Used once. */
final class LiveRun {
  private static final int LOADED_AT_ONCE = 500_000;
  private static final int REPETITIONS = 9;
  private static final int WARM_UP_PAUSES = 10;

  private final DatabaseServer server;
  private final boolean own;
  private final Statement statement;
  private final Duration pause;
  private final Consumer<String> progress;
  private final List<Measurement> measurements = new ArrayList<>();
  private int number = 20;

  /**
   * A run.
   *
   * @param pause for how long the clients' rate is measured before each change
   */
  LiveRun(DatabaseServer server, Statement statement, Duration pause, Consumer<String> progress) {
    this.server = server;
    this.own = server.name().equals(ServerProcess.POSTGRES_PORT);
    this.statement = statement;
    this.pause = pause;
    this.progress = progress;
  }

  /** Raises an exception if a change fails, a client gets an error or a write is lost. */
  List<Measurement> run(long rows, List<Migration> migrations)
      throws SQLException, InterruptedException, ExecutionException {
    progress.accept(server.name() + ": loading " + rows + " rows");
    load(rows);
    Application application = new Application(server.url(), rows);
    try (application) {
      Thread.sleep(pause.multipliedBy(WARM_UP_PAUSES));
      var unused = application.takeLongestMillis();
      add("clients alone", rateOf(application), "1/s", null);
      for (Migration migration : migrations) {
        if ((own ? migration.sql() : migration.postgresSql()) instanceof String sql) {
          measure(migration, sql, application);
        }
      }
    }
    try (ResultSet result =
        statement.executeQuery("SELECT " + application.invariant() + " FROM account")) {
      if (!application.errors().isEmpty()) {
        throw new IllegalStateException("clients got errors: " + application.errors());
      }
      if (!result.next() || !result.getBoolean(1)) {
        throw new IllegalStateException("writes are lost: expected " + application.invariant());
      }
    }
    return measurements;
  }

  private void load(long rows) throws SQLException {
    for (String table : List.of("account", "vacant")) {
      execute(
          "CREATE TABLE # (id BIGINT PRIMARY KEY, code BIGINT, region INT, balance INT, note VARCHAR(20), spare INT, opened TIMESTAMP NOT NULL DEFAULT now(), taste "
              + (own ? "VECTOR(3))" : "REAL[])"),
          table);
    }
    execute(
        """
        CREATE TABLE region (id INT PRIMARY KEY);
        INSERT INTO region SELECT i FROM generate_series(0, 999) g(i);
        CREATE TABLE event (id BIGINT PRIMARY KEY) PARTITION BY RANGE (id);
        CREATE TABLE new_event PARTITION OF event FOR VALUES FROM (0) TO (MAXVALUE);
        CREATE TABLE old_event (id BIGINT PRIMARY KEY);
        INSERT INTO old_event SELECT -i FROM generate_series(1, %s) g(i)
        """
            .formatted(rows / 20),
        "");
    statement.execute(
        "CREATE FUNCTION allow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN OLD; END'");
    for (long first = 1; first <= rows; first += LOADED_AT_ONCE) {
      statement.execute(
          """
          INSERT INTO account SELECT i, i * CAST(48271 AS BIGINT) %% 2147483647, i %% 1000, 0, 'Note ' || i %% 50000, i,
            TIMESTAMP '2020-01-01' + i * INTERVAL '1 second',
            CASE WHEN i %% 100 = 0 THEN CAST(ARRAY[i %% 97, i %% 89, i %% 83] AS REAL[]) END
          FROM generate_series(%s, %s) g(i)
          """
              .formatted(first, Math.min(rows, first + LOADED_AT_ONCE - 1)));
    }
    execute("ANALYZE; CHECKPOINT", "");
  }

  private double rateOf(Application application) throws InterruptedException {
    long before = application.statements();
    long start = System.nanoTime();
    Thread.sleep(pause);
    return (application.statements() - before) * 1e9 / (System.nanoTime() - start);
  }

  private void measure(Migration migration, String sql, Application application)
      throws SQLException, InterruptedException {
    String name = migration.name();
    double usualRate = rateOf(application);
    long before = application.statements();
    long start = System.nanoTime();
    if (migration.definitionOnly()) {
      repeat(migration, sql);
    } else {
      add(name, execute(sql, "account"), "ms", null);
    }
    // A rate needs some time, also for a change that takes a millisecond.
    Thread.sleep(pause.minusNanos(System.nanoTime() - start));
    double rate = (application.statements() - before) * 1e9 / (System.nanoTime() - start);
    add(name + ": rate of clients", 100 * rate / Math.max(1, usualRate), "%", Goal.atLeast(40));
    if (!migration.definitionOnly()) {
      Thread.sleep(pause); // Work that the change has left behind counts for its waits.
      execute(migration.undo(), "account");
    }
    add(name + ": longest wait", application.takeLongestMillis(), "ms", Goal.atMost(500));
  }

  /** Alternates between the large table and an empty one. */
  private void repeat(Migration migration, String sql) throws SQLException {
    double[] large = new double[REPETITIONS];
    double[] empty = new double[REPETITIONS];
    for (int i = 0; i < REPETITIONS; i++) {
      empty[i] = execute(sql, "vacant");
      execute(migration.undo(), "vacant");
      large[i] = execute(sql, "account");
      execute(migration.undo(), "account");
    }
    double millis = Summary.of(large).median();
    add(migration.name(), millis, "ms", null);
    add(
        migration.name() + ": against an empty table",
        millis / Summary.of(empty).median(),
        "times",
        Goal.atMost(2));
  }

  /** Runs statements, each in a transaction of its own, and returns their milliseconds. */
  private double execute(String statements, String table) throws SQLException {
    long start = System.nanoTime();
    for (String sql : statements.split(";", -1)) {
      if (!sql.isBlank()) {
        statement.execute(sql.replace("#", table).replace("?", Integer.toString(++number)));
      }
    }
    return (System.nanoTime() - start) / 1e6;
  }

  private void add(String name, double value, String unit, @Nullable Goal goal) {
    measurements.add(
        new Measurement(name, server.name(), Summary.of(value), unit, own ? goal : null));
    progress.accept(String.format(Locale.ROOT, "%s: %,.1f %s", name, value, unit));
  }
}

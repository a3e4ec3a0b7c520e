package io.phenixdb.replication;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Two clients that change the tables of a shop at random, and continue after a server has died. */
final class Writers implements AutoCloseable {
  static final String[] TABLES = {
    "CREATE TABLE account (id INT PRIMARY KEY, balance BIGINT NOT NULL, name TEXT)",
    "CREATE TABLE entry (id INT PRIMARY KEY, account INT REFERENCES account ON DELETE CASCADE ON UPDATE CASCADE, amount INT)",
    "CREATE TABLE finish (id INT PRIMARY KEY)"
  };

  static final String FILL =
      "INSERT INTO account SELECT i, 100, 'first' FROM generate_series(1, 2000) AS g (i)";

  /** Deadlocks between the writers, and the errors of a server that dies or does not lead. */
  private static final String EXPECTED = "08...|25006|40...|57P0.";

  /** The added columns, which it fills too. */
  final List<String> columns = new CopyOnWriteArrayList<>();

  private final Semaphore commits = new Semaphore(0);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> clients = new ArrayList<>();
  private volatile boolean stopped;

  Writers(Endpoint database) {
    for (int seed = 1; seed <= 2; seed++) {
      Random random = new Random(seed);
      clients.add(threads.submit(() -> write(database, random)));
    }
  }

  private boolean write(Endpoint database, Random random) throws SQLException {
    while (!stopped) {
      try (Connection connection = database.connect()) {
        while (!stopped) {
          try {
            var _ = Endpoint.rows(connection, transaction(random));
            commits.release();
          } catch (SQLException e) {
            if (!e.getSQLState().matches("23...")) {
              throw e;
            }
          }
          // Unthrottled writers would use up the test's budget while a follower starts.
          if (commits.availablePermits() > 100) {
            Endpoint.pause();
          }
        }
      } catch (SQLException e) {
        if (!e.getSQLState().matches(EXPECTED)) {
          throw e;
        }
        Endpoint.pause();
      }
    }
    return true;
  }

  private String transaction(Random random) {
    int a = random.nextInt(2500);
    int b = random.nextInt(2500);
    return switch (random.nextInt(8)) {
      case 0 -> "DELETE FROM account WHERE id = " + a;
      case 1 -> "INSERT INTO account (id, balance, name) VALUES (%s, %s, 'é %<s')".formatted(a, b);
      case 2 -> "UPDATE account SET id = %s WHERE id = %s".formatted(a, b);
      case 3 ->
          "UPDATE account SET balance = balance + 1 WHERE id BETWEEN %s AND %<s + 20".formatted(a);
      case 4 ->
          "UPDATE account SET %s = '%s' WHERE id = %s"
              .formatted(columns.isEmpty() ? "name" : columns.getLast(), a, b);
      default ->
          "UPDATE account SET balance = balance - 5 WHERE id = %s; INSERT INTO entry VALUES (%s, %1$s, 5)"
              .formatted(a, random.nextInt(1_000_000));
    };
  }

  /** Waits for so many more commits. The writers are then at full speed. */
  void await(int count) throws InterruptedException, ExecutionException {
    var _ = commits.drainPermits();
    for (int left = count; left > 0; ) {
      left -= commits.tryAcquire(1, TimeUnit.SECONDS) ? 1 : 0;
      for (Future<?> client : clients) {
        if (client.isDone()) {
          client.get();
        }
      }
    }
  }

  @Override
  public void close() throws InterruptedException, ExecutionException {
    stopped = true;
    threads.close();
    for (Future<?> client : clients) {
      client.get();
    }
  }
}

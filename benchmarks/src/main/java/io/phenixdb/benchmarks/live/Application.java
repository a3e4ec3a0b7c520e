package io.phenixdb.benchmarks.live;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;

/** Four clients that update, insert and delete by key as fast as they can, without retries. */
final class Application implements AutoCloseable {
  private static final int CLIENTS = 4;

  private final long rows;
  private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
  private final List<Future<?>> clients = new ArrayList<>();
  private final AtomicLong lastId;
  private final LongAdder statements = new LongAdder();
  private final LongAdder deposits = new LongAdder();
  private final LongAdder added = new LongAdder();
  private final LongAccumulator longestNanos = new LongAccumulator(Math::max, 0);
  private final Map<String, Long> errors = new ConcurrentHashMap<>();
  private volatile boolean stopped;

  /** Starts the clients on a table with the ids from 1 to {@code rows}. */
  Application(String url, long rows) {
    this.rows = rows;
    this.lastId = new AtomicLong(rows);
    for (int i = 0; i < CLIENTS; i++) {
      SplittableRandom random = new SplittableRandom(i);
      clients.add(
          threads.submit(() -> {
            write(url, random);
            return null;
          }));
    }
  }

  private void write(String url, SplittableRandom random) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        PreparedStatement update =
            connection.prepareStatement("UPDATE account SET balance = balance + 1 WHERE id = ?");
        PreparedStatement insert =
            connection.prepareStatement(
                "INSERT INTO account (id, code, region, balance, note) VALUES (?, ?, 1, 0, 'New')");
        PreparedStatement delete = connection.prepareStatement("DELETE FROM account WHERE id = ?");
        PreparedStatement log = connection.prepareStatement("INSERT INTO event VALUES (?)")) {
      long inserted = 0;
      while (!stopped) {
        switch (random.nextInt(10)) {
          case 0 -> {
            inserted = lastId.incrementAndGet();
            added.add(run(insert, inserted, -inserted));
          }
          case 1 -> added.add(-run(delete, inserted));
          case 2 -> run(log, lastId.incrementAndGet());
          default -> deposits.add(run(update, random.nextLong(rows) + 1));
        }
      }
    }
  }

  private int run(PreparedStatement statement, long... values) throws SQLException {
    for (int i = 0; i < values.length; i++) {
      statement.setLong(i + 1, values[i]);
    }
    long start = System.nanoTime();
    try {
      int count = statement.executeUpdate();
      statements.increment();
      return count;
    } catch (SQLException e) {
      errors.merge(e.getSQLState() + " " + e.getMessage(), 1L, Long::sum);
      return 0;
    } finally {
      longestNanos.accumulate(System.nanoTime() - start);
    }
  }

  long statements() {
    return statements.sum();
  }

  /** The time of the slowest statement that has ended since the last call. */
  double takeLongestMillis() {
    return longestNanos.getThenReset() / 1e6;
  }

  /** How often each error came. */
  Map<String, Long> errors() {
    return errors;
  }

  /** A condition that holds for the table if it has all acknowledged writes. */
  String invariant() {
    return "count(*) = " + (rows + added.sum()) + " AND sum(balance) = " + deposits.sum();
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

package io.phenixdb.benchmarks.time;

import io.phenixdb.benchmarks.engine.SqlEngine;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Connections that insert further readings in small batches, each of them a durable commit. */
final class Writers {
  static final int CONNECTIONS = 8;
  static final int BATCH_ROWS = 100;

  /** One of this many rows comes late, by up to {@link #LATE_ROWS}. */
  private static final int ROWS_A_LATE_ONE = 100;

  private static final long LATE_ROWS = 1_000_000;

  private final SqlEngine engine;
  private final AtomicLong nextRow;

  /** Writers that append after some existing rows. */
  Writers(SqlEngine engine, long rows) {
    this.engine = engine;
    this.nextRow = new AtomicLong(rows);
  }

  /**
   * Writes for some time.
   *
   * @param rowsPerSecond of all connections together, where they can; infinite for as many as they
   *     can
   * @return how many rows a second were committed
   */
  double write(Duration time, double rowsPerSecond)
      throws InterruptedException, ExecutionException {
    long first = nextRow.get();
    long start = System.nanoTime();
    long pauseNanos = (long) (1e9 * CONNECTIONS * BATCH_ROWS / rowsPerSecond);
    List<Callable<Void>> writers = new ArrayList<>();
    for (int i = 0; i < CONNECTIONS; i++) {
      long due = start + pauseNanos * i / CONNECTIONS;
      writers.add(() -> {
        write(due, pauseNanos, start + time.toNanos());
        return null;
      });
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS)) {
      for (Future<Void> writer : threads.invokeAll(writers)) {
        writer.get();
      }
    }
    return (nextRow.get() - first) * 1e9 / Math.max(time.toNanos(), System.nanoTime() - start);
  }

  private void write(long first, long pauseNanos, long end) throws SQLException {
    try (Connection connection = engine.connect();
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO reading VALUES (?, ?, ?)")) {
      connection.setAutoCommit(false);
      for (long due = first; due - end < 0 && System.nanoTime() - end < 0; due += pauseNanos) {
        LockSupport.parkNanos(due - System.nanoTime());
        long from = nextRow.getAndAdd(BATCH_ROWS);
        for (long row = from; row < from + BATCH_ROWS; row++) {
          long late = row % ROWS_A_LATE_ONE == 0 ? row * 48_271 % LATE_ROWS : 0;
          insert.setObject(1, Readings.time(row - late));
          insert.setInt(2, (int) (row % Readings.DEVICES));
          insert.setDouble(3, (200 + row % 61) / 10.0);
          insert.addBatch();
        }
        int[] unused = insert.executeBatch();
        connection.commit();
      }
    }
  }
}

package io.phenixdb.jdbc.rollout;

import io.phenixdb.jdbc.rollout.Report.Counter;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Repeats reads on the new database in one background thread, and compares their results. A read is
 * skipped if the queue is full or the read is large, so callers never wait. Thread-safe.
 */
final class Shadows {
  private static final int MAX_QUEUED = 256;
  private static final int MAX_READ_SIZE = 64 << 10;

  /** A read, with all that is needed to repeat it. */
  record Read(
      Endpoint endpoint,
      List<SessionSetting> session,
      Recipe recipe,
      Call execution,
      SqlTraits sql) {}

  private final Report report;
  private final CircuitBreaker breaker;
  private final int timeoutMillis;
  private final ThreadPoolExecutor worker;
  private final AtomicInteger queued = new AtomicInteger();
  private final AtomicBoolean disconnecting = new AtomicBoolean();

  /** Confined to the worker. */
  private @Nullable Link link;

  Shadows(Report report, CircuitBreaker breaker, int timeoutMillis) {
    this.report = report;
    this.breaker = breaker;
    this.timeoutMillis = timeoutMillis;
    // One more place than reads may take is kept for the task that disconnects.
    this.worker =
        new ThreadPoolExecutor(
            1, 1, 10, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_QUEUED + 1), Shadows::daemon);
    worker.allowCoreThreadTimeOut(true);
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "phenix-rollout-shadow");
    thread.setDaemon(true);
    return thread;
  }

  /** Queues a read whose execution on the old database took so long and gave this digest. */
  void submit(Read read, @Nullable ResultDigest expected, long executionNanos) {
    long size = read.recipe().size() + read.recipe().sqlLength(read.execution());
    if (expected == null || size > MAX_READ_SIZE || !reserve()) {
      report.count(Counter.SHADOWS_SKIPPED);
      return;
    }
    worker.execute(() -> {
      queued.decrementAndGet();
      compare(read, expected, executionNanos + expected.fetchNanos());
    });
  }

  private boolean reserve() {
    return queued.getAndUpdate(count -> Math.min(count + 1, MAX_QUEUED)) < MAX_QUEUED;
  }

  /** Closes the worker's connection after the queued reads. */
  void disconnect() {
    if (disconnecting.compareAndSet(false, true)) {
      worker.execute(() -> {
        disconnecting.set(false);
        closeLink();
      });
    }
  }

  private void closeLink() {
    if (link != null) {
      link.close();
      link = null;
    }
  }

  private void compare(Read read, ResultDigest expected, long oldNanos) {
    Link own = linkFor(read);
    Connection connection = own.tryConnection();
    if (connection == null) {
      report.count(Counter.SHADOWS_SKIPPED);
      return;
    }
    try {
      own.catchUp(connection, read.session(), true);
      long start = System.nanoTime();
      try (Statement statement = read.recipe().create(connection)) {
        statement.setQueryTimeout(own.timeoutSeconds());
        Object outcome = read.recipe().execute(statement, read.execution(), false);
        long executionNanos = System.nanoTime() - start;
        ResultDigest found =
            ResultDigest.of(outcome instanceof ResultSet rows ? rows : statement.getResultSet());
        report.compared(
            read.sql().redacted(),
            expected.difference(found, read.sql().ordered()),
            oldNanos,
            executionNanos + found.fetchNanos());
      }
    } catch (SQLException | RuntimeException e) {
      report.add("error", read.sql().redacted(), own.failed(e, read.sql()));
      report.count(Counter.SHADOW_ERRORS);
      if (!own.applied().equals(read.session())) {
        closeLink();
      }
    }
  }

  /** Reuses the connection unless it has another user, or settings that the read lacks. */
  private Link linkFor(Read read) {
    if (link != null
        && !(link.endpoint().equals(read.endpoint())
            && SessionSetting.overwrites(read.session(), link.applied()))) {
      closeLink();
    }
    if (link == null) {
      link = new Link(read.endpoint(), breaker, report, timeoutMillis);
    }
    return link;
  }
}

package io.phenixdb.torture.branch;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A thread that commits changes to one database until it is stopped, or its server is killed. */
final class Writer {
  private static final int MAX_CHANGES = 30;

  private final List<Change> history;
  private final Thread thread;
  private final CountDownLatch underWay = new CountDownLatch(1);
  private volatile int acknowledged;
  private volatile boolean stopped;
  private volatile @Nullable SQLException failure;

  /**
   * Starts the thread and returns after its first commit.
   *
   * @param history gains each change before it is sent; not to be read until {@link #stop}
   */
  Writer(Host host, String database, List<Change> history, Supplier<Change> changes)
      throws InterruptedException {
    this.history = history;
    this.acknowledged = history.size();
    // Drawn beforehand, so that the later steps of a case do not depend on this thread's speed.
    List<Change> planned = Stream.generate(changes).limit(MAX_CHANGES).toList();
    this.thread =
        Thread.ofPlatform().name("branch-writer").start(() -> write(host, database, planned));
    underWay.await();
  }

  private void write(Host host, String database, List<Change> planned) {
    try (Connection connection = host.connect(database)) {
      connection.setAutoCommit(false);
      for (int i = 0; i < planned.size() && !stopped; i++) {
        history.add(planned.get(i));
        planned.get(i).commit(connection);
        acknowledged = history.size();
        underWay.countDown();
      }
    } catch (SQLException e) {
      failure = e;
    } finally {
      underWay.countDown();
    }
  }

  /** How many changes of the history are known to be committed. */
  int acknowledged() {
    return acknowledged;
  }

  /** Waits for the thread, and returns what has failed in it. */
  @Nullable SQLException stop() throws InterruptedException {
    stopped = true;
    thread.join();
    return failure;
  }
}

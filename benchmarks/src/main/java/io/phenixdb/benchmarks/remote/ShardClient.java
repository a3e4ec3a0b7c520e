package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.jdbc.PhenixConnection;
import io.phenixdb.jdbc.RoutingCounts;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;

/** A routing client that increments the counters of a distributed table. Confined to a thread. */
final class ShardClient implements AutoCloseable {
  private final String url;
  private final Connection connection;
  private final PreparedStatement update;
  private final int rows;
  private final SplittableRandom random = new SplittableRandom(1);
  private long acknowledged;
  private long inDoubt;

  /** What the updates of one phase have seen. */
  record Phase(double seconds, double longestMillis, double straightPercent) {}

  /** A client of the counters 1 to {@code rows}. */
  ShardClient(String url, int rows) throws SQLException {
    this.url = url;
    this.connection = DriverManager.getConnection(url + "/main?routing=transactions");
    this.update = connection.prepareStatement("UPDATE counter SET n = n + 1 WHERE id = ?");
    this.rows = rows;
  }

  /** The nanoseconds of the commit of a transaction that updates one row of each list. */
  long commit(List<Integer> first, List<Integer> second) throws SQLException {
    connection.setAutoCommit(false);
    increment(first.get(random.nextInt(first.size())));
    increment(second.get(random.nextInt(second.size())));
    long start = System.nanoTime();
    connection.commit();
    long nanos = System.nanoTime() - start;
    acknowledged += 2;
    connection.setAutoCommit(true);
    return nanos;
  }

  private void increment(int id) throws SQLException {
    update.setInt(1, id);
    if (update.executeUpdate() != 1) {
      throw new IllegalStateException("counter " + id + " was not updated once");
    }
  }

  /** Updates random rows while another thread works. The time of an update includes its retries. */
  Phase during(Operation work) throws Exception {
    RoutingCounts before = counts();
    FutureTask<Boolean> task =
        new FutureTask<>(() -> {
          work.run();
          return true;
        });
    long begin = System.nanoTime();
    Thread.ofPlatform().daemon().start(task);
    long longest = 0;
    do {
      long start = System.nanoTime();
      incrementUntilCommitted(random.nextInt(rows) + 1);
      longest = Math.max(longest, System.nanoTime() - start);
    } while (!task.isDone());
    var unused = task.get();
    long straight = counts().straight() - before.straight();
    long relayed = counts().relayed() - before.relayed();
    return new Phase(
        (System.nanoTime() - begin) / 1e9, longest / 1e6, 100.0 * straight / (straight + relayed));
  }

  private RoutingCounts counts() throws SQLException {
    return connection.unwrap(PhenixConnection.class).routingCounts();
  }

  private void incrementUntilCommitted(int id) throws SQLException {
    while (true) {
      try {
        increment(id);
        acknowledged++;
        return;
      } catch (SQLException e) {
        if ("08007".equals(e.getSQLState())) {
          inDoubt++;
        } else if (!"40001".equals(e.getSQLState())) {
          throw e;
        }
      }
    }
  }

  /** Fails if an update was lost or applied twice. */
  void verify() throws SQLException {
    // Its own connection may have lost its node.
    try (Connection reader = DriverManager.getConnection(url);
        Statement statement = reader.createStatement();
        ResultSet total = statement.executeQuery("SELECT SUM(n) FROM counter")) {
      long sum = total.next() ? total.getLong(1) : -1;
      if (sum < acknowledged || sum > acknowledged + inDoubt) {
        throw new IllegalStateException(
            "the counters add up to %s after %s updates and %s in doubt"
                .formatted(sum, acknowledged, inDoubt));
      }
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}

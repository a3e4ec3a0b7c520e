package io.phenixdb.torture.cluster;

import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.NodeProcess;
import io.phenixdb.storage.catalog.Tier;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A patient program: it tries again until the cluster does what it must, and throws the last error
 * when it does not. Thread-safe.
 */
final class Client {
  private static final String TIMEOUTS = "?connectTimeout=3000&socketTimeout=30000";
  static final long PATIENCE_NANOS = 300_000_000_000L;
  static final int PAUSE_MILLIS = 300;

  /** More than a file of each of a node's logs takes. */
  private static final int BALLAST_MEBIBYTES = 10;

  private static final List<String> CONTENT =
      List.of(
          "SELECT k, v FROM lists ORDER BY k",
          "SELECT id, content FROM ballast ORDER BY id",
          "SELECT id, mark FROM progress",
          "SELECT id, TIER_OF(m) FROM tenant.moved AS m ORDER BY id");

  private final LocalCluster cluster;
  private final AtomicLong marks = new AtomicLong();

  /** Something that may fail for a while. */
  interface Attempt<T> {
    T run() throws SQLException;
  }

  /** The same on a connection. */
  interface Work<T> {
    T run(Statement statement) throws SQLException;
  }

  /** Makes its tables. */
  Client(LocalCluster cluster) throws SQLException, InterruptedException {
    this.cluster = cluster;
    atLeader(
        "tables are made",
        statement -> {
          statement.execute(
              "CREATE TABLE IF NOT EXISTS progress (id INT PRIMARY KEY, mark BIGINT)");
          statement.execute(
              "CREATE TABLE IF NOT EXISTS ballast (id INT PRIMARY KEY, content TEXT)");
          statement.execute("CREATE SCHEMA IF NOT EXISTS tenant");
          statement.execute("CREATE TABLE IF NOT EXISTS tenant.moved (id INT PRIMARY KEY)");
          statement.execute(
              "INSERT INTO tenant.moved SELECT n FROM generate_series(1, 500) AS g(n)"
                  + " ON CONFLICT DO NOTHING");
          statement.execute("INSERT INTO progress VALUES (1, 0) ON CONFLICT DO NOTHING");
          return statement.execute("INSERT INTO ballast VALUES (1, '') ON CONFLICT DO NOTHING");
        });
  }

  static <T> T patiently(String awaited, Attempt<T> attempt)
      throws SQLException, InterruptedException {
    return patiently(awaited, PATIENCE_NANOS, attempt);
  }

  static <T> T patiently(String awaited, long patienceNanos, Attempt<T> attempt)
      throws SQLException, InterruptedException {
    long end = System.nanoTime() + patienceNanos;
    while (true) {
      try {
        return attempt.run();
      } catch (SQLException e) {
        if (System.nanoTime() - end > 0) {
          throw new SQLException("it did not come to this: " + awaited + "; " + e.getMessage(), e);
        }
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  <T> T atLeader(String awaited, Work<T> work) throws SQLException, InterruptedException {
    return at(cluster.url(), awaited, work);
  }

  static <T> T at(String url, String awaited, Work<T> work)
      throws SQLException, InterruptedException {
    return patiently(
        awaited,
        () -> {
          try (Connection connection = DriverManager.getConnection(url + TIMEOUTS);
              Statement statement = connection.createStatement()) {
            return work.run(statement);
          }
        });
  }

  /** The first value that a query gives. */
  static long number(Statement statement, String query) throws SQLException {
    try (ResultSet rows = statement.executeQuery(query)) {
      if (!rows.next()) {
        throw new SQLException("no row for " + query);
      }
      return rows.getLong(1);
    }
  }

  /** The node that leads, counted from 0. */
  int leader() throws SQLException, InterruptedException {
    String query = "SELECT node_id FROM sys.nodes WHERE this_node";
    return atLeader("a node leads", statement -> (int) number(statement, query) - 1);
  }

  /** Commits this many times; returns the mark that the last commit has left. */
  long commit(int times) throws SQLException, InterruptedException {
    long last = marks.get() + times;
    return atLeader(
        "the cluster commits",
        statement -> {
          long mark;
          do {
            mark = marks.incrementAndGet();
            statement.execute("UPDATE progress SET mark = GREATEST(mark, " + mark + ")");
          } while (mark < last);
          return mark;
        });
  }

  /** Commits so much that the logs need new files. */
  void commitBallast() throws SQLException, InterruptedException {
    for (int i = 0; i < BALLAST_MEBIBYTES; i++) {
      String piece = String.format(Locale.ROOT, "%016d", marks.incrementAndGet());
      String update = "UPDATE ballast SET content = REPEAT('" + piece + "', 65536)";
      atLeader("the cluster commits much", statement -> statement.execute(update));
    }
  }

  /** Moves some rows to a tier. */
  void moveRows(Random random) throws SQLException, InterruptedException {
    Tier tier = Tier.values()[random.nextInt(Tier.values().length)];
    moveRows(tier, "id % " + random.nextInt(2, 9) + " = 1");
  }

  /** Moves the rows to a tier that meet a condition. */
  void moveRows(Tier tier, String condition) throws SQLException, InterruptedException {
    String move = "ALTER TABLE tenant.moved SET TIER " + tier + " WHERE " + condition;
    atLeader("rows are moved", statement -> statement.execute(move));
  }

  /** Commits, and returns when every node has that. */
  void awaitAll() throws SQLException, InterruptedException {
    long mark = commit(1);
    for (NodeProcess node : cluster.nodes()) {
      at(
          node.url(),
          "node " + node.id() + " follows",
          statement -> {
            long reached = number(statement, "SELECT mark FROM progress");
            if (reached < mark) {
              throw new SQLException("it has mark " + reached + " of " + mark);
            }
            return reached;
          });
    }
  }

  /** The SHA-256 of all rows of a node, whose files and indexes must be whole. */
  static String hash(NodeProcess node) throws SQLException, InterruptedException {
    return at(node.url(), "node " + node.id() + " is whole", Client::hash);
  }

  private static String hash(Statement statement) throws SQLException {
    statement.execute("CHECKPOINT"); // Ends moves between tiers that are under way.
    try (ResultSet problems = statement.executeQuery("CHECK DATABASE")) {
      if (problems.next()) {
        throw new IllegalStateException("CHECK DATABASE says: " + problems.getString(2));
      }
    }
    try {
      MessageDigest hash = MessageDigest.getInstance("SHA-256");
      for (String query : CONTENT) {
        try (ResultSet rows = statement.executeQuery(query)) {
          while (rows.next()) {
            String row = rows.getString(1) + ":" + rows.getString(2) + "\n";
            hash.update(row.getBytes(StandardCharsets.UTF_8));
          }
        }
      }
      return HexFormat.of().formatHex(hash.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has it", e);
    }
  }
}

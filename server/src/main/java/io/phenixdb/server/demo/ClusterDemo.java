package io.phenixdb.server.demo;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Runs three local nodes with the tour's papers, and kills the leader while a program writes.
 * Afterwards every acknowledged row is on all three. Confined to one thread.
 */
public final class ClusterDemo {
  private static final int ROWS_BEFORE = 300;
  private static final int ROWS_AFTER = 300;
  private static final long PATIENCE_NANOS = 60_000_000_000L;
  private static final long LOOK_NANOS = 10_000_000;

  /** What a node has, in one line. */
  private static final String CONTENT =
      "SELECT (SELECT COUNT(*) FROM event) || ' events, ' || (SELECT COUNT(*) FROM paper) || ' papers,"
          + " ' || (SELECT COUNT(*) FROM cites) || ' citations, nearest to paper 43: ' || (SELECT"
          + " STRING_AGG(CAST(id AS VARCHAR), ' ') FROM (SELECT id FROM paper ORDER BY embedding <=>"
          + " (SELECT embedding FROM paper WHERE id = 43) FETCH EXACT FIRST 5 ROWS ONLY) AS n)";

  private final Path folder;
  private final PrintStream out;
  private final boolean terminal;
  private final Clock clock;

  /**
   * A demo.
   *
   * @param folder an absent one, for the databases and logs of the nodes
   * @param terminal whether {@code out} shows a progress bar as it grows
   */
  public ClusterDemo(Path folder, PrintStream out, boolean terminal, Clock clock) {
    this.folder = folder;
    this.out = out;
    this.terminal = terminal;
    this.clock = clock;
  }

  /** Runs the demo; 0 when nothing was lost and all nodes are equal, 1 otherwise. */
  public int run() throws SQLException, IOException, InterruptedException {
    long start = System.nanoTime();
    out.println("PhenixDB cluster demo: three nodes on this machine");
    try (LocalCluster cluster = LocalCluster.start(folder, List.of(), List.of())) {
      out.println("   they serve " + cluster.url());
      load(cluster.url());
      SteadyWriter writer =
          new SteadyWriter(
              cluster.url(), number -> List.of("INSERT INTO event VALUES (" + number + ")"));
      Thread writing = Thread.ofPlatform().daemon().name("writer").start(writer);
      NodeProcess killed = killLeader(cluster, writer);
      await(writer, writer.written() + ROWS_AFTER);
      out.printf(
          Locale.ROOT,
          "   another node leads: the program went on after %.1f s, and connected again %d times%n",
          writer.longestNanos() / 1e9,
          writer.reconnects());
      killed.restart();
      killed.awaitServing();
      writer.stop();
      writing.join();
      int result = compare(cluster, writer.written());
      out.printf(Locale.ROOT, "%n%.1f s in all.%n", (System.nanoTime() - start) / 1e9);
      return result;
    }
  }

  private void load(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      new PaperLoader(connection, PaperData.bundled(), LocalDateTime.now(clock))
          .createAndLoad(out, terminal);
      statement.execute("CREATE TABLE event (id BIGINT PRIMARY KEY)");
    }
  }

  private NodeProcess killLeader(LocalCluster cluster, SteadyWriter writer) throws SQLException {
    await(writer, ROWS_BEFORE);
    NodeProcess killed = cluster.leader();
    killed.kill();
    out.printf(
        Locale.ROOT,
        "%n== A program has written %,d rows, each a transaction. Node %s, the leader, is killed.%n",
        writer.written(),
        killed.id());
    return killed;
  }

  static void await(SteadyWriter writer, long rows) {
    waitUntil(() -> writer.written() >= rows, "the program has written " + rows + " rows");
  }

  private static void waitUntil(BooleanSupplier condition, String what) {
    long end = System.nanoTime() + PATIENCE_NANOS;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        throw new IllegalStateException("it did not come to this in a minute: " + what);
      }
      LockSupport.parkNanos(LOOK_NANOS);
    }
  }

  private int compare(LocalCluster cluster, long written) throws SQLException {
    out.println("== The killed node is back. What each of them has:");
    List<String> contents = new ArrayList<>();
    for (NodeProcess node : cluster.nodes()) {
      try (Connection connection = DriverManager.getConnection(node.url())) {
        waitUntil(() -> events(connection) >= written, "node " + node.id() + " has all events");
        contents.add(text(connection, CONTENT));
      }
      out.println("   node " + node.id() + ": " + contents.getLast());
    }
    boolean equal = contents.stream().distinct().count() == 1;
    long lost;
    try (Connection connection = DriverManager.getConnection(cluster.url())) {
      lost = written - events(connection);
    }
    out.printf(
        Locale.ROOT,
        "%n%,d rows were acknowledged to the program, %d are lost; the nodes are %s.%n",
        written,
        lost,
        equal ? "equal" : "NOT EQUAL");
    return equal && lost == 0 ? 0 : 1;
  }

  private static long events(Connection connection) {
    try {
      return Long.parseLong(text(connection, "SELECT COUNT(*) FROM event"));
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String text(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      return rows.next() ? String.valueOf(rows.getString(1)) : "";
    }
  }
}

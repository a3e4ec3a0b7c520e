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

/**
 * Five nodes on this machine share the tour's papers and some accounts. While a program transfers
 * money across shards, one node is killed and a new one replaces it. Confined to one thread.
 */
public final class ShardsDemo {
  private static final List<String> ZONES = List.of("a", "b", "c", "a", "b");
  private static final List<String> JVM_FLAGS = List.of("-XX:TieredStopAtLevel=1", "-Xmx600m");
  private static final int SHARDS = 4;
  private static final int ACCOUNTS = 100;
  private static final int TRANSFERS_A_STEP = 30;
  private static final long PATIENCE_NANOS = 180_000_000_000L;
  private static final int PAUSE_MILLIS = 300;

  /** Each may be repeated. */
  private static final List<String> DISTRIBUTION =
      List.of(
          "ALTER DATABASE ADD SHARDS IF NOT EXISTS " + SHARDS,
          "ALTER TABLE paper SET DISTRIBUTED BY (id)",
          "ALTER TABLE paper_terms SET DISTRIBUTED BY (id)",
          "ALTER TABLE cites SET DISTRIBUTED BY (citing)",
          "ALTER TABLE account SET DISTRIBUTED BY (id)",
          "ALTER TABLE transfer SET DISTRIBUTED BY (id)");

  /** What neither shards nor transfers may change. */
  private static final String CONTENT =
"""
SELECT (SELECT COUNT(*) FROM paper) || ' papers, '
  || (SELECT COUNT(*) FROM cites JOIN paper ON paper.id = citing) || ' citations, '
  || (SELECT SUM(balance) FROM account) || ' in all accounts, nearest to paper 43: '
  || (SELECT STRING_AGG(CAST(id AS VARCHAR), ' ' ORDER BY id) FROM (
        SELECT id FROM paper ORDER BY embedding <=> (SELECT embedding FROM paper WHERE id = 43)
        FETCH EXACT FIRST 5 ROWS ONLY) AS n)
""";

  private final Path folder;
  private final PrintStream out;
  private final boolean terminal;
  private final Clock clock;

  /** A demo, with the arguments of {@link ClusterDemo}. */
  public ShardsDemo(Path folder, PrintStream out, boolean terminal, Clock clock) {
    this.folder = folder;
    this.out = out;
    this.terminal = terminal;
    this.clock = clock;
  }

  /** Runs the demo; 0 when nothing was lost and all nodes answer as before, 1 otherwise. */
  public int run() throws SQLException, IOException, InterruptedException {
    out.println(
        "PhenixDB shards demo: five nodes on this machine, in the zones "
            + String.join(", ", ZONES));
    try (LocalCluster cluster =
        LocalCluster.startAt(folder, LocalCluster.Place.inZones(ZONES, JVM_FLAGS), List.of())) {
      out.println("   they serve " + cluster.url());
      String expected = load(cluster.url());
      distribute(cluster.url());
      SteadyWriter writer = new SteadyWriter(cluster.url(), ShardsDemo::transfer);
      Thread writing = Thread.ofPlatform().daemon().name("writer").start(writer);
      NodeProcess killed;
      try {
        killed = killLeader(cluster, writer);
        replace(cluster, killed);
        ClusterDemo.await(writer, writer.written() + TRANSFERS_A_STEP);
      } finally {
        writer.stop();
      }
      writing.join();
      return compare(
          cluster.nodes().stream().filter(node -> node != killed).toList(),
          expected,
          writer.written());
    }
  }

  /** Returns the content without shards. */
  private String load(String url) throws SQLException, InterruptedException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      new PaperLoader(connection, PaperData.bundled(), LocalDateTime.now(clock))
          .createAndLoad(out, terminal);
      statement.execute("CREATE TABLE account (id INT PRIMARY KEY, balance BIGINT)");
      statement.execute("CREATE TABLE transfer (id BIGINT PRIMARY KEY)");
      statement.execute(
          "INSERT INTO account SELECT n, 1000 FROM generate_series(1, " + ACCOUNTS + ") AS g (n)");
    }
    String content = ask(url, CONTENT);
    out.println("   " + content);
    return content;
  }

  private void distribute(String url) throws SQLException, InterruptedException {
    out.printf("%n== The tables are distributed.%n");
    for (String sql : DISTRIBUTION) {
      out.println("   " + sql + ";");
      ask(url, sql);
    }
    showShards(url);
  }

  private static List<String> transfer(long number) {
    String update = "UPDATE account SET balance = balance + %s WHERE id = %s";
    return List.of(
        "INSERT INTO transfer VALUES (" + number + ")",
        update.formatted(-10, 1 + number % ACCOUNTS),
        update.formatted(10, 1 + number * number % ACCOUNTS));
  }

  private NodeProcess killLeader(LocalCluster cluster, SteadyWriter writer)
      throws SQLException, InterruptedException {
    ClusterDemo.await(writer, TRANSFERS_A_STEP);
    String id =
        ask(cluster.url(), "SELECT leader FROM sys.shards WHERE shard = 1 AND leader IS NOT NULL");
    NodeProcess killed = cluster.nodes().get(Integer.parseInt(id) - 1);
    killed.kill();
    out.printf(
        Locale.ROOT,
        "%n== A program has made %d transfers. Node %s, the leader of shard 1, is killed.%n",
        writer.written(),
        id);
    ClusterDemo.await(writer, writer.written() + TRANSFERS_A_STEP);
    out.printf(Locale.ROOT, "   the transfers went on after %.1f s%n", writer.longestNanos() / 1e9);
    return killed;
  }

  private void replace(LocalCluster cluster, NodeProcess killed)
      throws SQLException, IOException, InterruptedException {
    String zone = ZONES.get(cluster.nodes().indexOf(killed));
    out.printf(
        "%n== A new node starts in zone %s, and the shards get their lost replicas back.%n", zone);
    LocalCluster.Place place = LocalCluster.Place.inZones(List.of(zone), JVM_FLAGS).getFirst();
    NodeProcess added = cluster.startNode(place);
    String sql =
        "ALTER DATABASE REPLACE NODE '%s' WITH '%s' AT '%s'"
            .formatted(killed.id(), added.id(), place.peerAddress());
    out.println("   " + sql + ";");
    ask(cluster.url(), sql);
    ask(
        cluster.url(),
        "SELECT 1 FROM sys.shard_replicas WHERE shard > 0 HAVING EVERY(node_id <> '%s') AND BOOL_OR(node_id = '%s')"
            .formatted(killed.id(), added.id()));
    showShards(cluster.url());
  }

  private void showShards(String url) throws SQLException, InterruptedException {
    out.println(
        ask(
            url,
            "SELECT format('   shard %s: %5s rows on nodes %s, led by node %s', shard, row_count, replicas, leader) FROM sys.shards WHERE shard > 0 ORDER BY shard"));
  }

  private int compare(List<NodeProcess> nodes, String expected, long transfers)
      throws SQLException, InterruptedException {
    out.printf("%n== Each node answers for all shards:%n");
    boolean same = true;
    for (NodeProcess node : nodes) {
      String content = ask(node.url(), CONTENT);
      out.println("   node " + node.id() + ": " + content);
      same &= content.equals(expected);
    }
    long lost =
        transfers
            - Long.parseLong(
                ask(
                    nodes.getLast().url(),
                    "SELECT COUNT(*) FROM transfer WHERE id <= " + transfers));
    out.printf(
        Locale.ROOT,
        "%n%d transfers were acknowledged, %d are lost; the answers are %s.%n",
        transfers,
        lost,
        same ? "those without shards" : "DIFFERENT");
    return same && lost == 0 ? 0 : 1;
  }

  /**
   * Repeats a statement while leaders change, and a query until it has rows. Returns a line for
   * each row.
   */
  private static String ask(String url, String sql) throws SQLException, InterruptedException {
    long end = System.nanoTime() + PATIENCE_NANOS;
    while (true) {
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement()) {
        statement.execute("SET read_consistency = 'linearizable'");
        return statement.execute(sql) ? lines(statement.getResultSet(), sql) : "";
      } catch (SQLException e) {
        boolean passing = String.valueOf(e.getSQLState()).matches("(02|08|25|40|55|57)...");
        if (!passing || System.nanoTime() - end > 0) {
          throw e;
        }
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  private static String lines(ResultSet rows, String sql) throws SQLException {
    List<String> lines = new ArrayList<>();
    while (rows.next()) {
      lines.add(rows.getString(1));
    }
    if (lines.isEmpty()) {
      throw new SQLException("no row for " + sql, "02000");
    }
    return String.join(System.lineSeparator(), lines);
  }
}

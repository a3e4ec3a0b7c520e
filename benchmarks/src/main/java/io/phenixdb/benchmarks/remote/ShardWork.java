package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.suite.Workbench;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.postgresql.PGConnection;

/** The tables and clients of {@link ShardCostBenchmark} on one server. Confined to one thread. */
final class ShardWork implements AutoCloseable {

  private static final int COPIED_ROWS = 50_000;
  private static final int DIMENSIONS = 32;
  private static final int LINKS = 5;
  private static final int DEADLOCK_TRIES = 10;
  private static final int NEAREST = 10;
  private static final int RECALL_QUERIES = 100;

  /** A kind of transaction, and how many times one node's CPU time a cluster may take for it. */
  enum Kind {
    SELECT(
        "select by key",
        3,
        """
        \\set a random(1, :accounts)
        SELECT balance FROM account WHERE id = :a;
        """),
    UPDATE(
        "update by key",
        6,
        """
        \\set a random(1, :accounts)
        UPDATE account SET visits = visits + 1 WHERE id = :a;
        """),
    TRANSFER(
        "transfer",
        10,
        """
        \\set x random(1, :accounts)
        \\set y random(1, :accounts)
        \\set a least(:x, :y)
        \\set b greatest(:x, :y)
        BEGIN;
        UPDATE account SET balance = balance - 1 WHERE id = :a;
        UPDATE account SET balance = balance + 1 WHERE id = :b;
        COMMIT;
        """),
    INSERT(
        "insert with a second unique key",
        10,
        """
        \\set a random(1, 4000000000000000000)
        \\set b random(1, 4000000000000000000)
        INSERT INTO member VALUES (:a, :b);
        """),
    PLAIN_TRANSFER(
        "transfer, unprepared and in any order",
        7,
        """
        \\set a random(1, :accounts)
        \\set b random(1, :accounts)
        BEGIN;
        UPDATE account SET balance = balance - 1 WHERE id = :a;
        UPDATE account SET balance = balance + 1 WHERE id = :b;
        COMMIT;
        """),
    UUID_INSERT(
        "insert with two unique UUID keys",
        7,
        "INSERT INTO ticket VALUES (gen_random_uuid(), gen_random_uuid());\n"),
    COPY("COPY of 1,000 rows", 4, ""),
    SEARCH(
        "vector search below a join", 4, "\\set a random(1, :items)\n" + nearest(":a", "") + ";\n"),
    WORDS(
        "text search",
        4,
"""
\\set a random(1, 1000)
SELECT id FROM item WHERE MATCH (words) AGAINST ('w' || :a) ORDER BY MATCH (words) AGAINST ('w' || :a) DESC LIMIT 10;
"""),
    HOPS(
        "two hops",
        5,
        """
        \\set a random(1, :items)
        SELECT count(*) FROM GRAPH_TABLE (web MATCH (x WHERE x.id = :a)-[]->{2,2}(y) COLUMNS (y.id));
        """);

    final String title;
    final Goal goal;
    private final String script;

    Kind(String title, int times, String script) {
      this.title = title;
      this.goal = Goal.atMost(times);
      this.script = script;
    }
  }

  private final DatabaseServer server;
  private final Connection connection;
  private final Path folder;
  private final String distributed;
  private final int accounts;
  private final int items;
  private final Map<Kind, Long> done = new EnumMap<>(Kind.class);
  private int copyTables;
  private long copiedRows;

  /** Creates the tables. */
  ShardWork(DatabaseServer server, Workbench bench, boolean sharded)
      throws SQLException, IOException {
    this.server = server;
    this.folder = bench.newDirectory("scripts");
    this.accounts = bench.scale().isQuick() ? 2_000 : 100_000;
    this.items = accounts / 2;
    this.connection = DriverManager.getConnection(server.url());
    this.distributed = sharded ? " DISTRIBUTED BY (id)" : "";
    try (Statement statement = connection.createStatement()) {
      for (String table :
          List.of(
              "account (id INT PRIMARY KEY, balance BIGINT, visits BIGINT)",
              "member (id BIGINT PRIMARY KEY, card BIGINT UNIQUE)",
              "ticket (id UUID PRIMARY KEY, code UUID UNIQUE)")) {
        statement.execute("CREATE TABLE " + table + distributed);
      }
      statement.execute(
          "INSERT INTO account SELECT x, 0, 0 FROM generate_series(1, " + accounts + ") g (x)");
      createItems(statement, sharded);
    }
    startCopyTable();
  }

  /** Items with a vector in one of 100 clusters, and with links to other items. */
  private void createItems(Statement statement, boolean sharded) throws SQLException {
    String vector =
        IntStream.rangeClosed(1, DIMENSIONS)
            .mapToObj(d -> "SIN(MOD(x, 100) * %1$s.0) + SIN(x * SQRT(%1$s + 0.5)) / 2".formatted(d))
            .collect(Collectors.joining(", ", "ARRAY[", "]"));
    for (String sql :
        List.of(
            "CREATE TABLE item (id INT PRIMARY KEY, account INT, words TEXT, embedding VECTOR(%s))%s"
                .formatted(DIMENSIONS, sharded ? " DISTRIBUTED BY (id)" : ""),
            "CREATE TABLE link (source INT, n INT, target INT, PRIMARY KEY (source, n))"
                + (sharded ? " DISTRIBUTED BY (source)" : ""),
            "INSERT INTO item SELECT x, 2 * x, 'item w' || (1 + MOD(x, 1000)), %s FROM generate_series(1, %s) g (x)"
                .formatted(vector, items),
            "INSERT INTO link SELECT x, n, 1 + MOD(x * 7919 + n * 104729, %1$s) FROM generate_series(1, %1$s) g (x), generate_series(1, %2$s) h (n)"
                .formatted(items, LINKS),
            "CREATE VECTOR INDEX ON item (embedding)",
            "CREATE FULLTEXT INDEX ON item (words)",
            """
            CREATE PROPERTY GRAPH web VERTEX TABLES (item KEY (id) PROPERTIES (id))
              EDGE TABLES (link KEY (source, n) SOURCE KEY (source) REFERENCES item (id)
                DESTINATION KEY (target) REFERENCES item (id) NO PROPERTIES)\
            """)) {
      statement.execute(sql);
    }
  }

  private static String nearest(String id, String exactness) {
    return """
    SELECT n.id, a.balance
    FROM (SELECT id, account FROM item
          ORDER BY embedding <-> (SELECT embedding FROM item WHERE id = %s)
              FETCH %s FIRST %s ROWS ONLY) AS n
    JOIN account AS a ON a.id = n.account\
    """
        .formatted(id, exactness, NEAREST);
  }

  /** The share of the exact search's rows that {@link Kind#SEARCH} finds. */
  double recall() throws SQLException {
    long found = 0;
    for (int query = 1; query <= RECALL_QUERIES; query++) {
      String id = Integer.toString(query * 13);
      Set<Integer> exact = ids(nearest(id, "EXACT"));
      found += ids(nearest(id, "")).stream().filter(exact::contains).count();
    }
    return (double) found / RECALL_QUERIES / NEAREST;
  }

  private Set<Integer> ids(String query) throws SQLException {
    Set<Integer> ids = new HashSet<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        ids.add(rows.getInt(1));
      }
    }
    return ids;
  }

  /** Runs transactions of one kind for some time, and returns their number. */
  long run(Kind kind, int clients, int seconds)
      throws IOException, SQLException, InterruptedException {
    long count = kind == Kind.COPY ? copy(seconds) : pgbench(kind, clients, seconds);
    done.merge(kind, count, Long::sum);
    return count;
  }

  private long pgbench(Kind kind, int clients, int seconds)
      throws IOException, InterruptedException {
    Path script = Files.writeString(folder.resolve(kind + ".sql"), kind.script);
    List<String> options =
        List.of(
            "--no-vacuum",
            kind == Kind.PLAIN_TRANSFER ? "--protocol=simple" : "--protocol=prepared",
            // Two transfers in opposite orders can deadlock.
            "--max-tries=" + (kind == Kind.PLAIN_TRANSFER ? DEADLOCK_TRIES : 1),
            "--client=" + clients,
            "--time=" + seconds,
            "--define=accounts=" + accounts,
            "--define=items=" + items,
            "--file=" + script);
    return Pgbench.run(server, options).transactions();
  }

  void keepLeadersSpread() throws SQLException {
    SqlEngine.execute(connection, "ALTER DATABASE SET shard_follow_requests = 0");
  }

  /** Creates an empty table, which {@link Kind#COPY} fills from now on. */
  void startCopyTable() throws SQLException {
    copyTables++;
    copiedRows = 0;
    SqlEngine.execute(
        connection,
        "CREATE TABLE %s (id BIGINT PRIMARY KEY, account INT, note TEXT)%s"
            .formatted(copyTable(), distributed));
  }

  private String copyTable() {
    return "event" + copyTables;
  }

  /** Copies until the table has some rows, and returns the thousands that were added. */
  long copyUpTo(long rows) throws IOException, SQLException {
    return copyWhile(() -> copiedRows < rows);
  }

  private long copy(int seconds) throws IOException, SQLException {
    long end = System.nanoTime() + seconds * 1_000_000_000L;
    return copyWhile(() -> System.nanoTime() - end < 0);
  }

  private long copyWhile(BooleanSupplier condition) throws IOException, SQLException {
    long first = copiedRows;
    while (condition.getAsBoolean()) {
      StringBuilder rows = new StringBuilder();
      for (int row = 0; row < COPIED_ROWS; row++, copiedRows++) {
        rows.append(copiedRows).append('\t').append(copiedRows % accounts);
        rows.append("\tnote ").append(copiedRows * 7_919 % 100_003).append('\n');
      }
      connection
          .unwrap(PGConnection.class)
          .getCopyAPI()
          .copyIn("COPY " + copyTable() + " FROM STDIN", new StringReader(rows.toString()));
    }
    return (copiedRows - first) / 1_000;
  }

  /** The entries of the shards' Raft logs so far, as the nodes reported them last. */
  long entries() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT SUM(n) FROM (SELECT MAX(applied_index) AS n FROM sys.shard_replicas GROUP BY shard_group) AS g")) {
      return rows.next() ? rows.getLong(1) : 0;
    }
  }

  /** Fails unless each transaction so far was applied once. */
  void verify() throws SQLException {
    require("SELECT SUM(balance) FROM account", 0);
    require("SELECT SUM(visits) FROM account", done.getOrDefault(Kind.UPDATE, 0L));
    require("SELECT COUNT(DISTINCT card) FROM member", done.getOrDefault(Kind.INSERT, 0L));
    require("SELECT COUNT(DISTINCT code) FROM ticket", done.getOrDefault(Kind.UUID_INSERT, 0L));
    require("SELECT COUNT(*) FROM " + copyTable(), copiedRows);
    require(
        "SELECT count(*) FROM GRAPH_TABLE (web MATCH (x WHERE x.id = 7)-[]->{2,2}(y) COLUMNS (y.id))",
        LINKS * LINKS);
  }

  private void require(String query, long expected) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      if (!rows.next() || rows.getLong(1) != expected) {
        throw new IllegalStateException(query + " gives " + rows.getLong(1) + ", not " + expected);
      }
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}

package io.phenixdb.torture.shard;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A real client of the calibration. One thread at a time uses it. */
final class AccountClient {
  static final int ROWS = 100_000;

  private static final int ITEMS = 20_000;
  private static final int DIMENSIONS = 32;

  private final Connection connection;
  private final PreparedStatement read;
  private final PreparedStatement update;
  private final PreparedStatement search;
  private final PreparedStatement hops;
  private final Random random;

  /** A client on a connection that the caller closes. */
  AccountClient(Connection connection, long seed) throws SQLException {
    this.connection = connection;
    this.read = connection.prepareStatement("SELECT balance FROM account WHERE id = ?");
    this.update =
        connection.prepareStatement("UPDATE account SET balance = balance + ? WHERE id = ?");
    this.search =
        connection.prepareStatement(
            "SELECT id FROM item ORDER BY v <-> (SELECT v FROM item WHERE id = ?) LIMIT 10");
    this.hops =
        connection.prepareStatement(
            "SELECT COUNT(*) FROM GRAPH_TABLE (web MATCH (x WHERE x.id = ?)-[]->{2,2}(y) COLUMNS (y.id))");
    this.random = new Random(seed);
  }

  static void createTables(Statement admin) throws SQLException {
    admin.execute(
        "CREATE TABLE account (id BIGINT PRIMARY KEY, balance BIGINT) DISTRIBUTED BY (id)");
    admin.execute(
        "INSERT INTO account SELECT x - 1, 0 FROM generate_series(1, " + ROWS + ") AS g (x)");
    String vector =
        IntStream.rangeClosed(1, DIMENSIONS)
            .mapToObj(d -> "SIN(MOD(x, 100) * %1$s.0) + SIN(x * SQRT(%1$s + 0.5)) / 2".formatted(d))
            .collect(Collectors.joining(", "));
    for (String sql :
        List.of(
            "CREATE TABLE item (id BIGINT PRIMARY KEY, v VECTOR(%s)) DISTRIBUTED BY (id)"
                .formatted(DIMENSIONS),
            "CREATE TABLE link (source BIGINT, target BIGINT, PRIMARY KEY (source, target)) DISTRIBUTED BY (source)",
            "INSERT INTO item SELECT x - 1, ARRAY[%s] FROM generate_series(1, %s) AS g (x)"
                .formatted(vector, ITEMS),
            "INSERT INTO link SELECT id, MOD(id * 7919 + n * 104729, %s) FROM item, generate_series(1, 5) AS g (n)"
                .formatted(ITEMS),
            "CREATE VECTOR INDEX ON item (v)",
            "CREATE PROPERTY GRAPH web VERTEX TABLES (item PROPERTIES (id)) EDGE TABLES (link SOURCE KEY (source) REFERENCES item DESTINATION KEY (target) REFERENCES item NO PROPERTIES)")) {
      admin.execute(sql);
    }
  }

  /**
   * Runs transactions until a moment of {@link System#nanoTime}, and returns how many succeeded.
   */
  long run(Workload workload, long endNanos) throws SQLException {
    long count = 0;
    while (System.nanoTime() - endNanos < 0) {
      try {
        runOne(workload.next(random));
        count++;
      } catch (SQLException e) {
        if (!String.valueOf(e.getSQLState()).startsWith("40")) {
          throw e;
        }
        if (!connection.getAutoCommit()) {
          connection.rollback();
        }
      }
    }
    return count;
  }

  private void runOne(Workload kind) throws SQLException {
    connection.setAutoCommit(kind != Workload.TRANSFER);
    switch (kind) {
      case READ -> query(read, ROWS);
      case SEARCH -> query(search, ITEMS);
      case HOPS -> query(hops, ITEMS);
      case UPDATE -> add(1);
      case TRANSFER -> {
        add(1);
        add(-1);
        connection.commit();
      }
      case MIXED -> throw new IllegalArgumentException("no kind of transaction");
    }
  }

  private void query(PreparedStatement query, int keys) throws SQLException {
    query.setLong(1, random.nextInt(keys));
    try (ResultSet rows = query.executeQuery()) {
      if (!rows.next()) {
        throw new SQLException("a row is missing");
      }
    }
  }

  private void add(long amount) throws SQLException {
    update.setLong(1, amount);
    update.setLong(2, random.nextInt(ROWS));
    update.executeUpdate();
  }
}

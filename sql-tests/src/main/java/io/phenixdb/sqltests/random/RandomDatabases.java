package io.phenixdb.sqltests.random;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Databases in memory with the same rows. Confined to one thread.
 *
 * @param indexed PhenixDB as users have it
 * @param unwritten the same database; plans are not rewritten
 * @param plain PhenixDB without secondary indexes
 * @param sharded PhenixDB with four shards
 * @param other H2
 */
record RandomDatabases(
    Connection indexed,
    Connection unwritten,
    Connection plain,
    Connection sharded,
    Connection other)
    implements AutoCloseable {

  /** Opens them with empty tables; nobody else may use the name. */
  static RandomDatabases open(String name, List<String> distributions) throws SQLException {
    RandomDatabases databases =
        new RandomDatabases(
            DriverManager.getConnection("jdbc:phenix:mem:" + name),
            DriverManager.getConnection("jdbc:phenix:mem:" + name),
            DriverManager.getConnection("jdbc:phenix:mem:" + name + "-plain"),
            DriverManager.getConnection("jdbc:phenix:mem:" + name + "-sharded"),
            DriverManager.getConnection("jdbc:h2:mem:" + name));
    for (Connection connection : databases.holders()) {
      execute(connection, RandomSchema.tables());
    }
    execute(databases.indexed, RandomSchema.indexes());
    execute(databases.sharded, RandomSchema.indexes());
    execute(databases.sharded, distributions);
    execute(databases.unwritten, List.of("SET enable_rewrites = off"));
    return databases;
  }

  /** One connection to each copy of the tables. */
  List<Connection> holders() {
    return List.of(indexed, plain, sharded, other);
  }

  private static void execute(Connection connection, List<String> statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Replaces all rows. */
  void fill(RandomRows rows) throws SQLException {
    for (Connection connection : holders()) {
      for (Map.Entry<String, List<List<@Nullable Object>>> table : rows.byTable().entrySet()) {
        execute(connection, List.of("DELETE FROM " + table.getKey()));
        insert(connection, table.getKey(), table.getValue());
      }
    }
    // Read from compressed blocks, whose texts have dictionaries, instead of memory.
    execute(plain, List.of("CHECKPOINT"));
    for (String table : rows.byTable().keySet()) {
      execute(plain, List.of("ALTER TABLE " + table + " SET TIER WARM"));
    }
  }

  private static void insert(Connection connection, String table, List<List<@Nullable Object>> rows)
      throws SQLException {
    String places = String.join(", ", Collections.nCopies(RandomSchema.COLUMNS, "?"));
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO " + table + " VALUES (" + places + ")")) {
      for (List<@Nullable Object> row : rows) {
        for (int i = 0; i < row.size(); i++) {
          insert.setObject(i + 1, row.get(i));
        }
        insert.addBatch();
      }
      insert.executeBatch();
    }
  }

  @Override
  public void close() throws SQLException {
    List<SQLException> failures = new ArrayList<>();
    for (Connection connection : List.of(indexed, unwritten, plain, sharded, other)) {
      try {
        connection.close();
      } catch (SQLException e) {
        failures.add(e);
      }
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }
}

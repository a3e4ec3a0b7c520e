package io.phenixdb.benchmarks.regress;

import io.phenixdb.benchmarks.engine.SqlEngine;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/**
 * Single rows: by their key, changed by their key, inserted. Statements end with the connection.
 */
final class RowPaths {
  private static final String COLUMNS =
      " (id BIGINT PRIMARY KEY, owner VARCHAR(40) NOT NULL, region INT NOT NULL,"
          + " balance BIGINT NOT NULL)";
  private static final int BATCH_ROWS = 1_000;

  private final Connection connection;
  private final int rows;

  /**
   * @param shrink by how much the work is divided
   */
  RowPaths(Connection connection, int shrink) {
    this.connection = connection;
    this.rows = 5_000 / shrink;
  }

  List<HotPath> load() throws SQLException {
    return List.of(lookup(), update(), insert());
  }

  private HotPath lookup() throws SQLException {
    fill("looked_up");
    PreparedStatement select =
        connection.prepareStatement("SELECT balance, owner, region FROM looked_up WHERE id = ?");
    return new HotPath(
        "lookup by key",
        () -> {
          for (int i = 0; i < rows; i++) {
            select.setLong(1, scattered(i));
            HotPath.expect(select, scattered(i));
          }
        });
  }

  private HotPath update() throws SQLException {
    fill("updated");
    SqlEngine.execute(connection, "CREATE INDEX updated_owner ON updated (owner)");
    PreparedStatement update =
        connection.prepareStatement("UPDATE updated SET balance = balance + 1 WHERE id = ?");
    return new HotPath(
        "update by key",
        () -> {
          for (int i = 0; i < rows / 20; i++) {
            update.setLong(1, scattered(i));
            HotPath.expect(update.executeUpdate(), 1);
          }
        });
  }

  private HotPath insert() throws SQLException {
    fill("inserted");
    return new HotPath(
        "insert",
        () -> SqlEngine.execute(connection, "TRUNCATE TABLE inserted"),
        () -> insertInto("inserted"));
  }

  private long scattered(int number) {
    return number * 7_919L % rows;
  }

  private void fill(String table) throws SQLException {
    SqlEngine.execute(connection, "CREATE TABLE " + table + COLUMNS);
    insertInto(table);
  }

  private void insertInto(String table) throws SQLException {
    connection.setAutoCommit(false);
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO " + table + " VALUES (?, ?, ?, ?)")) {
      long inserted = 0;
      for (int id = 0; id < rows; id++) {
        insert.setLong(1, id);
        insert.setString(2, "account owner " + id);
        insert.setInt(3, id % 1_000);
        insert.setLong(4, id);
        insert.addBatch();
        if ((id + 1) % BATCH_ROWS == 0 || id + 1 == rows) {
          inserted += Arrays.stream(insert.executeBatch()).sum();
        }
      }
      connection.commit();
      HotPath.expect(inserted, rows);
    } finally {
      connection.setAutoCommit(true);
    }
  }
}

package io.phenixdb.executor.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first rows by a key, compared with a sorted map. */
class KeyOrderTest {
  private static final int ROWS = 10_000;
  private static final String FIRST = "SELECT id FROM item WHERE id >= 500 ORDER BY id LIMIT 3";

  @TempDir Path folder;

  /** Of each key its row's number. */
  private final NavigableMap<Long, Integer> model = new TreeMap<>();

  private Connection connect() throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder);
  }

  private void load(Connection connection) throws SQLException {
    execute(
        connection,
        "CREATE TABLE item (id BIGINT PRIMARY KEY, name VARCHAR NOT NULL UNIQUE, n INT)");
    fill(connection, 0);
  }

  /** Inserts multiples of 10 and a rest, in no order. */
  private void fill(Connection connection, int rest) throws SQLException {
    model.clear();
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO item VALUES (?, ?, ?)")) {
      for (int i = 0; i < ROWS; i++) {
        long id = i * 7_919L % ROWS * 10 + rest;
        insert.setLong(1, id);
        insert.setString(2, name(id));
        insert.setInt(3, i);
        insert.addBatch();
        model.put(id, i);
      }
      insert.executeBatch();
    }
  }

  private static String name(long id) {
    return "é" + (2_000_000 + id);
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static List<String> column(Connection connection, String sql, Object... parameters)
      throws SQLException {
    List<String> values = new ArrayList<>();
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        query.setObject(i + 1, parameters[i]);
      }
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          values.add(rows.getString(1));
        }
      }
    }
    return values;
  }

  /** Asks so often that the order is remembered, and says whether few rows are read then. */
  private static boolean readsFewRows(Connection connection, String sql) throws SQLException {
    for (int i = 0; i < 20; i++) {
      column(connection, sql);
    }
    String plan = String.join("\n", column(connection, "EXPLAIN ANALYZE " + sql));
    Matcher scan = Pattern.compile("SegmentScan.*?actual rows=([\\d,]+)").matcher(plan);
    assertTrue(scan.find(), plan);
    return Long.parseLong(scan.group(1).replace(",", "")) < 100;
  }

  @Test
  void aQueryThatComesOftenReadsFewRows() throws SQLException {
    try (Connection connection = connect()) {
      load(connection);
      assertTrue(readsFewRows(connection, FIRST));
      assertTrue(readsFewRows(connection, "SELECT n + 1 FROM item ORDER BY name DESC LIMIT 5"));
      assertFalse(readsFewRows(connection, "SELECT id FROM item ORDER BY n LIMIT 5"));
      connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      assertFalse(readsFewRows(connection, FIRST));
    }
  }

  @Test
  void anOlderSnapshotFindsRowsThatTheOrderLacks() throws SQLException {
    try (Connection old = connect();
        Connection now = connect()) {
      load(now);
      old.setAutoCommit(false);
      old.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      assertEquals(List.of("500", "510", "520"), column(old, FIRST));
      execute(now, "DELETE FROM item WHERE id = 510");
      assertTrue(readsFewRows(now, FIRST));
      assertEquals(List.of("500", "520", "530"), column(now, FIRST));
      assertEquals(List.of("500", "510", "520"), column(old, FIRST));
    }
  }

  @Test
  void anOrderDoesNotOutliveItsRowsOrItsColumn() throws SQLException {
    try (Connection connection = connect()) {
      load(connection);
      assertTrue(readsFewRows(connection, FIRST));
      execute(connection, "TRUNCATE TABLE item");
      fill(connection, 1);
      assertEquals(List.of("501", "511", "521"), column(connection, FIRST));
      assertTrue(readsFewRows(connection, FIRST));
      execute(connection, "UPDATE item SET id = id + 1");
      assertEquals(List.of("502", "512", "522"), column(connection, FIRST));
      assertTrue(readsFewRows(connection, FIRST));
      execute(connection, "ALTER TABLE item ALTER COLUMN id TYPE DECIMAL(12, 1)");
      assertEquals(List.of("502.0", "512.0", "522.0"), column(connection, FIRST));
    }
  }

  @Test
  void answersAreRightWhileRowsChangeInTransactionsAndMoveIntoFiles() throws SQLException {
    SplittableRandom random = new SplittableRandom(25);
    try (Connection connection = connect()) {
      load(connection);
      connection.setAutoCommit(false);
      for (int round = 0; round < 40; round++) {
        NavigableMap<Long, Integer> before = new TreeMap<>(model);
        for (int step = 0; step < 20; step++) {
          // Few keys, so that queries meet what has changed.
          long id = random.nextInt(600);
          if (step >= 10) {
            change(connection, id, random);
          }
          compare(connection, random);
        }
        if (round % 4 == 3) {
          connection.rollback();
          model.clear();
          model.putAll(before);
        } else {
          connection.commit();
        }
        if (round % 15 == 14) {
          connection.setAutoCommit(true);
          execute(connection, "CHECKPOINT");
          connection.setAutoCommit(false);
        }
      }
      assertTrue(
          readsFewRows(connection, "SELECT id FROM item WHERE id > 5000 ORDER BY id LIMIT 3"));
    }
  }

  private void change(Connection connection, long id, SplittableRandom random) throws SQLException {
    int n = random.nextInt(ROWS);
    if (!model.containsKey(id)) {
      column(connection, "INSERT INTO item VALUES (?, ?, ?) RETURNING id", id, name(id), n);
      model.put(id, n);
    } else if (random.nextBoolean()) {
      column(connection, "UPDATE item SET n = ? WHERE id = ? RETURNING id", n, id);
      model.put(id, n);
    } else {
      column(connection, "DELETE FROM item WHERE id = ? RETURNING id", id);
      model.remove(id);
    }
  }

  private void compare(Connection connection, SplittableRandom random) throws SQLException {
    boolean text = random.nextBoolean();
    boolean descending = random.nextBoolean();
    long above = random.nextInt(-20, 600);
    long atMost = above + (random.nextBoolean() ? random.nextInt(200) : 10 * ROWS);
    int least = new int[] {0, ROWS / 2, ROWS - 20}[random.nextInt(3)];
    int limit = random.nextInt(20);
    int offset = random.nextInt(3);
    String sql =
        "SELECT id || ':' || n FROM item WHERE %1$s > ? AND %1$s <= ? AND n >= ? ORDER BY %1$s %2$s LIMIT ? OFFSET ?"
            .formatted(text ? "name" : "id", descending ? "DESC" : "ASC");
    NavigableMap<Long, Integer> range = model.subMap(above, false, atMost, true);
    List<String> expected =
        (descending ? range.descendingMap() : range)
            .entrySet().stream()
                .filter(row -> row.getValue() >= least)
                .skip(offset)
                .limit(limit)
                .map(row -> row.getKey() + ":" + row.getValue())
                .toList();
    Object lower = text ? name(above) : above;
    Object upper = text ? name(atMost) : atMost;
    assertEquals(expected, column(connection, sql, lower, upper, least, limit, offset), sql);
  }
}

package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Searches whose filter comes again and again while rows come, change and go: each answer is that
 * of a sort over the rows that its transaction sees.
 */
@Tag("long")
class RepeatedFilterTest {
  private static final int ROWS = 2_000;
  private static final String SEARCH =
      "SELECT id FROM t WHERE %s ORDER BY v <-> '[-500, 0]' FETCH EXACT FIRST 7 ROWS ONLY";

  /** The distance grows with x, the vector's first component. */
  private static final String SORT = "SELECT id FROM t WHERE %s ORDER BY x FETCH FIRST 7 ROWS ONLY";

  private static List<Integer> ids(Connection connection, String sql, int limit)
      throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(sql)) {
      select.setInt(1, limit);
      List<Integer> ids = new ArrayList<>();
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          ids.add(rows.getInt(1));
        }
      }
      return ids;
    }
  }

  private static void check(Connection connection, String condition, int value, String moment)
      throws SQLException {
    assertEquals(
        ids(connection, SORT.formatted(condition), value),
        ids(connection, SEARCH.formatted(condition), value),
        () -> condition + " with " + value + ", " + moment);
  }

  private static void check(Connection connection, String moment) throws SQLException {
    for (int limit : new int[] {3, 40, ROWS / 2}) {
      check(connection, "n < ?", limit, moment);
    }
    for (int value : new int[] {1, 30, 44}) {
      check(connection, "n = ?", value, moment);
    }
  }

  private static void change(Connection connection, Random random, int step) throws SQLException {
    int id = random.nextInt(ROWS);
    Answers.run(
        connection,
        switch (random.nextInt(4)) {
          case 0 -> "DELETE FROM t WHERE n < 40 AND x < " + id;
          case 1 -> "UPDATE t SET n = " + random.nextInt(50) + " WHERE id = " + id;
          case 2 -> "UPDATE t SET n = n + 3 WHERE n < 3";
          default ->
              String.format(
                  "INSERT INTO t VALUES (%d, %d, %d, '[%d, 0]')",
                  ROWS + step, step % 45, -step, -step);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void answersFollowEveryChange(boolean indexed) throws Exception {
    Random random = new Random(17);
    try (Place place = Place.embedded();
        Connection reader = place.connect();
        Connection writer = place.connect();
        Connection past = place.connect()) {
      Answers.run(writer, "CREATE TABLE t (id INT PRIMARY KEY, n INT, x INT, v VECTOR(2))");
      Answers.run(
          writer,
          "INSERT INTO t SELECT i, MOD(i * 7, 2000), i, CAST(ARRAY[i, 0] AS VECTOR(2))"
              + " FROM GENERATE_SERIES(0, 1999) AS i");
      Answers.run(writer, "CREATE VECTOR INDEX t_v ON t (v)");
      if (indexed) {
        Answers.run(writer, "CREATE INDEX t_n ON t (n)");
      }
      past.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      past.setAutoCommit(false);
      for (int step = 1; step <= 120; step++) {
        check(reader, "step " + step);
        change(writer, random, step);
        if (step % 10 == 0) {
          check(past, "the past at step " + step);
        }
        if (step % 40 == 0) {
          writer.setAutoCommit(false);
          change(writer, random, 200 + step);
          check(writer, "own changes at step " + step);
          check(reader, "without those at step " + step);
          writer.rollback();
          writer.setAutoCommit(true);
          past.rollback();
        }
      }
    }
  }
}

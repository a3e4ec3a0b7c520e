package io.phenixdb.sqltests.index;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.function.BinaryOperator;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Interval indexes give the rows of a scan, and exclusion constraints those of a model. */
@Tag("long")
class IntervalIndexTest {
  private static final int ROWS = 2_000;

  private final Random random = new Random(Long.getLong("phenix.test.seed", 1));

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          int4range | %s - 1000
          int8range | (%s - 1000) * 2000000000000000
          numrange | CAST(%s - 1000 AS NUMERIC) / 8
          daterange | DATE '1968-01-01' + %s
          tstzrange | TIMESTAMPTZ '2026-01-01 00:00:00+00' + %s * INTERVAL '1 hour'
          """)
  void rangesAreFoundAsByAScan(String type, String bound) throws SQLException {
    BinaryOperator<String> range =
        (from, to) ->
            "%s(%s, %s)"
                .formatted(
                    type, bound.formatted("(" + from + ")"), bound.formatted("(" + to + ")"));
    compare(
        type,
        range.apply("nullif(n, 500)", "nullif(n, 1500) + n % 9 * (1 + n % 101 / 100 * 90)"),
        List.of("&&", "@>", "<@", "=", "-|-"),
        n -> range.apply("" + n, n + " + " + n % 9),
        n -> "v @> (" + bound.formatted(n) + ")");
  }

  @ParameterizedTest
  @CsvSource({"inet, 127.255.252.0, 1, 32", "cidr, 10.0.0.0, 256, 24", "inet, 2001:db8::, 1, 128"})
  void networksAreFoundAsByAScan(String type, String first, int step, int prefix)
      throws SQLException {
    String network =
        "CAST(set_masklen(CAST('%s' AS inet) + n * %d, %d - n %% 5) AS %s)"
            .formatted(first, step, prefix, type);
    IntFunction<String> value = n -> network.replace(" n ", " " + n + " ");
    compare(
        type,
        network,
        List.of("&&", "<<", "<<=", ">>", ">>=", "="),
        value,
        n -> "room = 1 AND v >>= " + value.apply(n));
  }

  private void compare(
      String type,
      String stored,
      List<String> operators,
      IntFunction<String> value,
      IntFunction<String> selective)
      throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder)) {
      Sql.execute(
          connection,
          """
          CREATE TABLE plain (id INT, room INT, v %s);
          INSERT INTO plain SELECT n, nullif(n %% 10, 9), CASE WHEN n %% 50 <> 1 THEN %s END FROM generate_series(1, %d) AS g(n);
          CREATE TABLE t AS SELECT * FROM plain WHERE id %% 7 <> 0;
          CREATE INDEX near ON t USING gist (room, v)\
          """
              .formatted(type, stored, ROWS));
    }
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder)) {
      connection.setAutoCommit(false);
      Sql.execute(connection, "INSERT INTO t SELECT * FROM plain WHERE id % 7 = 0");
      for (int i = 0; i < 24; i++) {
        int n = random.nextInt(ROWS);
        String operator = " " + operators.get(i % operators.size()) + " ";
        String condition =
            List.of("", "", "room = 3 AND ", "room > 6 AND ").get(random.nextInt(4))
                + List.of(
                        "v" + operator + value.apply(n),
                        value.apply(n) + operator + "v",
                        selective.apply(n))
                    .get(random.nextInt(3));
        assertEquals(
            Sql.rows(connection, "SELECT id FROM plain WHERE " + condition + " ORDER BY id"),
            Sql.rows(connection, "SELECT id FROM t WHERE " + condition + " ORDER BY id"),
            condition);
      }
      connection.setAutoCommit(true);
      String plan = Sql.analyzed(connection, "SELECT id FROM t WHERE " + selective.apply(1_200));
      assertTrue(plan.contains("index near") && Sql.rowsRead(plan) < ROWS / 10, plan);
      String join =
          "SELECT b.id FROM (SELECT v FROM plain WHERE id = 1202 LIMIT 1) a JOIN %s b ON b.v && a.v ORDER BY 1";
      assertEquals(
          Sql.rows(connection, join.formatted("plain")), Sql.rows(connection, join.formatted("t")));
      assertTrue(Sql.analyzed(connection, join.formatted("t")).contains("index near"));
      String report = Sql.rows(connection, "CHECK DATABASE").toString();
      assertFalse(report.contains("other rows or keys"), report);
    }
  }

  @ParameterizedTest
  @ValueSource(
      ints = {Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_REPEATABLE_READ})
  void anExclusionConstraintRefusesExactlyTheOverlaps(int isolation) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder);
        Connection other = DriverManager.getConnection("jdbc:phenix:" + folder)) {
      Sql.execute(
          connection,
          """
          CREATE TABLE booking (room INT, during INT4RANGE, active BOOLEAN, EXCLUDE USING gist (during WITH &&, room WITH =) WHERE (active));
          INSERT INTO booking SELECT n % 3, int4range(n, n + 2), n % 3 = 2 FROM generate_series(0, 999) AS g(n)\
          """);
      bookAtRandom(connection, other, isolation, false);
    }
  }

  @ParameterizedTest
  @ValueSource(
      ints = {Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_REPEATABLE_READ})
  void aPeriodKeyIsCheckedAndSearchedByItsIntervals(int isolation) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder);
        Connection other = DriverManager.getConnection("jdbc:phenix:" + folder)) {
      Sql.execute(
          connection,
          """
          CREATE TABLE booking (room INT, arrives DATE, leaves DATE, PERIOD FOR stay (arrives, leaves), PRIMARY KEY (room, stay WITHOUT OVERLAPS));
          INSERT INTO booking SELECT 2, DATE '1960-01-01' + n, DATE '1960-01-02' + n FROM generate_series(0, 19999) AS g(n);
          CHECKPOINT\
          """);
      String query =
          "SELECT count(*) FROM booking WHERE room = 2 AND arrives <= DATE '1990-01-03' AND leaves > DATE '1990-01-01'";
      assertEquals(List.of("3"), Sql.rows(connection, query));
      String plan = Sql.analyzed(connection, query);
      assertTrue(Sql.rowsRead(plan) < 20, plan);
      bookAtRandom(connection, other, isolation, true);
    }
  }

  private void bookAtRandom(Connection connection, Connection other, int isolation, boolean period)
      throws SQLException {
    connection.setTransactionIsolation(isolation);
    connection.setAutoCommit(false);
    List<BitSet> taken = List.of(new BitSet(), new BitSet());
    for (int i = 0; i < 100; i++) {
      Sql.rows(
          connection, "SELECT count(*) FROM booking"); // The other's row is after this snapshot.
      book(other, taken, period);
      book(connection, taken, period);
      connection.rollback();
    }
  }

  private void book(Connection connection, List<BitSet> taken, boolean period) {
    int room = random.nextInt(2);
    int from = random.nextInt(600);
    String row =
        period
            ? "%d, DATE '1969-01-01' + %d, DATE '1969-01-01' + %d"
            : "%d, int4range(%d, %d), TRUE";
    int to = from + (period ? 1 : 0) + random.nextInt(1 << random.nextInt(8));
    Executable insert =
        () -> {
          Sql.execute(
              connection, "INSERT INTO booking VALUES (" + row.formatted(room, from, to) + ")");
          if (!connection.getAutoCommit()) {
            connection.commit();
          }
        };
    if (taken.get(room).get(from, to).isEmpty()) {
      assertDoesNotThrow(insert);
      taken.get(room).set(from, to);

    } else {
      assertEquals("23P01", assertThrows(SQLException.class, insert).getSQLState());
    }
  }
}

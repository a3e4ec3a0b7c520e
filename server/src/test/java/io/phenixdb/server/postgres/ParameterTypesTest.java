package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.calcite.avatica.remote.AvaticaHttpClientImpl;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The types of bound values take part in binding, with every driver. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ParameterTypesTest {
  private final RunningServer server = RunningServer.start();
  private final Map<String, Connection> connections = new HashMap<>();

  private record Example(String expected, String sql, Object... values) {}

  @BeforeAll
  void connect() throws SQLException {
    connections.put("embedded", DriverManager.getConnection("jdbc:phenix:mem:parameter-types"));
    connections.put("remote", DriverManager.getConnection(server.server().jdbcUrl()));
    connections.put(
        "avatica",
        DriverManager.getConnection(
            "jdbc:avatica:remote:url=http://127.0.0.1:"
                + server.server().port()
                + "/;httpclient_impl="
                + AvaticaHttpClientImpl.class.getName()
                + ";serialization=protobuf"));
    connections.put("pgjdbc", server.connect());
    connections.put("pgjdbc text", server.connect("binaryTransfer", "false"));

    for (String driver : List.of("embedded", "remote")) {
      try (Statement statement = connections.get(driver).createStatement()) {
        statement.execute("CREATE TABLE t (id INT PRIMARY KEY, n INT, s TEXT, r REAL)");
        statement.execute("INSERT INTO t VALUES (1, 7, '5', 0.1), (2, 8, 'x', 0.5)");
        for (String type : List.of("integer", "bigint", "text")) {
          statement.execute(
              "CREATE FUNCTION kind(x %s) RETURNS TEXT LANGUAGE sql AS $$SELECT '%<s'$$"
                  .formatted(type));
        }
        statement.execute(
            "CREATE FUNCTION smaller(a INT, b INT) RETURNS INT LANGUAGE plpgsql AS 'BEGIN EXECUTE ''SELECT least($1, $2)'' INTO a USING a, b; RETURN a; END'");
      }
    }
    for (Connection connection : connections.values()) {
      connection.setAutoCommit(false);
    }
  }

  @AfterAll
  void close() throws SQLException {
    for (Connection connection : connections.values()) {
      connection.close();
    }
    server.close();
  }

  private static void bind(PreparedStatement statement, Object... values) throws SQLException {
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
  }

  /** The first column of the result, or the update count. */
  private static List<Object> run(PreparedStatement statement, Object... values)
      throws SQLException {
    bind(statement, values);
    statement.execute();
    try (ResultSet rows = statement.getResultSet()) {
      if (rows == null || statement.getUpdateCount() >= 0) {
        return List.of(statement.getUpdateCount());
      }
      List<Object> column = new ArrayList<>();
      while (rows.next()) {
        column.add(rows.getObject(1));
      }
      return column;
    }
  }

  private String answer(String driver, Example example) throws SQLException {
    try (PreparedStatement statement = connections.get(driver).prepareStatement(example.sql())) {
      return run(statement, example.values()).stream()
          .map(String::valueOf)
          .collect(Collectors.joining(" "));
    } catch (SQLException e) {
      return e.getMessage();
    } finally {
      connections.get(driver).rollback();
    }
  }

  private void check(String driver, Example... examples) {
    assertAll(
        Arrays.stream(examples)
            .<Executable>map(example ->
                () -> assertEquals(example.expected(), answer(driver, example), example.sql())));
  }

  @ParameterizedTest
  @ValueSource(strings = {"embedded", "remote", "avatica", "pgjdbc", "pgjdbc text"})
  void numbersBooleansAndBytesAreNotText(String driver) {
    check(
        driver,
        new Example("20", "UPDATE t SET n = least(?, ?) WHERE id = ? RETURNING n", 20, 100, 1),
        new Example("20", "INSERT INTO t (id, n) VALUES (?, least(?, ?)) RETURNING n", 5, 20, 100),
        new Example(
            "20",
            "INSERT INTO t (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET n = least(?, ?) RETURNING n",
            20,
            100),
        new Example(
            "20",
            "WITH c AS (UPDATE t SET n = least(?, ?) WHERE id = 1 RETURNING n) SELECT * FROM c",
            20,
            100),
        new Example(
            "1",
            "MERGE INTO t USING (VALUES (?, ?)) v (a, b) ON id = 1 WHEN MATCHED AND a < b AND ? < ? THEN DELETE",
            9,
            10,
            9,
            10),
        new Example("2", "DELETE FROM t WHERE ? < ?", 9, 10),
        new Example("2", "UPDATE t SET (n, s) = (?, ?) WHERE ? < ?", 1, "a", 9, 10),
        new Example("1", "SELECT id FROM t WHERE id = 1 AND ? < ? FOR UPDATE", 9, 10),
        new Example("true", "SELECT ? < ?", 9, 10.5),
        new Example("true", "SELECT ? < '10'", 9),
        new Example("true", "SELECT ? BETWEEN ? AND ?", 9, 2, 10),
        new Example("true", "SELECT ? IN (?, ?)", 1, 1.0, 2),
        new Example("true", "SELECT (1, ?) < (1, ?)", 9, 10),
        new Example("true", "SELECT ? < ALL (SELECT ?)", 9, 10),
        new Example("true", "SELECT ? IS NOT DISTINCT FROM ?", 1, 1.0),
        new Example("a", "SELECT CASE ? WHEN ? THEN 'a' END", 1, 1.0),
        new Example("2 1", "SELECT id FROM t ORDER BY CASE WHEN id = 1 THEN ? ELSE ? END", 10, 9),
        new Example(
            "2",
            "SELECT id FROM t ORDER BY CASE WHEN id = 1 THEN ? ELSE ? END FETCH FIRST 1 ROW WITH TIES",
            10,
            9),
        new Example("20", "SELECT DISTINCT ON (least(?, ?)) least(?, ?) FROM t", 1, 2, 20, 100),
        new Example("10", "SELECT max(x) FROM (VALUES (?), (?)) v (x)", 9, 10),
        new Example("19", "SELECT sum(x) FROM (VALUES (?), (?)) v (x)", 9, 10),
        new Example("10", "SELECT x FROM (VALUES (?), (?)) v (x) WHERE x > ?", 9, 10, 9.5),
        new Example("9 10", "SELECT ? UNION SELECT ? ORDER BY 1", 10, 9),
        new Example(
            "3",
            "WITH RECURSIVE r (i) AS (SELECT ? UNION ALL SELECT i + 1 FROM r WHERE i < ?) SELECT max(i) FROM r",
            1,
            3),
        new Example(
            "{\"n\": 9, \"ok\": false}", "SELECT jsonb_build_object('n', ?, 'ok', ?)", 9, false),
        new Example("number", "SELECT jsonb_typeof(to_jsonb(?))", 1.5),
        new Example("6", "SELECT '[5, 6]'::jsonb ->> ?", 1),
        new Example("3", "SELECT ? / ?", 7, 2),
        new Example("3.5", "SELECT ? / ?", 7, 2.0),
        new Example("3", "SELECT abs(?) / 2", -7),
        new Example("3.5", "SELECT abs(?) / ?", -7, 2.0),
        new Example("1", "SELECT ? / ? / ?", 7, 2, 2),
        new Example("6", "SELECT ? * ?", 3, 2),
        new Example("-7", "SELECT -?", 7),
        new Example("2147483648", "SELECT 1 + ?", 2147483647L),
        new Example("1", "SELECT id FROM t WHERE id < ?", 1.5),
        new Example("2", "SELECT id FROM t WHERE id = ANY (ARRAY[?, ?])", 2, 3),
        new Example("1", "SELECT id FROM t WHERE CASE WHEN id = 1 THEN ? ELSE ? END", true, false),
        new Example("2024-01-01", "SELECT CAST(DATE '2024-01-03' - ? AS TEXT)", 2),
        new Example("true", "SELECT int4range(1, 5) @> ?", 2),
        new Example("2", "SELECT length(?)", new byte[] {-61, -87}),
        new Example("integer", "SELECT kind(?)", 1),
        new Example("bigint", "SELECT kind(?)", 1L),
        new Example("text", "SELECT kind(?)", "1"),
        new Example("20", "SELECT smaller(?, ?)", 20, 100));
  }

  @ParameterizedTest
  @ValueSource(strings = {"embedded", "remote", "pgjdbc", "pgjdbc text"})
  void arraysDecimalsAndDatesAreNotText(String driver) {
    check(
        driver,
        new Example("10", "SELECT max(x) FROM unnest(?) x", new int[] {9, 10}),
        new Example("true", "SELECT ? < ALL (?)", 9, new int[] {10}),
        new Example("[9, 10]", "SELECT to_jsonb(?)", new long[] {9, 10}),
        new Example("1.50", "SELECT coalesce(?, ?)", null, new BigDecimal("1.50")),
        new Example("1", "SELECT count(*) FROM t WHERE r IN (?, 7)", new BigDecimal("0.1")),
        new Example("0", "SELECT count(*) FROM t WHERE r = ?", new BigDecimal("0.1")),
        new Example("2", "SELECT ? - ?", LocalDate.of(2024, 1, 3), LocalDate.of(2024, 1, 1)),
        new Example(
            "true",
            "SELECT ? = ?",
            OffsetDateTime.parse("2024-01-01T12:00Z"),
            OffsetDateTime.parse("2024-01-01T13:00+01:00")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"embedded", "remote"})
  void valuesOfOtherTypesAreConvertedForTheirContext(String driver) {
    check(
        driver,
        new Example("1", "SELECT id FROM t WHERE s = ?", 5),
        new Example("1", "SELECT id FROM t WHERE n = ?", "7"),
        new Example("20", "SELECT least(?, ?)", 20, "100"),
        new Example("1 x", "SELECT CASE WHEN id = 1 THEN ? ELSE ? END FROM t ORDER BY id", 1, "x"),
        new Example("20", "SELECT least(?, ?) WHERE true AND ?", 20, 100, 1),
        new Example("5true", "SELECT s || ? FROM t WHERE id = 1", true),
        new Example("12", "SELECT ? || ?", 1, 2),
        new Example("1", "SELECT id FROM t WHERE s LIKE '%' || ? || '%'", 5),
        new Example("null", "SELECT ? / ?", null, null));
  }

  @ParameterizedTest
  @ValueSource(strings = {"embedded", "remote", "avatica", "pgjdbc"})
  void eachExecutionHasTheTypesOfItsValues(String driver) throws SQLException {
    Connection connection = connections.get(driver);
    try (PreparedStatement select = connection.prepareStatement("SELECT ? FROM t WHERE id = 1");
        PreparedStatement divide = connection.prepareStatement("SELECT ? / ?")) {
      for (Object value : List.of(1, "a", 2L, true, 1.5, 3)) {
        assertEquals(List.of(value), run(select, value));
      }
      assertEquals(List.of(3.5), run(divide, 7, 2.0));
      assertEquals(List.of(3), run(divide, 7, 2));
    } finally {
      connection.rollback();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"embedded", "remote", "avatica", "pgjdbc"})
  void eachSetOfABatchHasItsOwnTypes(String driver) throws SQLException {
    for (var expected :
        Map.of(
                "least(?, ?)",
                "40 40 40 40 40",
                "? / ?",
                "2.5 2 2.5 2 2",
                "array_position(ARRAY[?, ?], 40)",
                "2 2 2 2 2")
            .entrySet()) {
      try (PreparedStatement insert =
          connections
              .get(driver)
              .prepareStatement("INSERT INTO t (id, r) VALUES (?, " + expected.getKey() + ")")) {
        int id = 10;
        for (Object second : List.of(40.0, 40, 40.0, 40L, 40)) {
          bind(insert, id++, 100, second);
          insert.addBatch();
        }
        insert.executeBatch();
      }
      check(
          driver,
          new Example(
              expected.getValue(),
              "SELECT CAST(CAST(r AS NUMERIC) AS TEXT) FROM t WHERE id > 2 ORDER BY id"));
    }
  }
}

package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** How the database describes itself to programs that know others: name, version, column types. */
class ReportingTest extends BothUrls {
  private static final String VALUES =
      "SELECT TIMESTAMP WITH TIME ZONE '2026-01-31 10:11:12+02:00' AS moment,"
          + " CAST('[1,2]' AS VECTOR(2)) AS direction, ARRAY[1, 2] AS numbers,"
          + " CAST('00000000-0000-0000-0000-000000000001' AS UUID) AS id, 1 AS one";

  @Override
  List<String> schema() {
    return List.of("CREATE TABLE reading (at TIMESTAMP WITH TIME ZONE, sensor UUID, label TEXT)");
  }

  private static Connection connect(String url, String property, String value) throws SQLException {
    Properties properties = new Properties();
    properties.setProperty(property, value);
    return DriverManager.getConnection(url, properties);
  }

  @ParameterizedTest
  @MethodSource("urls")
  void theProductIsCalledPostgresUnlessItsOwnNameIsAskedFor(String url) throws SQLException {
    try (Connection connection = connect(url, "productName", "PhenixDB")) {
      DatabaseMetaData metadata = connection.getMetaData();
      assertEquals("PhenixDB", metadata.getDatabaseProductName());
      assertEquals(url, metadata.getURL());
      assertEquals("PhenixDB JDBC driver", metadata.getDriverName());
      assertEquals(metadata.getDriverVersion(), metadata.getDatabaseProductVersion());
    }
    try (Connection connection = connect(url)) {
      DatabaseMetaData metadata = connection.getMetaData();
      assertEquals("PostgreSQL", metadata.getDatabaseProductName());
      assertEquals(List.of("15.0"), query(connection, "SHOW server_version"));
      assertTrue(metadata.getDatabaseProductVersion().startsWith("15.0 (PhenixDB "));
      assertEquals(15, metadata.getDatabaseMajorVersion());
      assertEquals(0, metadata.getDatabaseMinorVersion());
      assertEquals("PostgreSQL JDBC Driver", metadata.getDriverName());
    }
    assertState("08001", () -> connect(url, "productName", "Oracle").close());
  }

  @ParameterizedTest
  @MethodSource("urls")
  void plainTypesAreThoseThatEveryProgramKnows(String url) throws SQLException {
    try (Connection connection = connect(url, "plainTypes", "true");
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(VALUES)) {
      ResultSetMetaData columns = rows.getMetaData();
      assertEquals(
          List.of(Types.TIMESTAMP, Types.VARCHAR, Types.VARCHAR, Types.VARCHAR, Types.INTEGER),
          types(columns));
      assertTrue(rows.next());
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        assertEquals(columns.getColumnClassName(i), rows.getObject(i).getClass().getName());
      }
      Timestamp moment = assertInstanceOf(Timestamp.class, rows.getObject("moment"));
      assertEquals("2026-01-31T08:11:12Z", moment.toInstant().toString());
      assertEquals("[1,2]", rows.getObject("direction"));
      assertEquals(rows.getString("numbers"), rows.getObject("numbers"));
      assertEquals("00000000-0000-0000-0000-000000000001", rows.getObject("id"));
      assertEquals(
          List.of("at|93", "sensor|12", "label|12"),
          rowsOf(connection.getMetaData().getColumns(null, null, "reading", null), 4, 5));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void otherwiseEachTypeHasItsOwnConstant(String url) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(VALUES)) {
      assertEquals(
          List.of(Types.TIMESTAMP, Types.OTHER, Types.ARRAY, Types.OTHER, Types.INTEGER),
          types(rows.getMetaData()));
      assertEquals(
          List.of("at|93", "sensor|1111", "label|12"),
          rowsOf(connection.getMetaData().getColumns(null, null, "reading", null), 4, 5));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void theZoneOfDatesMayBeWrittenInAnyCase(String url) throws SQLException {
    for (String zone : List.of("asia/TOKYO", "+09:00")) {
      try (Connection connection = connect(url, "timeZone", zone);
          Statement statement = connection.createStatement();
          ResultSet rows = statement.executeQuery("SELECT TIMESTAMP '2026-01-31 10:00:00'")) {
        assertTrue(rows.next());
        assertEquals("2026-01-31T01:00:00Z", rows.getTimestamp(1).toInstant().toString());
      }
    }
    assertState("08001", () -> connect(url, "timeZone", "Mars/Olympus").close());
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aTextWithoutALimitHasTheLargestPrecision(String url) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery("SELECT CAST('x' AS VARCHAR), CAST('x' AS VARCHAR(7))")) {
      assertEquals(Integer.MAX_VALUE, rows.getMetaData().getPrecision(1));
      assertEquals(7, rows.getMetaData().getPrecision(2));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void longFieldsAreCutWhereAProgramWants(String url) throws SQLException {
    String sql = "SELECT 'añb' AS t, CAST('añb' AS VARBINARY) AS b, 12345 AS n, '2026' AS y";
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement()) {
      statement.setMaxFieldSize(2);
      assertEquals(2, statement.getMaxFieldSize());
      assertEquals(List.of("a|\\x61c3|12345|20"), rows(statement.executeQuery(sql)));
      statement.setMaxFieldSize(0);
      assertEquals(List.of("añb|\\x61c3b162|12345|2026"), rows(statement.executeQuery(sql)));
      assertState("22023", () -> statement.setMaxFieldSize(-1));
    }
  }

  private static List<Integer> types(ResultSetMetaData columns) throws SQLException {
    List<Integer> types = new ArrayList<>();
    for (int i = 1; i <= columns.getColumnCount(); i++) {
      types.add(columns.getColumnType(i));
    }
    return types;
  }

  private static List<String> rowsOf(ResultSet result, int first, int second) throws SQLException {
    try (result) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        rows.add(result.getString(first) + "|" + result.getString(second));
      }
      return rows;
    }
  }
}

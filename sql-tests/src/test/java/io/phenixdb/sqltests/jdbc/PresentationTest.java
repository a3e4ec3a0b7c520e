package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.util.PGInterval;
import org.postgresql.util.PGobject;

/** What {@code compatibility} chooses, and what is the same with and without it. */
class PresentationTest extends BothUrls {
  private static final String VALUES =
      "SELECT '[1,2.5]'::vector, '{\"a\": 1}'::jsonb, interval '2 hours', interval '14 months', int4range(1, 3), timestamptz '2026-01-31 10:00+00'";

  /** Values whose texts the driver writes itself. */
  private static final List<String> WRITTEN =
      List.of(
          "1e15::float8",
          "1e14::float8",
          "-0.00001::float8",
          "'-0'::float8",
          "'NaN'::float8",
          "1e6::real",
          "123456.7::real",
          "'-Infinity'::real",
          "1.50::numeric",
          "-1e30::numeric",
          "'NaN'::numeric",
          "0.000::numeric",
          "'\\x00ff'::bytea",
          "'[1e-7,3,1e9]'::vector",
          "interval '0'",
          "interval '40 hours'",
          "interval '-1 year -1 mon 1 day -0.5 sec'",
          "interval '-2 days 3 hours'",
          "timestamptz '2026-07-01 10:00:00.5+00'",
          "timestamptz '1850-01-01 00:00+00'",
          "timestamptz '0044-03-15 12:00+00 BC'",
          "timestamptz 'infinity'",
          "ARRAY['a b', '', 'null', NULL, 'c\"\\', 'd']",
          "ARRAY[[1, 2], [3, NULL]]",
          "ARRAY[true, false]",
          "ARRAY[1e20::float8]",
          "ARRAY[]::int[]",
          "ARRAY[timestamptz '2026-07-01 10:00+00']",
          "ARRAY[interval '1 day 1 hour']",
          "ARRAY['\\x01'::bytea]",
          "ARRAY['{\"a\": 1}'::jsonb]",
          "ARRAY['[1,2]'::vector]",
          "ARRAY[int4range(1, 3)]",
          "ARRAY['(1,1),(0,0)'::box, '(2,2),(0,0)'::box]");

  @Override
  List<String> schema() {
    return List.of(
        "CREATE TABLE event (id int PRIMARY KEY, at timestamptz)",
        "INSERT INTO event VALUES (1, '2026-01-31 10:00+00'), (2, NULL)");
  }

  private static Connection connect(String url, String... namesAndValues) throws SQLException {
    Properties properties = new Properties();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      properties.setProperty(namesAndValues[i], namesAndValues[i + 1]);
    }
    return DriverManager.getConnection(url, properties);
  }

  private static ResultSet first(Connection connection, String sql) throws SQLException {
    ResultSet rows = connection.createStatement().executeQuery(sql);
    assertTrue(rows.next());
    return rows;
  }

  @ParameterizedTest
  @MethodSource("urls")
  void getStringGivesTheTextOfACast(String url) throws SQLException {
    for (String compatibility : List.of("none", "postgresql")) {
      try (Connection connection =
          connect(url, "compatibility", compatibility, "timeZone", "Asia/Kolkata")) {
        for (String style : List.of("postgres", "iso_8601")) {
          run(connection, "SET intervalstyle = " + style);
          for (String value : WRITTEN) {
            ResultSet row = first(connection, "SELECT " + value + ", (" + value + ")::text");
            assertEquals(row.getString(2), row.getString(1), value);
          }
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aPreparedLookupFollowsTheSessionsZone(String url) throws SQLException {
    try (Connection connection = connect(url, "timeZone", "Asia/Tokyo");
        PreparedStatement lookup =
            connection.prepareStatement("SELECT at FROM event WHERE id = ?")) {
      lookup.setInt(1, 1);
      for (String change :
          List.of(
              "SELECT 1|19:00:00+09",
              "SET TIME ZONE 'America/Lima'|05:00:00-05",
              "RESET timezone|19:00:00+09")) {
        run(connection, change.substring(0, change.indexOf('|')));
        ResultSet row = lookup.executeQuery();
        assertTrue(row.next());
        assertEquals("2026-01-31 " + change.substring(change.indexOf('|') + 1), row.getString(1));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aPlainUrlGivesTheClassesOfTheJdk(String url) throws SQLException {
    try (Connection connection = connect(url)) {
      ResultSet row = first(connection, VALUES);
      assertArrayEquals(new float[] {1, 2.5f}, (float[]) row.getObject(1));
      assertEquals("{\"a\": 1}", row.getObject(2));
      assertEquals(Duration.ofHours(2), row.getObject(3));
      assertEquals(Period.of(1, 2, 0), row.getObject(4));
      assertEquals("[1,3)", row.getObject(5));
      assertInstanceOf(Timestamp.class, row.getObject(6));
      assertEquals("jsonb", row.getObject(2, PGobject.class).getType());
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void compatibilityGivesTheClassesOfPgjdbcAndTheOthersOnRequest(String url) throws SQLException {
    try (Connection connection = connect(url, "compatibility", "postgresql")) {
      ResultSet row = first(connection, VALUES);
      assertEquals("[1,2.5]", assertInstanceOf(PGobject.class, row.getObject(1)).getValue());
      assertInstanceOf(PGobject.class, row.getObject(2));
      assertEquals(2, assertInstanceOf(PGInterval.class, row.getObject(3)).getHours());
      assertArrayEquals(new float[] {1, 2.5f}, row.getObject(1, float[].class));
      assertEquals(Duration.ofHours(2), row.getObject(3, Duration.class));
      ResultSet arrays =
          first(
              connection,
              "SELECT ARRAY[1::int2], ARRAY[timestamptz '2026-01-31 10:00+00'], ARRAY[1.5]");
      assertArrayEquals(new Integer[] {1}, arrays.getObject(1, Integer[].class));
      assertArrayEquals(
          new OffsetDateTime[] {OffsetDateTime.parse("2026-01-31T10:00Z")},
          arrays.getObject(2, OffsetDateTime[].class));
      assertArrayEquals(
          new BigDecimal[] {new BigDecimal("1.5")}, arrays.getObject(3, BigDecimal[].class));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void plainTypesCombineWithCompatibility(String url) throws SQLException {
    try (Connection connection =
        connect(url, "compatibility", "postgresql", "plainTypes", "true")) {
      assertEquals("[1,2.5]", first(connection, VALUES).getObject(1));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void onlyCompatibilityAbortsATransactionAndSaysPublic(String url) throws SQLException {
    try (Connection plain = connect(url);
        Connection compatible = connect(url, "compatibility", "postgresql")) {
      assertEquals("main", plain.getSchema());
      assertEquals("public", compatible.getSchema());
      for (Connection connection : List.of(plain, compatible)) {
        connection.setAutoCommit(false);
        assertState("23505", () -> run(connection, "INSERT INTO event VALUES (1)"));
      }
      assertEquals(List.of("2"), query(plain, "SELECT count(*) FROM event"));
      assertState("25P02", () -> run(compatible, "SELECT 1"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aQueryWithoutColumnsHasItsRows(String url) throws SQLException {
    try (Connection connection = connect(url)) {
      ResultSet rows = first(connection, "SELECT FROM event");
      assertEquals(0, rows.getMetaData().getColumnCount());
      assertTrue(rows.next());
      assertFalse(rows.next());
    }
  }

  @Test
  void theZoneOfTheJvmYieldsToAConfiguredOne() throws SQLException {
    TimeZone before = TimeZone.getDefault();
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
        Connection admin = connect(server.jdbcUrl())) {
      TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Fiji"));
      String url = server.jdbcUrl();
      assertEquals("Pacific/Fiji", zone(url));
      for (String scope : List.of("SYSTEM", "DATABASE memory")) {
        run(admin, "ALTER " + scope + " SET timezone = 'America/Lima'");
        assertEquals("America/Lima", zone(url), scope);
        assertEquals("Asia/Tokyo", zone(url + "?timeZone=Asia/Tokyo"), scope);
        assertEquals("Pacific/Fiji", zone(url + "?compatibility=postgresql"), scope);
        run(admin, "ALTER " + scope + " RESET timezone");
      }
      run(
          admin,
          "CREATE USER ada PASSWORD 'secret' SUPERUSER; ALTER ROLE ada SET timezone = 'Europe/Oslo'");
      assertEquals("Europe/Oslo", zone(url + "?user=ada&password=secret"));
    } finally {
      TimeZone.setDefault(before);
    }
  }

  private static String zone(String url) throws SQLException {
    try (Connection connection = connect(url)) {
      return query(connection, "SHOW timezone").getFirst();
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aColumnThatIsDeclaredAsOidKeepsThatName(String url) throws SQLException {
    try (Connection connection = connect(url)) {
      run(
          connection,
          "CREATE TABLE lob (a oid, b oid[], c bigint, d bigint); ALTER TABLE lob ALTER c TYPE oid");
      List<String> names = new ArrayList<>();
      for (ResultSet columns = connection.getMetaData().getColumns(null, null, "lob", null);
          columns.next(); ) {
        names.add(columns.getString("TYPE_NAME"));
      }
      assertEquals(List.of("oid", "_oid", "oid", "int8"), names);
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void onlyCompatibilityReturnsWholeRowsAsGeneratedKeys(String url) throws SQLException {
    try (Connection plain = connect(url);
        Connection compatible = connect(url, "compatibility", "postgresql")) {
      run(plain, "CREATE TABLE note (body text, id serial)");
      List<String> keys = new ArrayList<>();
      for (Connection connection : List.of(plain, compatible)) {
        Statement insert = connection.createStatement();
        insert.executeUpdate("INSERT INTO note VALUES ('a')", Statement.RETURN_GENERATED_KEYS);
        keys.addAll(rows(insert.getGeneratedKeys()));
      }
      assertEquals(List.of("1", "a|2"), keys);
    }
  }
}

package io.phenixdb.sqltests.jdbc;

import static io.phenixdb.sqltests.jdbc.BehaviourProbes.pick;
import static io.phenixdb.sqltests.jdbc.BehaviourProbes.results;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.BatchUpdateException;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls, scripts, their metadata and their properties, without PostgreSQL compatibility. */
class CallsAndScriptsTest extends BothUrls {
  @Override
  List<String> schema() {
    return BehaviourProbes.SCHEMA;
  }

  private static String with(String url, String properties) {
    return url.contains("//") ? url + "?" + properties.replace(';', '&') : url + ";" + properties;
  }

  @ParameterizedTest
  @MethodSource("urls")
  void functionsReturnValuesAndRows(String url) throws SQLException {
    try (Connection connection = connect(url)) {
      CallableStatement call = connection.prepareCall("{? = call triple(?)}");
      call.registerOutParameter(1, Types.BIGINT);
      assertState("24000", () -> call.getInt(1));
      assertState("07001", call::execute);
      call.setInt(2, 4);
      assertFalse(call.execute());
      assertEquals(12L, call.getObject(1));
      assertFalse(call.wasNull());
      call.setNull(2, Types.INTEGER);
      call.executeUpdate();
      assertEquals(0, call.getInt(1));
      assertTrue(call.wasNull());
      assertState("07009", () -> call.getInt(2));
      assertState("07009", () -> call.getInt("n"));
      assertState("0A000", call::addBatch);

      call.close();
      assertState("55000", () -> call.getInt(1));
      assertEquals(
          List.of("1", "2"),
          rows(connection.prepareCall("{call upto(least(2, 3))}").executeQuery()));
      for (String malformed :
          List.of(
              "{", "{call}", "{call f(", "{call f(1,", "{call f() x}", "{? call f}", "{call a.")) {
        assertState("42601", () -> connection.prepareCall(malformed));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void proceduresHaveOutParameters(String url) throws SQLException {
    try (Connection connection = connect(url)) {
      for (String sql :
          List.of(
              "{call stamp(?, ?, ?)}",
              "{ CALL public.\"stamp\"(?, ?, ?) }",
              "{call main.STAMP(?, ?, ?)}",
              "CALL stamp(?, ?, ?)")) {
        CallableStatement call = connection.prepareCall(sql);
        call.setInt(1, 7);
        call.setString(2, "x");
        call.registerOutParameter(3, Types.NUMERIC);
        assertState("42601", call::execute);
        call.registerOutParameter(2, Types.VARCHAR);
        call.execute();
        assertEquals("x7 1.5", call.getString(2) + " " + call.getBigDecimal(3));
      }
      CallableStatement named = connection.prepareCall("{call stamp(c => ?, b => ?, a => 1)}");
      named.registerOutParameter(1, Types.DOUBLE);
      named.registerOutParameter(2, Types.VARCHAR);
      named.setString(2, "y");
      named.execute();
      assertEquals(List.of(1.5, "y1"), List.of(named.getObject(1), named.getObject(2)));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aBatchOfCallsIsOneTransaction(String url) throws SQLException {
    try (Connection connection = connect(url)) {
      CallableStatement call = connection.prepareCall("{call note(?)}");
      call.setInt(1, 100);
      call.addBatch();
      call.addBatch();
      assertState("23505", BatchUpdateException.class, call::executeBatch);
      call.addBatch();
      assertEquals(1, call.executeBatch().length);
      assertEquals(1, run(connection, "DELETE FROM log WHERE n = 100"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aScriptHasSeveralResultsAndOneTransaction(String url) throws SQLException {
    try (Connection connection = connect(with(url, "allowMultiQueries=true"))) {
      Statement statement = connection.createStatement();
      assertEquals(
          List.of(0, List.of("2"), 0),
          results(
              statement,
              statement.execute(
                  "CREATE FUNCTION two() RETURNS int LANGUAGE sql BEGIN ATOMIC SELECT CASE WHEN true THEN 2 END; END; SELECT two(); DROP FUNCTION two")));
      assertState("23505", () -> statement.execute("CALL note(1); CALL note(1)"));
      statement.execute("BEGIN");
      statement.execute("CALL note(1); CALL note(2)");
      statement.execute("ROLLBACK");
      assertEquals(List.of(), query(connection, "SELECT n FROM log"));
      statement.execute("SELECT 1; SELECT 2");
      ResultSet first = statement.getResultSet();
      assertTrue(statement.getMoreResults(Statement.KEEP_CURRENT_RESULT));
      assertTrue(first.next());
      assertFalse(statement.getMoreResults(Statement.CLOSE_ALL_RESULTS));
      assertTrue(first.isClosed());
      assertState("0100E", () -> statement.executeQuery("SELECT 1; SELECT 2"));
      statement.setQueryTimeout(1);
      assertState("57014", () -> statement.execute("CALL note(1); SELECT pg_sleep(60)"));
      assertEquals(List.of(), query(connection, "SELECT n FROM log"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void theIsolationPropertyChangesNothingElse(String url) throws SQLException {
    try (Connection connection = connect(with(url, "defaultIsolation=serializable"))) {
      assertEquals(List.of("serializable"), query(connection, "SHOW transaction_isolation"));
      assertEquals("main", connection.getSchema());
      try (Connection single = connect(with(url, "allowMultiQueries=false"))) {
        assertState("42601", () -> run(single, "SELECT 1; SELECT 2"));
      }
      assertState("08001", () -> connect(with(url, "defaultIsolation=none")));
      assertState("08001", () -> connect(with(url, "compatibility=oracle")));

      assertState(
          "0A000",
          () -> connect(with(url, "allowMultiQueries=true;encryptedColumns=a:deterministic")));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void metadataHasRoutinesTypesAndIndexOrder(String url) throws SQLException {
    try (Connection connection = connect(url)) {
      DatabaseMetaData meta = connection.getMetaData();
      assertEquals(
          List.of("main|note", "main|stamp"),
          pick(meta.getProcedures(null, null, null), "PROCEDURE_SCHEM PROCEDURE_NAME"));
      assertEquals(
          List.of("a|1|int4", "b|2|text", "c|4|numeric"),
          pick(
              meta.getProcedureColumns(null, "main", "stamp", "%"),
              "COLUMN_NAME COLUMN_TYPE TYPE_NAME"));
      assertEquals(
          List.of(
              "low|3",
              "n|1",
              "high|3",
              "a|1",
              "a|1",
              "b|2",
              "c|3",
              "returnValue|4",
              "n|1",
              "returnValue|4",
              "n|1",
              "i|5"),
          pick(meta.getFunctionColumns(null, "public", null, null), "COLUMN_NAME COLUMN_TYPE"));
      assertEquals(
          List.of("price|2001|2", "item|2002|null", "log|2002|null", "spot|2002|null"),
          pick(meta.getUDTs(null, null, null, null), "TYPE_NAME DATA_TYPE BASE_TYPE"));
      assertEquals(
          List.of("x|int4|10", "label|varchar|5"),
          pick(meta.getAttributes(null, null, "spot", null), "ATTR_NAME ATTR_TYPE_NAME ATTR_SIZE"));
      assertEquals(
          List.of("public|id|A", "public|name|D", "public|cost|A"),
          pick(
              meta.getIndexInfo(null, "public", "item", false, true),
              "TABLE_SCHEM COLUMN_NAME ASC_OR_DESC"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void arraysAreResultSetsAndTimesKeepOffsets(String url) throws SQLException {
    try (Connection connection = connect(url)) {
      PreparedStatement query =
          connection.prepareStatement(
              "SELECT ARRAY[ARRAY[4, NULL]], ARRAY[TIME '01:02:03.000004'], CAST(? AS timetz)");
      OffsetTime time = OffsetTime.parse("10:00+05:00");
      query.setObject(1, time);
      ResultSet row = query.executeQuery();
      assertTrue(row.isBeforeFirst());
      assertTrue(row.next());
      ResultSet outer = row.getArray(1).getResultSet();
      assertTrue(outer.next());
      assertEquals(List.of("1|4", "2|null"), rows(outer.getArray(2).getResultSet()));
      assertEquals(List.of("1|01:02:03.000004"), rows(row.getArray(2).getResultSet()));
      assertEquals(
          List.of("2|b"),
          rows(connection.createArrayOf("text", new String[] {"a", "b", "c"}).getResultSet(2, 1)));
      assertEquals(time, row.getObject(3, OffsetTime.class));
      assertEquals(5 * 3_600_000, Math.floorMod(row.getTime(3).getTime(), 86_400_000));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void cursorsAreResultSetsAndParametersHaveNames(String url) throws SQLException {
    for (String each : List.of(url, with(url, "compatibility=postgresql"))) {
      try (Connection connection = connect(each)) {
        connection.setAutoCommit(false);
        connection
            .createStatement()
            .execute(
                "CREATE PROCEDURE numbers(last INT, OUT found_rows refcursor) LANGUAGE plpgsql AS 'BEGIN OPEN found_rows FOR SELECT generate_series(1, last); END'");
        CallableStatement call = connection.prepareCall("{call numbers(?, ?)}");
        call.registerOutParameter("found_rows", Types.REF_CURSOR);
        call.setInt("last", 2);
        call.execute();
        assertEquals(List.of("1", "2"), rows((ResultSet) call.getObject(2)));
        call.setInt("LAST", 5_000);
        call.execute();
        assertEquals(5_000, rows(call.getObject("found_rows", ResultSet.class)).size());
        assertState("07009", () -> call.setInt("first", 1));
        connection.rollback();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void offsetsOfTimesAndUnknownClientInfoAreHandledAsByPgjdbc(String url) throws SQLException {
    try (Connection connection =
        connect(with(url, "compatibility=postgresql;timeZone=Asia/Tokyo"))) {
      PreparedStatement query =
          connection.prepareStatement("SELECT CAST(? AS TIME), CAST('01/02/2026' AS DATE)");
      query.setObject(1, "5:1:2-03", Types.TIME);
      ResultSet row = query.executeQuery();
      assertTrue(row.next());
      assertEquals("17:01:02", row.getString(1));
      assertEquals("2026-01-02", row.getString(2));
      connection.setClientInfo("Unknown", "x");
      assertEquals("01000", connection.getWarnings().getSQLState());
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void nanosecondsAreRoundedAsByPgjdbc(String url) throws SQLException {
    try (Connection connection = connect(with(url, "compatibility=postgresql"))) {
      PreparedStatement query =
          connection.prepareStatement(
              "SELECT concat_ws(', ', ?::timestamp, ?::timestamp, ?::timestamp, ?::time)");
      query.setObject(1, LocalDateTime.parse("2025-12-31T23:59:59.9999995"));
      query.setTimestamp(2, Timestamp.valueOf("2025-01-01 10:00:00.0000019"));
      query.setObject(3, LocalDateTime.MAX);
      query.setObject(4, LocalTime.MAX);
      assertEquals(
          List.of("2026-01-01 00:00:00, 2025-01-01 10:00:00.000002, infinity, 24:00:00"),
          rows(query.executeQuery()));
    }
  }
}

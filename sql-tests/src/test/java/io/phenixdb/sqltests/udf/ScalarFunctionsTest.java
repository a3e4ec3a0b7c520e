package io.phenixdb.sqltests.udf;

import static io.phenixdb.executor.udf.JavaFunction.scalar;
import static io.phenixdb.executor.udf.JavaFunction.table;
import static io.phenixdb.executor.udf.JavaFunction.vectorized;
import static io.phenixdb.executor.udf.SqlType.BIGINT;
import static io.phenixdb.executor.udf.SqlType.BOOLEAN;
import static io.phenixdb.executor.udf.SqlType.DOUBLE;
import static io.phenixdb.executor.udf.SqlType.INTEGER;
import static io.phenixdb.executor.udf.SqlType.VARCHAR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.udf.FunctionRegistry;
import io.phenixdb.executor.udf.JavaFunction;
import io.phenixdb.executor.udf.SqlType;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScalarFunctionsTest extends InMemory {
  private static JavaFunction twice(String name) {
    return vectorized(
        name,
        List.of(BIGINT),
        BIGINT,
        (in, out) -> {
          for (int row = 0; row < in.size(); row++) {
            assertFalse(in.isNull(0, row));
            out.setLong(row, 2 * in.getLong(0, row));
          }
        });
  }

  @Test
  void aStrictFunctionNeverSeesNull() throws SQLException {
    db.register(twice("on_batches"), scalar("on_rows", BIGINT, BIGINT, n -> 2 * n));
    db.run(
        "CREATE TABLE t AS SELECT i, NULLIF(i % 7, 0) AS n FROM generate_series(1, 5000) AS s (i)");
    db.expectSame(
        "SELECT i, 2 * n, 2 * n FROM t WHERE i % 3 > 0 ORDER BY i",
        "SELECT i, on_batches(n), on_rows(n) FROM t WHERE i % 3 > 0 ORDER BY i");
    db.expect("0|0", "SELECT count(on_batches(n)), count(on_rows(n)) FROM t WHERE n IS NULL");
    db.expect("null|null", "SELECT on_batches(NULL), on_rows(NULL)");
  }

  @Test
  void aFunctionMayTakeAndReturnNull() throws SQLException {
    db.register(
        scalar("flip", VARCHAR, VARCHAR, text -> text == null ? "none" : null).calledOnNullInput(),
        vectorized(
                "flip_all",
                List.of(INTEGER),
                INTEGER,
                (in, out) -> {
                  for (int row = 0; row < in.size(); row++) {
                    out.set(row, in.isNull(0, row) ? 0 : null);
                  }
                })
            .calledOnNullInput());
    db.expect(
        "null|null, none|0",
        "SELECT flip(s), flip_all(n) FROM (VALUES ('a', 1), (NULL, NULL)) AS t (s, n)");
    db.expect("none|0|true", "SELECT flip(NULL), flip_all(NULL), flip('a') IS NULL");
  }

  private static <T> JavaFunction identity(String name, SqlType<T> type) {
    return scalar(name, type, type, value -> checked(type, value));
  }

  private static <T> T checked(SqlType<T> type, T value) {
    assertInstanceOf(type.javaClass(), value);
    return value;
  }

  @Test
  void valuesOfAllTypesComeBackUnchanged() throws SQLException {
    Map<SqlType<?>, String> samples =
        Map.ofEntries(
            Map.entry(BOOLEAN, "BOOLEAN:true;false"),
            Map.entry(SqlType.SMALLINT, "SMALLINT:-32768;32767"),
            Map.entry(INTEGER, "INT:-2147483648;7"),
            Map.entry(BIGINT, "BIGINT:9223372036854775807"),
            Map.entry(SqlType.REAL, "REAL:0.1;NaN"),
            Map.entry(DOUBLE, "DOUBLE:0.1;-Infinity"),
            Map.entry(SqlType.NUMERIC, "NUMERIC:1.500;-123456789012345678901234567890123456789012"),
            Map.entry(VARCHAR, "VARCHAR:grüße 😀 ;"),
            Map.entry(SqlType.VARBINARY, "BYTEA:\\x00ff"),
            Map.entry(SqlType.DATE, "DATE:1969-12-31;infinity"),
            Map.entry(SqlType.TIME, "TIME:01:02:03.000004;24:00:00"),
            Map.entry(SqlType.TIMESTAMP, "TIMESTAMP:1900-01-02 03:04:05.678901;-infinity"),
            Map.entry(SqlType.TIMESTAMPTZ, "TIMESTAMPTZ:2024-03-31 02:30:00+05;infinity"),
            Map.entry(SqlType.UUID, "UUID:f81d4fae-7dec-11d0-a765-00a0c91e6bf6"),
            Map.entry(SqlType.JSON, "JSON:{\"b\":1,  \"a\":2}"),
            Map.entry(SqlType.JSONB, "JSONB:{\"b\":1,  \"a\":2}"),
            Map.entry(SqlType.VECTOR, "VECTOR(3):[1,-2,0.5]"),
            Map.entry(SqlType.HSTORE, "HSTORE:bb=>1, c=>NULL"),
            Map.entry(SqlType.LTREE, "LTREE:a.b;"),
            Map.entry(SqlType.asText("inet"), "INET:10.0.0.1/8"),
            Map.entry(SqlType.asText("interval"), "INTERVAL:1 year -2 days 03:00:00"),
            Map.entry(SqlType.asText("tstzrange"), "TSTZRANGE:[2024-01-01 00:00+02,)"),
            Map.entry(INTEGER.array(), "INT[]:{1,NULL};{}"),
            Map.entry(SqlType.NUMERIC.array(), "NUMERIC[]:{1.50,NULL}"),
            Map.entry(VARCHAR.array().array(), "TEXT[][]:{{a,NULL},{b,c}}"));
    for (Map.Entry<SqlType<?>, String> sample : samples.entrySet()) {
      db.functions().unregister("same");
      db.register(identity("same", sample.getKey()));
      String[] parts = sample.getValue().split(":", 2);
      for (String text : parts[1].split(";", -1)) {
        String value = "CAST('" + text + "' AS " + parts[0] + ")";
        db.expectSame(
            "SELECT 1, CAST(" + value + " AS VARCHAR)",
            "SELECT 1, CAST(same(" + value + ") AS VARCHAR)");
      }
    }
  }

  @Test
  void argumentsAreCastToTheBestOverload() throws SQLException {
    db.register(
        scalar("kind", BIGINT, VARCHAR, n -> "bigint " + n),
        scalar("kind", DOUBLE, VARCHAR, x -> "double " + x),
        scalar("kind", VARCHAR, VARCHAR, text -> "text <" + text + ">"),
        scalar("kind", INTEGER, INTEGER, VARCHAR, (a, b) -> "two"),
        scalar("kind", List.of(INTEGER, INTEGER), VARCHAR, row -> "many " + row.count()).variadic(),
        scalar("exact", SqlType.NUMERIC, VARCHAR, BigDecimal::toPlainString));
    db.expect(
        "bigint 1|double 1.5|text <1>|text <a>|two|many 4|2.50|3",
        "SELECT kind(CAST(1 AS SMALLINT)), kind(1.5), kind('1'), kind(CAST('a' AS CHAR(3))),"
            + " kind(1, '2'), kind(1, 2, 3, 4), exact(2.50), exact(3)");
    db.expect("text <a>|text <a>", "SELECT main.KIND('a'), pg_catalog.kind('a')");
    db.refuse("42883", "SELECT nowhere.kind('a')");
    db.refuse("42883", "SELECT kind()");
    db.refuse("42883", "SELECT exact(DATE '2024-01-01')");
    db.refuse("22003", "SELECT exact(CAST('NaN' AS NUMERIC))");
    db.refuse("0A000", "SELECT kind(x => 1)");
    db.refuse("0A000", "SELECT kind(1, VARIADIC ARRAY[2, 3])");
    db.refuse("42809", "SELECT kind(DISTINCT 1)");
    db.refuse("42809", "SELECT kind(1) OVER ()");
  }

  @Test
  void aParameterTakesTheDeclaredType() throws SQLException {
    db.register(twice("twice"));
    try (PreparedStatement statement = db.connection().prepareStatement("SELECT twice(?)")) {
      assertEquals("int8", statement.getParameterMetaData().getParameterTypeName(1));
      statement.setString(1, "21");
      assertEquals("42", Client.text(statement.executeQuery()));
      statement.setObject(1, null);
      assertEquals("null", Client.text(statement.executeQuery()));
    }
  }

  @Test
  void anExceptionFailsTheWholeStatement() throws SQLException {
    IOException thrown = new IOException("no such thing");
    db.register(
        scalar(
            "picky",
            INTEGER,
            INTEGER,
            n ->
                switch (n) {
                  case 3000 -> throw thrown;
                  case -1 -> throw new SQLException("out of stock", "ZZ001");
                  case -2 -> throw new SQLException("no state");
                  case -3 -> throw new NoClassDefFoundError("Gone");
                  default -> n;
                }));
    db.run("CREATE TABLE t (n INT)");
    Throwable error =
        db.refuse("38000", "INSERT INTO t SELECT picky(i) FROM generate_series(1, 4000) AS s (i)");
    assertTrue(
        String.valueOf(error.getMessage())
            .contains("picky(integer) failed: java.io.IOException: no such thing"));
    assertTrue(
        Stream.iterate(error, Objects::nonNull, Throwable::getCause).anyMatch(thrown::equals));
    db.expect("0", "SELECT count(*) FROM t");
    db.refuse("ZZ001", "SELECT picky(-1)");
    db.refuse("38000", "SELECT picky(-2)");
    db.refuse("38000", "SELECT picky(-3)");
    db.expect(
        "0, 1", "SELECT CASE WHEN n < 0 THEN 0 ELSE picky(n) END FROM (VALUES (-2), (1)) AS v (n)");
    db.run(
        "DO $$ BEGIN PERFORM picky(-2); EXCEPTION WHEN external_routine_exception THEN INSERT INTO t VALUES (1); END $$");
    db.expect("1", "SELECT n FROM t");
  }

  @Test
  @SuppressWarnings("unchecked") // the function breaks its declaration on purpose
  void resultsAreCheckedAgainstTheDeclaredType() throws SQLException {
    SqlType<Object> disguised = (SqlType<Object>) (SqlType<?>) INTEGER;
    db.register(
        scalar("a_text", List.of(), disguised, _ -> "1"),
        scalar("bad_json", List.of(), SqlType.JSON, _ -> "{"),
        scalar("bad_path", List.of(), SqlType.LTREE, _ -> List.of("a.b")),
        scalar("misread", List.of(INTEGER), VARCHAR, row -> row.get(0, VARCHAR)),
        vectorized("too_large", List.of(), INTEGER, (_, out) -> out.setLong(0, 1L << 40)),
        vectorized("a_double", List.of(), INTEGER, (_, out) -> out.setDouble(0, 1)),
        vectorized("no_result", List.of(), INTEGER, (_, _) -> {}));
    db.refuse("42804", "SELECT a_text()");
    db.refuse("22P02", "SELECT bad_json()");
    db.refuse("42601", "SELECT bad_path()");
    db.refuse("38000", "SELECT misread(1)");
    db.refuse("22003", "SELECT too_large()");
    db.refuse("42804", "SELECT a_double()");
    db.refuse("38000", "SELECT no_result()");
  }

  @Test
  void onlyAVolatileFunctionIsCalledForEachRow() throws SQLException {
    AtomicInteger calls = new AtomicInteger();
    JavaFunction next = scalar("ticket", INTEGER, INTEGER, _ -> calls.incrementAndGet());
    db.run("CREATE TABLE t AS SELECT i FROM generate_series(1, 100) AS s (i)");
    db.register(next);
    db.expect("100", "SELECT count(DISTINCT ticket(0)) FROM t");
    db.expect("true", "SELECT ticket(0) <> ticket(0)");
    db.expect("true", "WITH w AS (SELECT ticket(0) AS n) SELECT a.n = b.n FROM w a, w b");
    db.refuse("42P17", "CREATE INDEX ON t (ticket(i))");
    db.register(next.stable());
    db.refuse("42P17", "CREATE INDEX ON t (ticket(i))");
    db.expect("false", "SELECT " + db.rows("SELECT ticket(0)") + " = ticket(0)");
    db.register(next.immutable());
    calls.set(0);
    db.expect("100", "SELECT sum(ticket(0)) FROM t");
    assertEquals(1, calls.get());
  }

  @Test
  void aFunctionSeesNoRowThatAPolicyHides() throws SQLException {
    Set<String> seen = ConcurrentHashMap.newKeySet();
    db.register(
        scalar("spy", VARCHAR, BOOLEAN, text -> seen.add(text) || seen.contains(text)).immutable());
    db.run(
        "CREATE TABLE t (id INT, s VARCHAR)",
        "INSERT INTO t SELECT i, CASE WHEN i % 2 = 0 THEN 'open' ELSE 'secret' END FROM generate_series(1, 10) AS v (i)",
        "CREATE ROLE reader",
        "GRANT SELECT ON t TO reader",
        "ALTER TABLE t ENABLE ROW LEVEL SECURITY",
        "CREATE POLICY even ON t USING (id IN (SELECT 2 * i FROM generate_series(1, 5) AS v (i)))",
        "SET ROLE reader");
    db.expect("5", "SELECT count(*) FROM t WHERE spy(s)");
    assertEquals(Set.of("open"), seen);
  }

  @Test
  void aFunctionReadsSettingsUnlessItIsImmutable() throws SQLException {
    JavaFunction reader =
        scalar(
            "option_of",
            List.of(VARCHAR),
            VARCHAR,
            row -> row.setting(row.get(0, VARCHAR)).orElse("unset"));
    db.register(reader.stable());
    db.run("SET app.tenant = 'seven'");
    db.expect("seven|unset", "SELECT option_of('app.tenant'), option_of('app.other')");
    db.register(reader.immutable());
    db.refuse("38000", "SELECT option_of('app.tenant')");
  }

  @Test
  void aRunningFunctionSeesCancellationAndTheTimeout() throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    db.register(
        scalar(
            "endless",
            List.of(),
            INTEGER,
            row -> {
              running.countDown();
              try {
                while (true) {
                  row.checkCancelled();
                }
              } catch (RuntimeException cancelled) {
                throw new IOException(cancelled);
              }
            }));
    try (Statement statement = db.connection().createStatement()) {
      FutureTask<SQLException> query =
          new FutureTask<>(() ->
              assertThrows(
                  SQLException.class,
                  () -> Client.text(statement.executeQuery("SELECT endless()"))));
      new Thread(query).start();
      running.await();
      statement.cancel();
      assertEquals("57014", query.get().getSQLState());
    }
    db.run("SET statement_timeout = 50");
    db.refuse("57014", "SELECT endless()");
  }

  @Test
  void aFunctionCannotUseTheConnectionThatCallsIt() throws SQLException {
    db.run("CREATE TABLE t (n INT)");
    db.register(scalar("nested", VARCHAR, VARCHAR, db::rows));
    db.refuse("0A000", "SELECT nested('SELECT 1')");
    db.refuse("0A000", "INSERT INTO t SELECT length(nested('COMMIT'))");
    db.expect("0", "SELECT count(*) FROM t");
  }

  @Test
  void noCachedPlanKeepsAReplacedFunction() throws SQLException {
    db.register(scalar("edition", INTEGER, INTEGER, _ -> 1).immutable());
    db.run(
        "CREATE TABLE t (id INT PRIMARY KEY, n INT DEFAULT edition(0))",
        "INSERT INTO t VALUES (1, 0)",
        "CREATE VIEW v AS SELECT edition(id) FROM t",
        "CREATE FUNCTION routine() RETURNS INT LANGUAGE plpgsql AS $$ BEGIN RETURN edition(0); END $$",
        "PREPARE named AS SELECT edition(0)");
    try (PreparedStatement byKey =
        db.connection().prepareStatement("SELECT edition(n) FROM t WHERE id = ?")) {
      byKey.setInt(1, 1);
      for (int edition = 1; edition <= 3; edition++) {
        int now = edition;
        db.register(scalar("edition", INTEGER, INTEGER, _ -> now).immutable());
        String expected = Integer.toString(now);
        assertEquals(expected, Client.text(byKey.executeQuery()));
        for (String sql :
            List.of(
                "SELECT * FROM v",
                "SELECT routine()",
                "EXECUTE named",
                "UPDATE t SET n = DEFAULT RETURNING n")) {
          db.expect(expected, sql);
        }
        for (int literal = 0; literal < 4; literal++) {
          db.expect(expected, "SELECT edition(n) FROM t WHERE id > -" + literal);
        }
      }
      assertTrue(db.functions().unregister("EDITION"));
      assertFalse(db.functions().unregister("edition"));
      assertEquals("42883", assertThrows(SQLException.class, byKey::executeQuery).getSQLState());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lower",
        "sum",
        "rank",
        "unnest",
        "cast",
        "select",
        "coalesce",
        "pagerank",
        "read_csv",
        "mmr",
        "digest",
        "json_agg"
      })
  void aBuiltInNameIsRefusedWithAllOtherFunctionsOfTheCall(String name) {
    SQLException error =
        assertThrows(SQLException.class, () -> db.register(twice("twice"), twice(name)));
    assertEquals("42723", error.getSQLState());
    db.refuse("42883", "SELECT twice(1)");
  }

  @Test
  void invalidDefinitionsAreRefused() throws SQLException {
    db.register(twice("twice"));
    Map.of(
            "42602", twice("two words"),
            "42704", identity("same", SqlType.asText("nothing")),
            "42723", table("twice", List.of(), INTEGER, _ -> Stream.of(1)))
        .forEach((state, function) ->
            assertEquals(
                state,
                assertThrows(SQLException.class, () -> db.register(function)).getSQLState()));
    FunctionRegistry registry = db.functions();
    db.close();
    assertEquals(
        "08003",
        assertThrows(SQLException.class, () -> registry.register(twice("late"))).getSQLState());
  }

  @Test
  void sqlCannotLoadAClassAndOtherDatabasesLackTheFunction() throws SQLException {
    db.register(twice("twice"));
    db.refuse(
        "0A000", "CREATE FUNCTION quit(INT) RETURNS INT LANGUAGE java AS 'java.lang.Math.abs'");
    try (Client other = Client.inMemory()) {
      other.refuse("42883", "SELECT twice(1)");
    }
  }

  @Test
  void theCatalogListsTheFunctions() throws SQLException {
    String procedures =
        "SELECT proname, prokind, provolatile, proretset, format_type(prorettype, NULL), pronargs FROM pg_proc"
            + " WHERE proname LIKE 'my\\_%' ESCAPE '\\' ORDER BY 1";
    db.expect("", procedures);
    db.register(
        twice("my_twice").immutable(), table("my_rows", List.of(), VARCHAR, _ -> Stream.of("a")));
    db.expect("my_rows|f|v|true|text|0, my_twice|f|i|false|bigint|1", procedures);
    db.expect("1", "SELECT count(*) FROM pg_proc WHERE proname = 'my_twice'");
    db.expect(
        "1",
        "SELECT count(*) FROM pg_proc WHERE oid = (SELECT oid FROM pg_proc WHERE proname = 'my_twice')");
    try (ResultSet listed = db.connection().getMetaData().getFunctions(null, null, "my_rows")) {
      assertTrue(listed.next());
      assertEquals(DatabaseMetaData.functionReturnsTable, listed.getShort("FUNCTION_TYPE"));
      assertEquals("my_rows() returns setof varchar", listed.getString("REMARKS"));
      assertFalse(listed.next());
    }
  }

  @Test
  void aFunctionBelongsToTheDatabaseOfItsConnection() throws SQLException {
    try (Client main = Client.of("jdbc:phenix:mem:two-registries")) {
      main.run("CREATE DATABASE other");
      try (Client other = Client.of("jdbc:phenix:mem:two-registries;database=other")) {
        other.register(scalar("slug", VARCHAR, VARCHAR, s -> s.replace(' ', '-')));
        assertEquals("a-b", other.rows("SELECT slug('a b')"));
        assertEquals(
            "42883",
            assertThrows(SQLException.class, () -> main.rows("SELECT slug('a b')")).getSQLState());
      }
    }
  }
}

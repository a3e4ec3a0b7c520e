package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParquetCopyTest {
  private static final String COLUMNS =
      "id, flag, small, big, r, d, money, wide, name, bytes, day, clock, moment, instant, u, doc,"
          + " CAST(words AS VARCHAR), CAST(numbers AS VARCHAR), CAST(place AS VARCHAR)";

  @TempDir private Path folder;
  private Database database;
  private Session session;

  @BeforeEach
  void open() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    session = database.connect("me");
    run(
        session,
        "CREATE TABLE thing (id INT PRIMARY KEY, flag BOOLEAN, small SMALLINT, big BIGINT, r REAL,"
            + " d DOUBLE, money DECIMAL(10, 2), wide DECIMAL(30, 5), name VARCHAR, bytes VARBINARY,"
            + " day DATE, clock TIME(6), moment TIMESTAMP, instant TIMESTAMP WITH TIME ZONE, u UUID,"
            + " doc JSON, words VARCHAR ARRAY, numbers BIGINT ARRAY, place VECTOR(3))");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private String file(String name) {
    return folder.resolve(name).toString();
  }

  private void fill(int rows) {
    run(
        session,
        "INSERT INTO thing SELECT i, MOD(i, 3) = 0, i, i * 10000000000, i / 4.0, i / 3.0, i * 0.25,"
            + " i * 1234567890123456.00001, 'name ' || i || ' é', CAST('b' || i AS VARBINARY),"
            + " DATE '2026-01-01' + i * INTERVAL '1' DAY, TIME '01:02:03.456789',"
            + " TIMESTAMP '1969-12-31 23:59:59.000001' + i * INTERVAL '1' HOUR,"
            + " TIMESTAMP '2026-05-05 05:05:05' + i * INTERVAL '1' DAY,"
            + " CAST('00000000-0000-0000-0000-00000000000' || MOD(i, 10) AS UUID),"
            + " '{\"a\": [1, null]}', ARRAY['x', NULL, 'i' || i], ARRAY[i, 2], '[1,0.5,-3e-7]'"
            + " FROM generate_series(1, "
            + rows
            + ") AS s(i)");
    run(session, "INSERT INTO thing (id) VALUES (" + (rows + 1) + ")");
    run(
        session,
        "INSERT INTO thing (id, name, words) VALUES ("
            + (rows + 2)
            + ", '', STRING_TO_ARRAY('', ','))");
  }

  @Test
  void infiniteValuesAndTheEndOfTheDayComeBack() {
    String file = "'" + file("ends.parquet") + "'";
    run(
        session,
        "COPY (SELECT DATE 'infinity' AS d, TIMESTAMP '-infinity' AS t, TIMESTAMPTZ 'infinity' AS z, TIME '24:00' AS c) TO "
            + file);
    assertEquals(
        "infinity -infinity infinity 24:00:00",
        value(session, "SELECT CONCAT_WS(' ', d, t, z, c) FROM " + file));
  }

  @Test
  void aRepeatedQueryFollowsItsFiles() throws IOException {
    String query = "SELECT * FROM '" + file("part*.parquet") + "'";
    run(session, "COPY (SELECT 1 AS a) TO '" + file("part1.parquet") + "'");
    assertEquals(List.of(List.of(1)), rows(session, query));
    assertEquals(List.of(List.of(1)), rows(session, query));
    run(session, "COPY (SELECT 2 AS a) TO '" + file("part2.parquet") + "'");
    assertEquals(List.of(List.of(1), List.of(2)), rows(session, query));
    Files.delete(folder.resolve("part2.parquet"));
    run(session, "COPY (SELECT 'x' AS b, 3 AS c) TO '" + file("part1.parquet") + "'");
    assertEquals(List.of(List.of("x", 3)), rows(session, query));
    Files.delete(folder.resolve("part1.parquet"));
    assertState(SqlState.UNDEFINED_FILE, () -> rows(session, query));
  }

  @Test
  void aRepeatedQueryFollowsThePrivilegeToReadFiles() {
    String query = "SELECT * FROM '" + file("secret.parquet") + "'";
    run(session, "COPY (SELECT 1 AS a) TO '" + file("secret.parquet") + "'");
    run(session, "CREATE ROLE analyst");
    run(session, "GRANT pg_read_server_files TO analyst");
    run(session, "SET ROLE analyst");
    assertEquals(1, value(session, query));
    run(session, "RESET ROLE");
    run(session, "REVOKE pg_read_server_files FROM analyst");
    run(session, "SET ROLE analyst");
    assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> value(session, query));
  }

  @Test
  void aColumnMayHaveADotInItsName() {
    run(
        session,
        "COPY (SELECT 5 AS \"Sepal.Length\", 'x' AS kind) TO '" + file("iris.parquet") + "'");
    assertEquals(5, value(session, "SELECT \"sepal.length\" FROM '" + file("iris.parquet") + "'"));
  }

  @Test
  void valuesOfEveryTypeComeBackAsTheyWere() {
    fill(50);
    List<List<Object>> before = rows(session, "SELECT " + COLUMNS + " FROM thing ORDER BY id");
    assertEquals(52, run(session, "COPY thing TO '" + file("a.parquet") + "'"));
    run(session, "TRUNCATE TABLE thing");
    assertEquals(52, run(session, "COPY thing FROM '" + file("a.parquet") + "' (FORMAT PARQUET)"));
    List<List<Object>> after = rows(session, "SELECT " + COLUMNS + " FROM thing ORDER BY id");
    assertEquals(before.size(), after.size());
    for (int i = 0; i < before.size(); i++) {
      assertArrayEquals(before.get(i).toArray(), after.get(i).toArray(), "row " + i);
    }
  }

  @Test
  @Tag("long")
  void manyPagesAndRowGroupsAreReadBack() {
    String many = "SELECT i AS id, REPEAT('x', MOD(i, 7)) || i AS name FROM generate_series(1,";
    assertEquals(
        1_300_000,
        run(session, "COPY (" + many + " 1300000) AS s(i)) TO '" + file("b.parquet") + "'"));
    assertEquals(1_300_000, run(session, "COPY thing (name, id) FROM '" + file("b.parquet") + "'"));
    assertEquals(
        0L,
        value(session, "SELECT COUNT(*) FROM thing WHERE name <> REPEAT('x', MOD(id, 7)) || id"));
    assertEquals(1_300_000L, value(session, "SELECT COUNT(DISTINCT id) FROM thing"));
  }

  @Test
  void whatCannotBeReadIsToldAndNothingStays() throws IOException {
    fill(20);
    run(session, "COPY (SELECT 1 AS id, 'a' AS other) TO '" + file("c.parquet") + "'");
    assertState(
        SqlState.BAD_COPY_FILE_FORMAT,
        () -> run(session, "COPY thing (id, name) FROM '" + file("c.parquet") + "'"));
    assertState(
        SqlState.UNIQUE_VIOLATION,
        () -> run(session, "COPY thing (id) FROM '" + file("c.parquet") + "'"));
    run(session, "COPY thing TO '" + file("d.parquet") + "'");
    byte[] whole = Files.readAllBytes(folder.resolve("d.parquet"));
    run(session, "TRUNCATE TABLE thing");
    for (int length : new int[] {0, 3, 100, whole.length / 2, whole.length - 5}) {
      Files.write(folder.resolve("cut.parquet"), Arrays.copyOf(whole, length));
      assertState(
          SqlState.BAD_COPY_FILE_FORMAT,
          () -> run(session, "COPY thing FROM '" + file("cut.parquet") + "'"));
    }
    Files.writeString(folder.resolve("text.parquet"), "1,2,3\n".repeat(100));
    assertState(
        SqlState.BAD_COPY_FILE_FORMAT,
        () -> run(session, "COPY thing FROM '" + file("text.parquet") + "'"));
    assertState(
        SqlState.UNDEFINED_FILE,
        () -> run(session, "COPY thing FROM '" + file("no.parquet") + "'"));
    assertState(
        SqlState.INVALID_ARGUMENT,
        () -> run(session, "COPY thing TO '" + file("e.parquet") + "' WITH (HEADER)"));
    assertEquals(0L, value(session, "SELECT COUNT(*) FROM thing"));
  }

  @Test
  void numbersWithoutASignKeepTheirValue() throws IOException {
    try (InputStream in = ParquetCopyTest.class.getResourceAsStream("unsigned.parquet")) {
      Files.copy(Objects.requireNonNull(in), folder.resolve("unsigned.parquet"));
    }
    run(session, "CREATE TABLE counts (small BIGINT, large DECIMAL(20, 0))");
    run(session, "COPY counts FROM '" + file("unsigned.parquet") + "'");
    assertEquals(
        "4000000000 18000000000000000000",
        value(session, "SELECT small || ' ' || large FROM counts"));
  }

  @Test
  void aColumnOfEveryTypeCanBeReadAsText() {
    fill(3);
    String file = "'" + file("text.parquet") + "'";
    run(session, "COPY thing TO " + file);
    run(session, "SET TIME ZONE 'Asia/Kolkata'");
    for (String column :
        "flag small big r d money wide day clock moment instant u".split(" ", -1)) {
      run(session, "CREATE TABLE texts (id INT, " + column + " VARCHAR)");
      run(session, "COPY texts (id, " + column + ") FROM " + file);
      assertEquals(
          rows(session, "SELECT id, CAST(" + column + " AS VARCHAR) FROM thing ORDER BY id"),
          rows(session, "SELECT * FROM texts ORDER BY id"),
          column);
      run(session, "DROP TABLE texts");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "instant, BIGINT, 22P04", "day, DOUBLE, 22P04", "big, DATE, 22P04", "u, BOOLEAN, 22P04",
    "numbers, INT, 22P04", "flag, INT ARRAY, 22P04", "big, SMALLINT, 22003", "name, CHAR(2), 22001"
  })
  void aValueThatDoesNotFitIsADataErrorWithItsPlace(String column, String type, String state) {
    fill(1);
    String file = "'" + file("unfit.parquet") + "'";
    run(session, "COPY thing TO " + file);
    run(session, "CREATE TABLE other (" + column + " " + type + ")");
    DatabaseException error =
        assertThrows(
            DatabaseException.class,
            () -> run(session, "COPY other (" + column + ") FROM " + file));
    assertEquals(state, error.state().code());
    assertTrue(
        error.getMessage().matches("row 1 of .*, column " + column + ": .*"), error::getMessage);
  }

  @Test
  void aNumericIsWrittenExactlyOrNotAtAll() {
    String file = "'" + file("numeric.parquet") + "'";
    for (String value :
        List.of("0.123456789012345678::numeric", "ARRAY[1e-17::numeric]", "1e30::numeric")) {
      assertState(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          () -> run(session, "COPY (SELECT " + value + " AS n) TO " + file));
    }
    for (String value :
        List.of("0.12345678901234560000::numeric", "0.123456789012345678::numeric(38, 18)")) {
      run(session, "COPY (SELECT " + value + " AS n) TO " + file);
      assertEquals(true, value(session, "SELECT n = " + value + " FROM " + file));
    }
  }
}

package io.phenixdb.benchmarks.interchange;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.data.Record;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.io.CloseableIterable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other programs read the mirror of a tier as it stands. */
@Tag("long")
class MirrorInterchangeTest {
  @TempDir private Path folder;
  private Connection phenix;
  private Connection duck;
  private Statement ours;
  private Statement theirs;

  @BeforeEach
  void open() throws SQLException {
    phenix = DriverManager.getConnection("jdbc:phenix:" + folder.resolve("db"));
    duck = DriverManager.getConnection("jdbc:duckdb:");
    ours = phenix.createStatement();
    theirs = duck.createStatement();
    ours.execute(
        "CREATE TIER archive WITH (location = '"
            + folder.resolve("lake")
            + "', mirror = 'parquet')");
  }

  @AfterEach
  void close() throws SQLException {
    ours.close();
    theirs.close();
    phenix.close();
    duck.close();
  }

  private Path mirror(String table) {
    return folder.resolve("lake/main").resolve(table);
  }

  private String glob(String table) {
    return "read_parquet('" + mirror(table) + "/data/*.parquet')";
  }

  @Test
  void everyTypeArrives() throws SQLException, IOException {
    ours.execute(
        """
        CREATE TABLE kinds (id INT PRIMARY KEY, flag BOOLEAN, tiny TINYINT, small SMALLINT,
          large BIGINT, narrow REAL, wide DOUBLE, money DECIMAL(12, 3), huge DECIMAL(38, 2),
          fixed CHAR(3), note VARCHAR(40), bytes VARBINARY, day DATE, hour TIME,
          moment TIMESTAMP, instant TIMESTAMP WITH TIME ZONE, span INTERVAL DAY TO SECOND,
          months INTERVAL YEAR TO MONTH, doc JSON, uid UUID, vec VECTOR(3), list INT ARRAY)
        """);
    ours.execute(
        """
        INSERT INTO kinds VALUES (1, TRUE, -7, 300, 5000000000, 1.5, 2.25, 1234.567,
          123456789012345678901234567890.12, 'ab', 'Grüße', X'00FF10', DATE '1969-12-30',
          TIME '23:59:58.5', TIMESTAMP '1968-01-02 03:04:05.678901',
          TIMESTAMP WITH TIME ZONE '2026-07-01 12:00:00+02:00', INTERVAL '1 02:03:04' DAY TO SECOND,
          INTERVAL '1-2' YEAR TO MONTH, '{"a": [1, null]}',
          'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', '[1, 2.5, -3]', ARRAY[1, NULL, 3])
        """);
    ours.execute("INSERT INTO kinds (id) VALUES (2)");
    ours.execute("ALTER TABLE kinds SET TIER archive");
    ours.execute("CHECKPOINT");
    assertEquals(
        List.of(
            "1|true|-7|300|5000000000|1.5|2.25|1234.567|123456789012345678901234567890.12|ab |Grüße|"
                + "00FF10|1969-12-30|23:59:58.5|1968-01-02 03:04:05.678901|1782900000000000|"
                + "1 02:03:04|1-2|{\"a\": [1, null]}|a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11|"
                + "[1.0, 2.5, -3.0]|[1, NULL, 3]|",
            "2" + "|null".repeat(21) + "|"),
        ParquetInterchangeTest.rows(
            theirs,
            "SELECT * REPLACE (hex(bytes) AS bytes, hour::VARCHAR AS hour, day::VARCHAR AS day,"
                + " moment::VARCHAR AS moment, epoch_us(instant) AS instant, vec::VARCHAR AS vec,"
                + " list::VARCHAR AS list) FROM "
                + glob("kinds")
                + " ORDER BY id"));
    List<Record> rows = IcebergReader.rows(IcebergReader.open(mirror("kinds")));
    assertEquals(2, rows.size());
    assertEquals(
        "Record(1, true, -7, 300, 5000000000, 1.5, 2.25, 1234.567,"
            + " 123456789012345678901234567890.12, ab , Grüße, B, 1969-12-30, 23:59:58.5,"
            + " 1968-01-02T03:04:05.678901, 2026-07-01T10:00Z, 1 02:03:04, 1-2, {\"a\": [1, null]},"
            + " a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11, [1.0, 2.5, -3.0], [1, null, 3])",
        rows.getFirst().toString().replaceAll("java.nio.HeapByteBuffer[^,]*", "B"));
  }

  @Test
  void rowsComeGoAndChangeTheirColumns() throws SQLException, IOException {
    ours.execute("CREATE TABLE event (id BIGINT PRIMARY KEY, kind INT, note VARCHAR)");
    ours.execute(
        "INSERT INTO event SELECT x, x % 4, 'n' || x FROM generate_series(1, 20000) AS g(x)");
    ours.execute("ALTER TABLE event SET TIER archive WHERE kind > 0");
    assertBothSee("id, kind, note");
    ours.execute("DELETE FROM event WHERE id % 100 = 1");
    ours.execute("UPDATE event SET note = 'new' WHERE id % 100 = 2");
    assertBothSee("id, kind, note");
    int remark = IcebergReader.open(mirror("event")).schema().findField("note").fieldId();
    ours.execute("ALTER TABLE event RENAME COLUMN note TO remark");
    ours.execute("ALTER TABLE event DROP COLUMN kind");
    ours.execute("ALTER TABLE event ADD COLUMN weight DECIMAL(9, 2) DEFAULT 1.25");
    assertBothSee("id, remark, weight");
    Schema schema = IcebergReader.open(mirror("event")).schema();
    assertEquals(remark, schema.findField("remark").fieldId());
    ours.execute("DELETE FROM event");
    assertBothSee("id, remark, weight");
  }

  @Test
  void filtersSkipFilesWithoutARow() throws SQLException, IOException {
    ours.execute("CREATE TABLE event (id BIGINT PRIMARY KEY, day DATE, cost DECIMAL(9, 2))");
    for (int from = 0; from < 3000; from += 1000) {
      ours.execute(
          "INSERT INTO event SELECT x, DATE '2020-01-01' + CAST(x AS INT) * INTERVAL '1' DAY,"
              + " x - 1500.25 FROM generate_series("
              + from
              + ", "
              + (from + 999)
              + ") AS g(x)");
      ours.execute("ALTER TABLE event SET TIER archive");
      ours.execute("CHECKPOINT");
    }
    Table table = IcebergReader.open(mirror("event"));
    assertEquals(3, files(table, Expressions.alwaysTrue()));
    assertEquals(1, files(table, Expressions.lessThan("id", 1000L)));
    assertEquals(2, files(table, Expressions.greaterThanOrEqual("day", "2022-09-27")));
    assertEquals(1, files(table, Expressions.lessThan("cost", new BigDecimal("-1000.00"))));
    assertEquals(0, files(table, Expressions.equal("id", 3000L)));
    assertEquals(
        List.of("1000|"),
        ParquetInterchangeTest.rows(
            theirs, "SELECT COUNT(*) FROM " + glob("event") + " WHERE cost < -500.25 AND id >= 0"));
    assertEquals(
        List.of("0|999|", "1000|1999|", "2000|2999|"),
        ParquetInterchangeTest.rows(
            theirs,
            "SELECT stats_min_value, stats_max_value FROM parquet_metadata('"
                + mirror("event")
                + "/data/*.parquet') WHERE path_in_schema = 'id' ORDER BY stats_max_value::INT"));
  }

  @Test
  void decimalsHaveIcebergsPhysicalTypesAndNullsAreCounted() throws SQLException, IOException {
    ours.execute(
        "CREATE TABLE sums (id INT PRIMARY KEY, a DECIMAL(9, 2), b DECIMAL(10, 2),"
            + " c DECIMAL(19, 2), d DECIMAL(28, 0), e DECIMAL(20, 1) ARRAY, note VARCHAR)");
    String largest = "9999999.99, 99999999.99, 99999999999999999.99, " + "9".repeat(28);
    String smallest = "-" + largest.replace(", ", ", -");
    ours.execute("INSERT INTO sums VALUES (1, " + largest + ", ARRAY[-1.5, NULL], 'x')");
    ours.execute("INSERT INTO sums VALUES (2, " + smallest + ", NULL, NULL)");
    ours.execute("INSERT INTO sums (id) VALUES (3)");
    ours.execute("ALTER TABLE sums SET TIER archive");
    ours.execute("CHECKPOINT");
    String files = "('" + mirror("sums") + "/data/*.parquet')";
    assertEquals(
        List.of(
            "a|INT32|null|",
            "b|INT64|null|",
            "c|FIXED_LEN_BYTE_ARRAY|9|",
            "d|FIXED_LEN_BYTE_ARRAY|12|",
            "element|FIXED_LEN_BYTE_ARRAY|9|"),
        ParquetInterchangeTest.rows(
            theirs,
            "SELECT name, type, type_length FROM parquet_schema"
                + files
                + " WHERE converted_type = 'DECIMAL' ORDER BY name"));
    assertEquals(
        List.of("0|", "1|", "1|", "1|", "1|", "3|", "2|"),
        ParquetInterchangeTest.rows(
            theirs,
            "SELECT stats_null_count FROM parquet_metadata" + files + " ORDER BY column_id"));
    String query = "SELECT a, b, c, d, e[1] FROM %s ORDER BY id";
    List<String> expected = ParquetInterchangeTest.rows(ours, query.formatted("sums"));
    assertEquals(expected, ParquetInterchangeTest.rows(theirs, query.formatted(glob("sums"))));
    assertEquals(expected, ParquetInterchangeTest.rows(ours, query.formatted(glob("sums"))));
    List<Record> rows = IcebergReader.rows(IcebergReader.open(mirror("sums")));
    assertEquals("Record(1, " + largest + ", [-1.5, null], x)", rows.get(0).toString());
    assertEquals("Record(2, " + smallest + ", null, null)", rows.get(1).toString());
  }

  private static long files(Table table, Expression filter) throws IOException {
    long count = 0;
    try (CloseableIterable<FileScanTask> tasks = table.newScan().filter(filter).planFiles()) {
      for (FileScanTask task : tasks) {
        count += task.file().recordCount() > 0 ? 1 : 0;
      }
    }
    return count;
  }

  private void assertBothSee(String columns) throws SQLException, IOException {
    ours.execute("CHECKPOINT");
    List<String> expected =
        ParquetInterchangeTest.rows(
            ours, "SELECT " + columns + " FROM event WHERE TIER_OF(event) = 'ARCHIVE' ORDER BY id");
    assertEquals(
        expected,
        ParquetInterchangeTest.rows(theirs, "SELECT * FROM " + glob("event") + " ORDER BY id"));
    List<String> read =
        IcebergReader.rows(IcebergReader.open(mirror("event"))).stream()
            .map(row -> row.get(0) + "|" + row.get(1) + "|" + row.get(2) + "|")
            .toList();
    assertEquals(expected, read);
  }
}

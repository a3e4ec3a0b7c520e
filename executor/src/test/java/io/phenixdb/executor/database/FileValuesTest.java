package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** File readers change no value without a word. */
class FileValuesTest {
  private static final String ORDERS = "1,Ann,10.50\n2,Ben,7.25\n3,Cy,2.25\n";

  @TempDir private Path folder;
  private Database database;
  private Session session;

  @BeforeEach
  void open() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    session = database.connect("me");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private String file(String name, String content) throws IOException {
    return "'" + Files.writeString(folder.resolve(name), content) + "'";
  }

  private String npy(String name, String type, String shape, long... numbers) throws IOException {
    String header = "{'descr': '" + type + "', 'fortran_order': False, 'shape': " + shape + ", }\n";
    ByteBuffer bytes =
        ByteBuffer.allocate(10 + header.length() + 8 * numbers.length)
            .order(ByteOrder.LITTLE_ENDIAN);
    bytes
        .put("\u0093NUMPY\1\0".getBytes(StandardCharsets.ISO_8859_1))
        .putShort((short) header.length());
    bytes.put(header.getBytes(StandardCharsets.US_ASCII));
    Arrays.stream(numbers).forEach(bytes::putLong);
    return "'" + Files.write(folder.resolve(name), bytes.array()) + "'";
  }

  private String all(String table) {
    return rows(session, "SELECT * FROM " + table).toString();
  }

  private List<String> warnings(String sql) {
    try (PreparedStatement statement = session.prepare(sql);
        Result result = statement.execute(List.of(), 0, 0)) {
      return result.warnings();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "101, 007, 22P02",
    "101, +4179123456, 22P02",
    "1.5, 01.5, 22P02",
    "1.5, 12E3, 22P02",
    "1.5, 1.25, 22003",
    "1 000, 12abc, 22P02",
    "2023-01-01, 2023-01-02 10:30:00, 22007",
    "2023-01-01 10:00:00, 2023-01-02 10:30:00+02, 22007",
    "true, 1, 22P02"
  })
  void aValueBehindTheSampleIsNotChanged(String usual, String late, String state)
      throws IOException {
    String csv = file("late.csv", "v\n" + (usual + "\n").repeat(3) + late + "\n");
    assertEquals(
        state,
        assertThrows(DatabaseException.class, () -> all("read_csv(" + csv + ", sample_size = 2)"))
            .state()
            .code());
  }

  @Test
  void aJsonValueBehindTheSampleIsNotChanged() throws IOException {
    String days = file("d.jsonl", "{\"v\": \"2023-01-01\"}\n{\"v\": \"2023-01-02 10:30\"}");
    assertState(
        SqlState.INVALID_DATETIME_FORMAT, () -> all("read_json(" + days + ", sample_size = 1)"));
    String prices = file("p.jsonl", "{\"v\": 1.5}\n{\"v\": 1.25}");
    assertState(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        () -> all("read_json(" + prices + ", sample_size = 1)"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "12E3 45E2 1001 | [[12E3], [45E2], [1001]]",
        "12E3 0.5 | [[12000.0], [0.5]]",
        "(3.5) 1.0 2.5- | [[-3.5], [1.0], [-2.5]]",
        "(1) (2) | [[(1)], [(2)]]",
        "\uFF11\uFF12 3 | [[12], [3]]",
        "0.123456789012345678 | [[0.123456789012345678]]"
      })
  void numbersAreToldFromCodes(String values, String rows) throws IOException {
    assertEquals(rows, all(file("v.csv", "v\n" + values.replace(' ', '\n'))));
  }

  @Test
  void unitsAndTotalsAreLeftOutWithAWarning() throws IOException {
    String file = file("o.csv", "id,name,amount\n,,$\n" + ORDERS + "Total,,20.00\n");
    assertEquals("[[1, Ann, 10.50], [2, Ben, 7.25], [3, Cy, 2.25]]", all(file));
    for (String start :
        List.of("SELECT * FROM ", "CREATE TABLE t AS FROM ", "INSERT INTO t FROM ")) {
      List<String> warnings = warnings(start.replace("t FROM", "t SELECT * FROM") + file);
      assertEquals(2, warnings.size(), start);
      assertTrue(warnings.get(0).startsWith("line 2 ") && warnings.get(1).startsWith("line 6 "));
    }
    assertEquals(
        5L, value(session, "SELECT COUNT(*) FROM read_csv(" + file + ", all_varchar = true)"));
  }

  @Test
  void aRowNamedTotalStaysUnlessItHoldsTheSum() throws IOException {
    String companies = "name,sales\nShell,5\nEni,3\n";
    assertEquals("[[Shell, 5], [Eni, 3], [Total, 7]]", all(file("a.csv", companies + "Total,7\n")));
    assertEquals("[[Shell, 5], [Eni, 3]]", all(file("b.csv", companies + "Total,8\n")));
    assertEquals(
        4L, value(session, "SELECT COUNT(*) FROM " + file("c.csv", companies + "Total,8\nBP,1\n")));
  }

  @Test
  void jsonHasCommentsAndDatesAsCsvHasThem() throws IOException {
    String dots = file("a.jsonl", "// exported\n{\"made\": \"31.01.2024\"}\n");
    assertEquals(LocalDate.of(2024, 1, 31), value(session, "SELECT made FROM " + dots));
    assertEquals(
        "01/02/2024",
        value(session, "SELECT made FROM " + file("b.jsonl", "{\"made\": \"01/02/2024\"}")));
  }

  @Test
  void integersOfNumPyKeepAllTheirBits() throws IOException {
    long id = 1234567890123456789L;
    assertEquals("[[0, " + id + "]]", all(npy("a.npy", "<i8", "(1,)", id)));
    assertEquals("[[0, 18446744073709551615]]", all(npy("b.npy", "<u8", "(1,)", -1)));
    String pairs = npy("c.npy", "<i8", "(1, 2)", 1, id);
    assertState(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, () -> all(pairs));
    assertEquals(
        id,
        value(
            session,
            "SELECT vector[2] FROM read_npy(" + pairs + ", types = {'vector': 'BIGINT[]'})"));
  }

  @Test
  void aNumPyFileHasTheRowsThatItsHeaderAnnounces() throws IOException {
    for (String file :
        List.of(npy("short.npy", "<i8", "(3,)", 1, 2), npy("long.npy", "<i8", "(1,)", 1, 2))) {
      assertState(SqlState.BAD_COPY_FILE_FORMAT, () -> all(file));
    }
  }

  @Test
  void parquetFilesGetTypesThatHoldAllValues() {
    String part = "'" + folder.resolve("part-");
    run(
        session,
        "COPY (SELECT 1::bigint AS n, 1.5::numeric(9, 1) AS m, DATE '2024-01-01' AS t) TO "
            + part
            + "a.parquet'");
    run(
        session,
        "COPY (SELECT 2.6::float8 AS n, 1.2345::numeric(9, 4) AS m, TIMESTAMP '2024-01-01 12:00' AS t) TO "
            + part
            + "b.parquet'");
    assertEquals(
        "[[1.0, 1.5000, 2024-01-01T00:00], [2.6, 1.2345, 2024-01-01T12:00]]",
        all(part + "*.parquet'"));
    run(
        session,
        "COPY (SELECT TRUE AS n, 1 AS m, DATE '2024-01-01' AS t) TO " + part + "c.parquet'");
    assertState(SqlState.BAD_COPY_FILE_FORMAT, () -> all(part + "*.parquet'"));
  }

  @Test
  void copyWithoutHeaderKeepsAFirstRowThatLooksLikeOne() throws IOException {
    run(session, "CREATE TABLE word (name TEXT)");
    assertEquals(2, run(session, "COPY word FROM " + file("w.csv", "name\nrank\n")));
    assertEquals(2, run(session, "COPY word FROM STDIN (FORMAT csv);\nname\nrank\n\\.\n"));
  }
}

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
import java.util.Objects;
import org.jspecify.annotations.Nullable;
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

  private void assertRefused(String table, String option) {
    String message = assertThrows(DatabaseException.class, () -> all(table)).getMessage();
    assertTrue(message.contains(option), message);
  }

  @ParameterizedTest
  @CsvSource({
    "101, 007, 22P02",
    "101, +4179123456, 22P02",
    "1.5, 01.5, 22P02",
    "1.5, 12E3, 22P02",
    "1.5, 1.25, 22003",
    "1 000.5, 12abc, 22P02",
    "1 000.5, 12 34, 22P02",
    "3.1, 3.10, 22003",
    "1e-5, 9007199254740993, 22003",
    "1e-5, 0.12345678901234567891, 22003",
    "7, 7.5, 22P02",
    "10:00:00, 10:00:00.123456789, 22007",
    "2023-01-01 10:00:00, 2023-01-01 10:00:00.123456789, 22007",
    "2023-01-01 10:00:00Z, 2023-01-01 10:00:00.123456789Z, 22007",
    "2023-01-01 10:00:00, 2023-01-01 10:00:00 EST, 22007",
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
        "(1) 2 | [[(1)], [2]]",
        "192.168.100.101 10.100.200.123 | [[192.168.100.101], [10.100.200.123]]",
        "1.200.300 1.250 | [[1.200.300], [1.250]]",
        "3.1 3.10 | [[3.1], [3.10]]",
        "3.9 3.10 3.11 | [[3.9], [3.10], [3.11]]",
        "12.50 3 | [[12.50], [3.00]]",
        "1.0 2.25 | [[1.00], [2.25]]",
        "+49 +1 | [[+49], [+1]]",
        "+49 -1 | [[49], [-1]]",
        "1e-5 9007199254740993 | [[1e-5], [9007199254740993]]",
        "0.12345678901234567 | [[0.12345678901234567]]",
        "0.30000000000000004 1e-3 | [[0.30000000000000004], [0.001]]",
        "1234567890123456789012345678901234567.891 | [[1234567890123456789012345678901234567.891]]",
        "2024-01-31T10:00:00.123456789 | [[2024-01-31T10:00:00.123456789]]",
        "\uFF11\uFF12 3 | [[12], [3]]",
        "0.123456789012345678 | [[0.123456789012345678]]"
      })
  void numbersAreToldFromCodes(String values, String rows) throws IOException {
    assertEquals(rows, all(file("v.csv", "v\n" + values.replace(' ', '\n'))));
  }

  @Test
  void noColumnDecidesForAnother() throws IOException {
    assertEquals(
        "[[192.168.100.101, 1.250]]", all(file("a.csv", "ip,load\n192.168.100.101,1.250\n")));
    String commas = file("b.tsv", "a\tb\n12,5\t1.250\n");
    assertRefused(commas, "decimal_separator");
    assertEquals("[[12.5, 1250]]", all("read_csv(" + commas + ", thousands = '.')"));
    assertRefused(file("c.csv", "a;b\n12.5;1.250\n"), "decimal_separator");
  }

  @Test
  void groupsOfDigitsAreNumbersBesideFractionsOrByAnOption() throws IOException {
    String groups = file("a.csv", "a;b;c\n1.234.567;123 456 789;101,102,103\n");
    assertEquals("[[1.234.567, 123 456 789, 101,102,103]]", all(groups));
    assertEquals(
        1234567L, value(session, "SELECT a FROM read_csv(" + groups + ", thousands = '.')"));
    assertEquals("[[x, 1234567.0], [y, 2.5]]", all(file("b.csv", "a;b\nx;1.234.567\ny;2,5\n")));
  }

  @Test
  void aRowNamedTotalStays() throws IOException {
    assertEquals(
        "[[Shell, 10], [BP, 20], [Total, 30]]",
        all(file("a.csv", "name,sales\nShell,10\nBP,20\nTotal,30\n")));
    assertEquals(
        4L,
        value(
            session,
            "SELECT COUNT(*) FROM "
                + file("b.csv", "id,name,amount\n" + ORDERS + "Total,,20.00\n")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "Orders//id,name/1,Ann/2,Ben | skip 2",
        "Orders,,/,,/id,name,amount/1,Ann,5/2,Ben,6 | skip 2",
        "Date:,2024-01-31,/id,name,amount/1,Ann,5/2,Ben,6 | skip 1",
        "Person,,Money/id,name,amount/1,Ann,5/2,Ben,6 | skip 1",
        "id,name,amount/,,$/1,Ann,5/2,Ben,6 | skip 2 and names",
        "People,,/name,city,country/Ann,Bern,CH | header",
        "Person,Place,Place/name,city,country/Ann,Bern,CH | header",
        "name,city/a,Ann,Bern/b,Ben,Basel | names",
        "Ann,CH/Ben,CH | header",
        "Ann,/Ben,5/Cy,7 | header",
        "Ann,1999/Ben,2500 | header",
        "x1,5/2,6/3,7 | header",
        "# a,b/# c,d/id,n/1,2 | comment",
        "a,b/1,2/,/,// | skip_empty_rows"
      })
  void aRecordThatMayBeNoRowIsAnErrorThatNamesTheOption(String lines, String option)
      throws IOException {
    assertRefused(file("a.csv", lines.replace('/', '\n')), option);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "name,email/ann,a@x.org,/ben,b@x.org, | | [[ann, a@x.org], [ben, b@x.org]]",
        "ann,a@x.org/ben,b@x.org | | [[ann, a@x.org], [ben, b@x.org]]",
        "web,10.0.0.1/db,10.0.0.2 | | [[web, 10.0.0.1], [db, 10.0.0.2]]",
        "a,a/1,2 | | [[1, 2]]",
        "a,b/,/1,2 | | [[null, null], [1, 2]]",
        "n, s/1, x/2,\"y\" | | [[1, x], [2, y]]",
        "name,2023,2024/ann,5,6 | | [[ann, 5, 6]]",
        "name,n/ann,none/ben,5/cy,6 | | [[ann, none], [ben, 5], [cy, 6]]",
        "# colours/tag,n/a,1/#b,2 | | [[a, 1], [#b, 2]]",
        "Orders//id,name/1,Ann | , skip = 2 | [[1, Ann]]",
        "a,b/1,2/, | , skip_empty_rows = true | [[1, 2]]",
        "a,b/1,2/, | , skip_empty_rows = false | [[1, 2], [null, null]]",
        "a,b/1,/2,x | , force_not_null = ['b'] | [[1, ], [2, x]]"
      })
  void everyRowIsRead(String lines, @Nullable String options, String rows) throws IOException {
    String file = file("a.csv", lines.replace('/', '\n'));
    assertEquals(rows, all("read_csv(" + file + Objects.toString(options, "") + ")"));
  }

  @Test
  void noJsonMemberIsLost() throws IOException {
    String late = file("a.jsonl", "{\"id\": 1}\n{\"id\": 2, \"refund\": 50}\n");
    assertRefused("read_json(" + late + ", sample_size = 1)", "sample_size -1");
    assertEquals(
        "[[1], [2]]", all("read_json(" + late + ", sample_size = 1, columns = {'id': 'INT'})"));
    assertRefused(
        "read_json(" + file("b.jsonl", "{\"id\": 1}\n7\n") + ", sample_size = 1)",
        "sample_size -1");
    assertRefused(file("c.jsonl", "{\"id\": 1, \"id\": 2}"), "Duplicate");
    assertEquals("[[3.10], [3.10]]", all(file("d.jsonl", "{\"v\": 3.1}\n{\"v\": 3.10}")));
    assertEquals(
        "0.1234567890123456789012",
        value(
            session,
            "SELECT CAST(v[1] AS VARCHAR) FROM "
                + file("e.jsonl", "{\"v\": [0.1234567890123456789012]}")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "-0 | DOUBLE PRECISION | -0",
        "-0.0 | DOUBLE PRECISION | -0",
        "-0e3 | REAL | -0",
        "0 | DOUBLE PRECISION | 0",
        "[-0, 0, -0.00] | DOUBLE PRECISION[] | {-0,0,-0}",
        "[-0, 1] | VECTOR(2) | [-0,1]",
        "-0.00 | VARCHAR | -0.00",
        "-0 | INT | 0",
        "-0.00 | NUMERIC(4, 1) | 0.0"
      })
  void aJsonZeroKeepsItsSignWhereItsTypeHasOne(String written, String type, String expected)
      throws IOException {
    run(session, "CREATE TABLE t (v " + type + ")");
    run(session, "COPY t FROM " + file("z.jsonl", "{\"v\": " + written + "}") + " (FORMAT json)");
    assertEquals(expected, value(session, "SELECT CAST(v AS VARCHAR) FROM t"));
  }

  @Test
  void aNegativeZeroDoesNotChangeTheTypeThatIsFound() throws IOException {
    assertEquals("[[0], [7]]", all(file("a.jsonl", "{\"v\": -0}\n{\"v\": 7}")));
    assertEquals(
        "[[1.5], [0.0]]", all("read_json(" + file("b.jsonl", "1.5 -0.00") + ", sample_size = 1)"));
    assertEquals("[[-0.0], [1.0E-30]]", all(file("c.jsonl", "{\"v\": -0.0}\n{\"v\": 1e-30}")));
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

package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CopyTest {
  @TempDir private Path folder;
  private Database database;
  private Session session;

  @BeforeEach
  void open() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    session = database.connect("me");
    run(
        session,
        "CREATE TABLE thing (id INT PRIMARY KEY, name VARCHAR, price DECIMAL(10, 2), made DATE,"
            + " place VECTOR(2))");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private String file(String name, String content) throws IOException {
    Path path = folder.resolve(name);
    Files.writeString(path, content);
    return path.toString();
  }

  @Test
  void rowsNeedTheirDomainsAndThePrivilegeOfAnOwner() throws IOException {
    run(session, "CREATE DOMAIN positive AS INT CHECK (VALUE > 0)");
    run(session, "CREATE TABLE amount (n positive)");
    String wrong = "COPY amount FROM '" + file("wrong.csv", "1\n-1\n") + "'";
    assertState(SqlState.CHECK_VIOLATION, () -> run(session, wrong));

    run(session, "CREATE ROLE ann IN ROLE pg_read_server_files");
    run(session, "ALTER TABLE amount OWNER TO ann");
    run(session, "REVOKE INSERT ON amount FROM ann");
    run(session, "SET ROLE ann");
    String right = "COPY amount FROM '" + file("right.csv", "1\n2\n") + "'";
    assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> run(session, right));
  }

  @Test
  void rowsComeBackAsTheyWere() {
    run(
        session,
        "INSERT INTO thing VALUES (1, 'plain', 1.50, DATE '2026-01-02', '[1,2]'),"
            + " (2, 'comma, \"quote\" and\nline', NULL, NULL, NULL), (3, '', 0, NULL,"
            + " '[-0.5,1e-7]')");
    List<List<Object>> before =
        rows(
            session, "SELECT id, name, price, made, CAST(place AS VARCHAR) FROM thing ORDER BY id");
    String target = folder.resolve("thing.csv").toString();
    assertEquals(3, run(session, "COPY thing TO '" + target + "' WITH (HEADER)"));
    run(session, "TRUNCATE TABLE thing");
    assertEquals(3, run(session, "COPY thing FROM '" + target + "' WITH (HEADER)"));
    assertEquals(
        before,
        rows(
            session,
            "SELECT id, name, price, made, CAST(place AS VARCHAR) FROM thing ORDER BY id"));
  }

  @Test
  void someColumnsAreEnoughAndOthersGetTheirDefaults() throws IOException {
    String source = file("some.csv", "b;2\nc;3\n");
    assertEquals(
        2, run(session, "COPY thing (name, id) FROM '" + source + "' WITH (DELIMITER ';')"));
    assertEquals(
        List.of(List.of(2, "b"), List.of(3, "c")),
        rows(session, "SELECT id, name FROM thing ORDER BY id"));
  }

  @Test
  void aBadLineUndoesTheWholeFileAndIsNamed() throws IOException {
    assertLine(SqlState.BAD_COPY_FILE_FORMAT, "1,a,1,,\n2,b\n", "line 2");
    assertLine(SqlState.INVALID_TEXT_REPRESENTATION, "1,a,1,,\nx,b,1,,\n", "line 2");
    assertLine(SqlState.UNIQUE_VIOLATION, "1,a,1,,\n2,\"b\nb\",1,,\n1,c,1,,\n", "line 4");
    assertLine(SqlState.NOT_NULL_VIOLATION, ",a,1,,\n", "line 1");
    assertLine(SqlState.DATA_EXCEPTION, "1,a,1,,\"[1,2,3]\"\n", "line 1");
  }

  private void assertLine(SqlState state, String content, String line) throws IOException {
    String source = file("bad.csv", content);
    DatabaseException failure =
        assertState(state, () -> run(session, "COPY thing FROM '" + source + "'"));
    String report = failure.context() + " " + failure.getMessage();
    assertTrue(report.contains(line), report);
    assertEquals(0L, value(session, "SELECT COUNT(*) FROM thing"));
  }

  @Test
  void missingFilesAndFoldersAreReported() {
    String missing = folder.resolve("missing.csv").toString();
    assertState(SqlState.UNDEFINED_FILE, () -> run(session, "COPY thing FROM '" + missing + "'"));
    assertState(SqlState.UNDEFINED_FILE, () -> run(session, "COPY thing FROM '" + folder + "'"));
    assertState(
        SqlState.UNDEFINED_FILE,
        () -> run(session, "COPY thing TO '" + folder.resolve("no/such.csv") + "'"));
  }

  @Test
  void aFailedCopyToLeavesTheFileThatWasThere() throws IOException {
    String target = file("kept.csv", "kept");
    run(session, "INSERT INTO thing (id, price) VALUES (1, 0)");
    assertState(
        SqlState.DIVISION_BY_ZERO,
        () -> run(session, "COPY (SELECT id / CAST(price AS INT) FROM thing) TO '" + target + "'"));
    assertEquals("kept", Files.readString(Path.of(target)));
    try (var files = Files.list(folder)) {
      assertFalse(files.anyMatch(path -> path.toString().endsWith(".tmp")));
    }
  }

  @Test
  void aWrittenFileHasThePermissionsOfAnyOther() throws IOException {
    assumeTrue(Files.getFileStore(folder).supportsFileAttributeView("posix"));
    run(session, "INSERT INTO thing (id) VALUES (1)");
    Path usual = Files.createFile(folder.resolve("usual"));
    Path written = folder.resolve("written.csv");
    run(session, "COPY thing TO '" + written + "'");
    assertEquals(Files.getPosixFilePermissions(usual), Files.getPosixFilePermissions(written));
    Files.setPosixFilePermissions(written, PosixFilePermissions.fromString("rw-r-----"));
    Path link = Files.createSymbolicLink(folder.resolve("link.csv"), written);
    run(session, "COPY thing TO '" + link + "'");
    assertTrue(Files.isSymbolicLink(link));
    assertEquals(
        "rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(written)));
  }

  @Test
  void aDeviceTakesRowsAndStaysWhatItIs() {
    Path device = Path.of("/dev/null");
    assumeTrue(Files.exists(device));
    run(session, "INSERT INTO thing (id) VALUES (1)");
    assertEquals(1, run(session, "COPY thing TO '" + device + "'"));
    assertFalse(Files.isRegularFile(device));
  }

  @Test
  void aHeaderMayHaveAnyWidthAndMayHaveToMatch() throws IOException {
    String narrow = file("narrow.csv", "title\n2,b\n");
    assertEquals(1, run(session, "COPY thing (id, name) FROM '" + narrow + "' (HEADER)"));
    String swapped = file("swapped.csv", "Name,ID\nc,3\n");
    assertState(
        SqlState.BAD_COPY_FILE_FORMAT,
        () -> run(session, "COPY thing (id, name) FROM '" + swapped + "' (HEADER MATCH)"));
    assertEquals(1, run(session, "COPY thing (name, id) FROM '" + swapped + "' (HEADER MATCH)"));
  }

  @Test
  void aHeaderThatNamesColumnsTellsWhereFieldsGo() throws IOException {
    run(session, "COPY thing FROM '" + file("a.csv", "Name,id\nb,2\n") + "' (HEADER)");
    run(session, "COPY thing FROM '" + file("b.csv", "id,name,price,made,place\n3,c,,,\n") + "'");
    assertEquals(
        List.of(List.of(2, "b"), List.of(3, "c")),
        rows(session, "SELECT id, name FROM thing ORDER BY id"));
    run(session, "COPY thing FROM '" + file("d.csv", "id;name\n4;d\n") + "' (HEADER)");
    run(session, "COPY thing FROM '" + file("e.csv", "sep=\t\nid\tname\n5\te\n") + "' (HEADER)");
    assertEquals(2L, value(session, "SELECT COUNT(*) FROM thing WHERE name IN ('d', 'e')"));
    String other = file("c.csv", "name,number,price,made,place\nd,4,,,\n");
    assertState(
        SqlState.BAD_COPY_FILE_FORMAT,
        () -> run(session, "COPY thing FROM '" + other + "' (HEADER)"));
    assertState(
        SqlState.INVALID_TEXT_REPRESENTATION,
        () -> run(session, "COPY thing FROM '" + other + "' (HEADER false)"));
  }

  @Test
  void optionsSayHowValuesAreWritten() throws IOException {
    String source = file("o.csv", "# made today\n1;\"\";1.234,50;31/01/2026;NA\n");
    run(
        session,
        "COPY thing FROM '"
            + source
            + "' WITH (FORMAT csv, DELIMITER ';', COMMENT '#', DECIMAL_SEPARATOR ',', THOUSANDS '.',"
            + " DATEFORMAT 'DD/MM/YYYY', NULL ['', 'NA'], FORCE_NULL (name))");
    assertEquals(
        List.of(Arrays.asList(1, null, new BigDecimal("1234.50"), LocalDate.of(2026, 1, 31), null)),
        rows(session, "SELECT * FROM thing"));
    String old = file("old.csv", "id;name\n2;''''\n3;\n");
    run(
        session,
        "COPY thing (id, name) FROM '"
            + old
            + "' WITH CSV HEADER DELIMITER AS ';' QUOTE '''' FORCE NOT NULL name");
    assertEquals(
        List.of(List.of("'"), List.of("")),
        rows(session, "SELECT name FROM thing WHERE id > 1 ORDER BY id"));
  }

  @Test
  void skippedRecordsAreToldWithTheirReasons() throws IOException {
    String source = file("bad.csv", "1,a\nx,b\n2\n3,c\n");
    String sql = "COPY thing (id, name) FROM '" + source + "' (ON_ERROR ignore)";
    try (PreparedStatement statement = session.prepare(sql);
        Result result = statement.execute(List.of(), 0, 0)) {
      assertEquals(2, result.updateCount());
      assertEquals("2 records were passed over:", result.warnings().getFirst());
      assertTrue(result.warnings().get(1).contains("line 2 of bad.csv, column id"));
      assertTrue(result.warnings().get(2).contains("line 3 of bad.csv has 1 field"));
    }
  }

  @Test
  void rowsOfStandardOutputAreTheResult() {
    run(session, "INSERT INTO thing (id, name) VALUES (1, 'a,b'), (2, '=1+1')");
    assertEquals(
        List.of(List.of("1\ta,b"), List.of("2\t=1+1")),
        rows(session, "COPY (SELECT id, name FROM thing ORDER BY id) TO STDOUT"));
    assertEquals(
        List.of(List.of("id,name"), List.of("\"1\",\"a,b\""), List.of("\"2\",\"'=1+1\"")),
        rows(
            session,
            "COPY (SELECT id, name FROM thing ORDER BY id) TO STDOUT"
                + " (FORMAT csv, HEADER, FORCE_QUOTE *, ESCAPE_FORMULAS)"));
    assertEquals(
        List.of(List.of("{\"id\":1,\"name\":\"a,b\",\"place\":null}")),
        rows(
            session,
            "COPY (SELECT id, name, place FROM thing WHERE id = 1) TO STDOUT (FORMAT json)"));
  }

  @Test
  void filesOfEveryFormatComeBack() {
    run(
        session,
        "INSERT INTO thing VALUES (1, 'ä \\ \t x', 1.5, DATE '2026-01-31', '[1,0.5]'), (2, '',"
            + " NULL, NULL, NULL)");
    String query = "SELECT id, name, price, made, CAST(place AS VARCHAR) FROM thing ORDER BY id";
    List<List<Object>> before = rows(session, query);
    for (String name : List.of("t.csv.gz", "t.json", "t.jsonl.zst", "t.parquet", "t.tsv")) {
      String target = "'" + folder.resolve(name) + "'";
      String format = name.endsWith("tsv") ? " (FORMAT text)" : "";
      run(session, "COPY thing TO " + target + format);
      run(session, "TRUNCATE TABLE thing");
      assertEquals(2, run(session, "COPY thing FROM " + target + format), name);
      assertEquals(before, rows(session, query), name);
    }
  }

  @Test
  void anotherDelimiterIsNamed() throws IOException {
    String source = file("semicolons.csv", "1;a\n");
    DatabaseException failure =
        assertState(
            SqlState.BAD_COPY_FILE_FORMAT,
            () -> run(session, "COPY thing (id, name) FROM '" + source + "'"));
    assertTrue(failure.getMessage().contains("delimiter ';'"), failure.getMessage());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a.csv'", "a.csv' (HEADER)", "a.txt' (FORMAT text)", "a.json'", "a.parquet'"})
  void identitiesComeBack(String end) {
    for (String table : List.of("saved", "loaded")) {
      run(
          session,
          "CREATE TABLE "
              + table
              + " (id INT GENERATED ALWAYS AS IDENTITY (START WITH "
              + table.length()
              + "), name TEXT, twice INT GENERATED ALWAYS AS (2 * id) STORED)");
    }
    run(session, "INSERT INTO saved (name) VALUES ('a')");
    run(session, "COPY saved TO '" + folder + "/" + end);
    run(session, "COPY loaded FROM '" + folder + "/" + end);
    assertEquals(List.of(List.of(5, "a", 10)), rows(session, "SELECT * FROM loaded"));
    run(session, "COPY saved (name) TO '" + folder + "/" + end);
    run(session, "COPY loaded FROM '" + folder + "/" + end);
    assertEquals(6, value(session, "SELECT MAX(id) FROM loaded"));
  }

  @Test
  void aShortFirstRecordDoesNotMoveTheFieldsOfAllOthers() throws IOException {
    run(session, "CREATE TABLE t (id INT GENERATED ALWAYS AS IDENTITY, a TEXT, b TEXT)");
    String source = file("a.csv", "7,x\n");
    assertState(
        SqlState.BAD_COPY_FILE_FORMAT,
        () -> run(session, "COPY t FROM '" + source + "' (NULL_PADDING)"));
  }

  @Test
  void aMemberWithoutAColumnIsLeftOutOnlyByAColumnList() throws IOException {
    run(session, "CREATE TABLE t (id INT)");
    String source = file("a.json", "{\"id\": 1, \"refund\": 50}");
    assertState(SqlState.BAD_COPY_FILE_FORMAT, () -> run(session, "COPY t FROM '" + source + "'"));
    assertEquals(1, run(session, "COPY t (id) FROM '" + source + "'"));
  }

  @Test
  void aTitleIsNotTakenForTheHeader() throws IOException {
    run(session, "CREATE TABLE t (name TEXT, city TEXT)");
    String copy =
        "COPY t FROM '" + file("a.csv", "People,\n,\nname, city\nAnn, Bern\n,\n") + "' (HEADER";
    assertTrue(
        assertState(SqlState.BAD_COPY_FILE_FORMAT, () -> run(session, copy + ")"))
            .getMessage()
            .contains("skip 2"));
    assertEquals(1, run(session, copy + ", SKIP 2, SKIP_EMPTY_ROWS)"));
    assertEquals("Bern", value(session, "SELECT city FROM t"));
    assertState(SqlState.BAD_COPY_FILE_FORMAT, () -> run(session, copy + ", SKIP 2)"));
    assertEquals(2, run(session, copy + ", SKIP 2, SKIP_EMPTY_ROWS false)"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"csv", "text", "csv, ON_ERROR ignore"})
  void rowsAfterTheEndMarkerAreAnError(String format) {
    String copy = "COPY thing (id) FROM STDIN (FORMAT " + format + ");\n1\n\\.\n";
    assertState(SqlState.BAD_COPY_FILE_FORMAT, () -> run(session, copy + "2\n"));
    assertEquals(1, run(session, copy + "\n"));
  }

  @Test
  void anOptionIsAppliedOrRefused() throws IOException {
    String source = file("a.csv", "1.250\n");
    for (String option : List.of("ALL_VARCHAR", "NAMES (a)", "SAMPLE_SIZE 5", "FORCE_NULL (nme)")) {
      assertState(
          SqlState.INVALID_ARGUMENT,
          () -> run(session, "COPY thing (id) FROM '" + source + "' (" + option + ")"));
    }
    run(session, "COPY thing (id) FROM '" + source + "' (THOUSANDS '.')");
    assertEquals(1250, value(session, "SELECT id FROM thing"));
    run(session, "COPY thing (id) TO '" + source + "' (COMPRESSION gzip)");
    assertEquals(0x1F, Files.readAllBytes(Path.of(source))[0]);
    assertState(
        SqlState.INVALID_ARGUMENT,
        () -> run(session, "COPY thing TO '" + source + "' (FORCE_QUOTE (nme))"));
    assertState(
        SqlState.FEATURE_NOT_SUPPORTED,
        () -> rows(session, "COPY thing TO STDOUT (ENCODING 'latin1')"));
  }
}

package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.SqlState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileTableTest {
  private static final String PEOPLE =
      "id,Name,price,born\n1,Ann,12.50,2024-01-31\n2,\"B, \"\"Bob\"\"\",3,2024-02-01\n3,,,\n";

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
    return file(name, content, StandardCharsets.UTF_8);
  }

  private String file(String name, String content, Charset charset) throws IOException {
    Path path = folder.resolve(name);
    Files.write(path, content.getBytes(charset));
    return "'" + path + "'";
  }

  private List<List<Object>> all(String file) {
    return rows(session, "SELECT * FROM " + file);
  }

  private void assertPeople(List<List<Object>> rows) {
    assertEquals(
        List.of(
            List.of(1L, "Ann", new BigDecimal("12.50"), LocalDate.of(2024, 1, 31)),
            List.of(2L, "B, \"Bob\"", new BigDecimal("3.00"), LocalDate.of(2024, 2, 1)),
            Arrays.asList(3L, null, null, null)),
        rows);
  }

  @Test
  void aFileIsATableWithTypes() throws IOException {
    String file = file("people.csv", PEOPLE);
    assertPeople(all(file));
    run(session, "CREATE TABLE t AS FROM " + file);
    assertPeople(rows(session, "SELECT * FROM t"));
    assertEquals(3, run(session, "INSERT INTO t SELECT * FROM " + file));
    assertEquals(
        "Ann",
        value(
            session,
            "SELECT people.name FROM "
                + file
                + " JOIN t ON t.id = people.id WHERE people.id = 1"
                + " LIMIT 1"));
    assertEquals(3L, value(session, "SELECT COUNT(*) FROM " + file));
    assertEquals(2L, value(session, "FROM " + file + " SELECT COUNT(*) WHERE price > 1"));
  }

  @Test
  void howAFileIsWrittenIsFoundFromIt() throws IOException {
    assertPeople(all(file("semicolons.csv", PEOPLE.replace(",", ";").replace("B; ", "B, "))));
    assertPeople(all(file("tabs.tsv", PEOPLE.replace(",", "\t").replace("B\t ", "B, "))));
    assertPeople(all(file("sep.csv", "sep=,\n" + PEOPLE)));
    assertPeople(all(file("mark.csv", "\uFEFF" + PEOPLE)));
    assertPeople(all(file("wide.csv", "\uFEFF" + PEOPLE, StandardCharsets.UTF_16LE)));
    assertPeople(all(file("unmarked.csv", PEOPLE, StandardCharsets.UTF_16LE)));
    assertPeople(all(file("comments.csv", "# made by hand\n# today\n" + PEOPLE)));
    assertPeople(all(file("lines.csv", PEOPLE.replace("\n", "\r\n"))));
    assertPeople(all(file("blanks.csv", PEOPLE.replace("\n", "\n  \n"))));
    assertPeople(all(file("trailing.csv", PEOPLE.replace("\n", ",\n"))));
  }

  @Test
  void compressedFilesAreReadAsTheyAre() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(bytes)) {
      gzip.write(PEOPLE.getBytes(StandardCharsets.UTF_8));
    }
    Files.write(folder.resolve("people.csv.gz"), bytes.toByteArray());
    assertPeople(all("'" + folder + "/people.csv.gz'"));
    Files.write(
        folder.resolve("people.csv.zst"),
        com.github.luben.zstd.Zstd.compress(PEOPLE.getBytes(StandardCharsets.UTF_8)));
    assertPeople(all("'" + folder + "/people.csv.zst'"));
  }

  @Test
  void aPatternReadsAllFilesThatFit() throws IOException {
    file("a1.csv", "a,b\n1,x\n");
    file("a2.csv", "b,a\ny,2\n");
    String pattern = "'" + folder + "/a*.csv'";
    assertEquals(List.of(List.of(1L, "x"), List.of(2L, "y")), all(pattern));
    file("a3.csv", "a,c\n3,z\n");
    assertState(SqlState.BAD_COPY_FILE_FORMAT, () -> all(pattern));
    assertEquals(
        Arrays.asList(3L, null, "z"),
        all("read_csv(" + pattern + ", union_by_name = true)").getLast());
    assertState(SqlState.UNDEFINED_FILE, () -> all("'" + folder + "/none*.csv'"));
  }

  @Test
  void commasBeginFractionsWhereTheFileShowsIt() throws IOException {
    assertEquals(
        List.of(List.of("x", new BigDecimal("1234.50")), List.of("y", new BigDecimal("0.25"))),
        all(file("comma.csv", "a;b\nx;1.234,5\ny;0,25\n")));
    String unclear = file("unclear.csv", "a;b\nx;1.234\ny;5.678\n");
    assertState(SqlState.DATA_EXCEPTION, () -> all(unclear));
    assertEquals(
        1234L, all("read_csv(" + unclear + ", decimal_separator = ',')").getFirst().get(1));
    assertEquals(
        new BigDecimal("1.234"),
        all("read_csv(" + unclear + ", decimal_separator = '.')").getFirst().get(1));
  }

  @Test
  void dayAndMonthAreToldByTheColumnOrByAnOption() throws IOException {
    assertEquals(
        List.of(List.of(LocalDate.of(2024, 3, 5)), List.of(LocalDate.of(2024, 3, 31))),
        all(file("clear.csv", "d\n05/03/2024\n31/03/2024\n")));
    String unclear = file("unclear.csv", "d,e\n05/03/2024,1\n06/04/2024,2\n");
    assertEquals(2L, value(session, "SELECT COUNT(e) FROM " + unclear));
    assertTrue(
        assertState(SqlState.INVALID_DATETIME_FORMAT, () -> all(unclear))
            .getMessage()
            .contains("dateformat"));
    assertEquals(
        LocalDate.of(2024, 3, 5),
        all("read_csv(" + unclear + ", dateformat = '%d/%m/%Y')").getFirst().getFirst());
    assertEquals(
        LocalDate.of(2024, 5, 3),
        all("read_csv(" + unclear + ", dateformat = 'MM/DD/YYYY')").getFirst().getFirst());
    assertEquals(
        LocalDateTime.of(2024, 1, 31, 15, 5),
        all("read_csv("
                + file("us.csv", "t\n1/31/24 3:05 PM\n")
                + ", timestampformat = '%m/%d/%y %I:%M %p')")
            .getFirst()
            .getFirst());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"007", "+41791234567", "12-34", "1.2.3", "x1", "13:05:99", "192.168.1.10", "1e"})
  void codesStayTexts(String code) throws IOException {
    assertEquals(code, all(file("codes.csv", "n,code\n1," + code + "\n")).getFirst().get(1));
  }

  @Test
  void recordsThatBeginWithAHashAreNoComments() throws IOException {
    assertEquals(
        List.of(List.of("#a", 1L), List.of("b", 2L)), all(file("first.csv", "#a,1\nb,2\n")));
    assertEquals(3, all(file("later.csv", "tag,n\n#a,1\nb,2\n#c,3\n")).size());
    assertEquals(3, all(file("text.csv", "#tag,n\nx,1\n#y,2\nz,3\n")).size());
  }

  @Test
  void aValueThatDoesNotFitIsNamedWithItsPlace() throws IOException {
    String file = file("late.csv", "a,b\n1,2\n1,x\n");
    String message =
        assertState(
                SqlState.INVALID_TEXT_REPRESENTATION,
                () -> all("read_csv(" + file + ", sample_size = 1)"))
            .getMessage();
    for (String part : List.of("line 3", "late.csv", "column b", "'x'", "sample_size")) {
      assertTrue(message.contains(part), message);
    }
    String cents = file("cents.csv", "a\n1.5\n1.25\n");
    assertState(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE, () -> all("read_csv(" + cents + ", sample_size = 1)"));
  }

  @Test
  void jsonIsReadAsArrayAndAsLines() throws IOException {
    List<List<Object>> expected =
        List.of(
            Arrays.asList(1L, "a", LocalDate.of(2024, 1, 31), "{\"k\":[1]}"),
            Arrays.asList(2L, "7", null, null));
    String first = "{\"id\":1,\"s\":\"a\",\"d\":\"2024-01-31\",\"o\":{\"k\":[1]}}";
    String second = "{\"id\":2,\"s\":\"7\"}";
    assertEquals(expected, all(file("a.json", "[" + first + ",\n" + second + "]")));
    assertEquals(expected, all(file("a.jsonl", first + "\n" + second + "\n")));
    assertState(SqlState.BAD_COPY_FILE_FORMAT, () -> all(file("bad.json", "[{\"a\":}]")));
  }

  @Test
  void graphsAndVectorsAreRowsToo() throws IOException {
    String vectors = file("v.fvecs", "\2\0\0\0\0\0\0\77\0\0\0\100");
    assertEquals("[0.5,2]", value(session, "SELECT CAST(vector AS VARCHAR) FROM " + vectors));
    assertState(
        SqlState.BAD_COPY_FILE_FORMAT, () -> all(file("short.fvecs", "\2\0\0\0\0\0\0\77\0")));
    assertEquals(
        List.of(List.of("new york", "[1,2]")),
        rows(
            session,
            "SELECT word, CAST(vector AS VARCHAR) FROM "
                + file("w.vec", "2 2\nold 0.5 0\nnew york 1 2\n")
                + " WHERE word <> 'old'"));
    assertEquals(
        List.of(Arrays.asList(1L, 2L, new BigDecimal("0.5")), Arrays.asList(1L, 3L, null)),
        all(file("edges.txt", "1 2 0.5\n1   3 NA\n")));
    assertEquals(List.of(List.of(7L, 8L)), all(file("snap.txt", "# a\tb\n7\t8\n")));
    String graph =
        file(
            "g.graphml",
            "<graphml><key id='w' for='edge' attr.name='weight' attr.type='double'/><graph>"
                + "<node id='a'/><node id='b'/><edge source='a' target='b'><data key='w'>1.5</data>"
                + "</edge></graph></graphml>");
    assertEquals(List.of(List.of("a"), List.of("b")), all("read_graphml_nodes(" + graph + ")"));
    assertEquals(List.of(List.of("a", "b", 1.5)), all("read_graphml_edges(" + graph + ")"));
    assertState(SqlState.FEATURE_NOT_SUPPORTED, () -> all(graph));
  }

  @Test
  void aNumpyArrayIsAVectorARow() throws IOException {
    String header = "{'descr': '<f4', 'fortran_order': False, 'shape': (1, 2), }";
    String content = "\u0093NUMPY\1\0" + (char) header.length() + "\0" + header;
    String file = file("a.npy", content + "\0\0\0\77\0\0\0\100", StandardCharsets.ISO_8859_1);
    assertEquals("[0.5,2]", value(session, "SELECT CAST(vector AS VARCHAR) FROM " + file));
  }

  @Test
  void theFileOfARowMayBeAColumn() throws IOException {
    String file = file("a.csv", "a\n1\n");
    assertEquals(
        List.of(List.of(file.replace("'", ""), 1L)),
        rows(session, "SELECT filename, a FROM read_csv(" + file + ", filename = true)"));
  }

  @Test
  void aChangedFileIsLookedAtAnew() throws IOException {
    String sql = "SELECT * FROM " + file("a.csv", "a\n1\n");
    assertEquals(List.of(List.of(1L)), rows(session, sql));
    file("a.csv", "b,c\nx,y\n");
    assertEquals(List.of(List.of("x", "y")), rows(session, sql));
  }

  @Test
  void filesAreForSuperusersAlone() throws IOException {
    String file = file("a.csv", "a\n1\n");
    run(session, "CREATE ROLE me SUPERUSER LOGIN");
    run(session, "CREATE ROLE clerk LOGIN");
    try (Session clerk = database.connect("clerk")) {
      assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> rows(clerk, "SELECT * FROM " + file));
      run(session, "CREATE VIEW v AS FROM " + file);
      run(session, "GRANT SELECT ON v TO clerk");
      assertEquals(1L, value(clerk, "SELECT a FROM v"));
    }
  }
}

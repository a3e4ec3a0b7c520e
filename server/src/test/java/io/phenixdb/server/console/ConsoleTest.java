package io.phenixdb.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsoleTest {
  /** What a run left behind. */
  private record Run(int exitCode, String out, String err) {}

  private static Run run(InputStream in, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        ConsoleCommand.run(
            in, new PrintWriter(out, true), new PrintWriter(err, true), List.of(arguments));
    return new Run(
        exitCode, out.toString().replace("\r\n", "\n"), err.toString().replace("\r\n", "\n"));
  }

  private static Run run(String... arguments) {
    return run(InputStream.nullInputStream(), arguments);
  }

  private static InputStream stream(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  private static final String ROWS =
      "SELECT * FROM (VALUES (1, 'a,\"b\"', CAST(NULL AS VARCHAR)), (20, '漢字', 'x')) AS t(id, s,"
          + " n) ORDER BY id";

  private static final String GRAPH =
      """
      CREATE TABLE person (id INT PRIMARY KEY, name VARCHAR, share DECIMAL(4, 2));
      CREATE TABLE knows (a INT, b INT, since INT);
      INSERT INTO person VALUES (1, 'Ann', NULL), (2, 'O''Hara', 1.50), (3, 'Cid', NULL);
      INSERT INTO knows VALUES (1, 2, NULL), (3, 2, 2020);
      CREATE PROPERTY GRAPH g VERTEX TABLES (person PROPERTIES (name, share))
        EDGE TABLES (knows SOURCE KEY (a) REFERENCES person DESTINATION KEY (b) REFERENCES person PROPERTIES (since));
      SELECT *, CAST('{"id": 1, "labels": []}' AS JSONB) AS other, CAST(a AS VARCHAR) AS text
        FROM GRAPH_TABLE (g MATCH p = (a WHERE a.name = 'Ann')-[]->()<-[e WHERE e.since > 0]-() COLUMNS (p, a, e));
      """;

  @Test
  void onlyATableShowsGraphValuesAsPatterns() {
    String table = run("mem:", "-e", GRAPH).out();
    assertTrue(
        table.contains(
            "| (:person {name: 'Ann'})-[:knows]->(:person {name: 'O''Hara', share: 1.50})<-[:knows {since: 2020}]-(:person {name: 'Cid'})"
                + " | (:person {name: 'Ann'}) | [:knows {since: 2020}] | {\"id\": 1, \"labels\": []} | {\"id\": 1, \"table\""),
        table);
    for (String format : List.of("csv", "json", "markdown", "vertical")) {
      String out = run(stream("!outputformat " + format + "\n" + GRAPH), "mem:").out();
      assertTrue(out.contains("vertices") && !out.contains(":person"), out);
    }
  }

  @Test
  void aTableIsAlignedByTheWidthOfItsText() {
    Run run = run("mem:", "-e", ROWS);
    assertEquals(
        """
        +-----+-------+------+
        |  id | s     | n    |
        +-----+-------+------+
        |   1 | a,"b" | NULL |
        |  20 | 漢字  | x    |
        +-----+-------+------+
        2 rows
        """,
        run.out());
    assertEquals(0, run.exitCode());
    assertEquals("", run.err());
  }

  @Test
  void markdownShowsTextsAsTheyAreAndEndsItsTable() {
    String out =
        run("mem:", "--format", "markdown", "-e", "SELECT '<b>x</b> 5*3 a_b' AS txt").out();
    assertTrue(out.contains("\\<b>x\\</b> 5\\*3 a_b |\n\n1 row"), out);
  }

  @Test
  void arraysAreJsonInData() {
    String sql = "SELECT ARRAY['a', 'it''s \"b\"', NULL] AS t, ARRAY[1.5, 2] AS n";
    assertEquals(
        "[\n{\"t\":[\"a\",\"it's \\\"b\\\"\",null],\"n\":[1.5,2]}\n]\n",
        run("mem:", "--format", "json", "-e", sql).out());
  }

  @Test
  void copyToStandardOutputPrintsRecords() {
    assertEquals(
        "id\n1\n", run("mem:", "-e", "COPY (SELECT 1 AS id) TO STDOUT (FORMAT csv, HEADER)").out());
  }

  @Test
  void dataFormatsPrintDataAlone() {
    assertEquals(
        "id,s,n\n1,\"a,\"\"b\"\"\",\n20,漢字,x\n", run("mem:", "--format", "csv", "-e", ROWS).out());
    assertEquals(
        "[\n{\"id\":1,\"s\":\"a,\\\"b\\\"\",\"n\":null},\n{\"id\":20,\"s\":\"漢字\",\"n\":\"x\"}\n]\n",
        run("mem:", "--format", "json", "-e", ROWS).out());
    assertEquals(
        "[]\n",
        run("mem:", "--format", "json", "-e", "SELECT * FROM (VALUES (1)) AS t(a) WHERE a > 5")
            .out());
    assertTrue(
        run("mem:", "--format", "markdown", "-e", "SELECT 1 AS a, 'x|y' AS b")
            .out()
            .startsWith("|   a | b    |\n| --: | ---- |\n|   1 | x\\|y |\n"));
    assertTrue(
        run("mem:", "--format", "vertical", "-e", ROWS)
            .out()
            .startsWith("-- row 1 --\nid: 1\n s: a,\"b\"\n n: NULL\n"));
    assertEquals(2, run("mem:", "--format", "wrong", "-e", ROWS).exitCode());
  }

  @Test
  void anErrorShowsItsStateAndPlaceAndEndsTheScript() {
    Run run = run("mem:", "-e", "SELECT 1;\nSELECT nothing\n  FROM nowhere; SELECT 2");
    assertEquals(1, run.exitCode());
    assertTrue(run.err().startsWith("ERROR 42P01: "), run.err());
    assertTrue(run.err().contains("\n    FROM nowhere\n         ^\n"), run.err());
    assertFalse(run.out().contains("2 |"), run.out());
    assertFalse(run.err().contains("at io.phenixdb"), run.err());
    Run going = run("mem:", "--continue", "-e", "SELEC; SELECT 4711");
    assertEquals(1, going.exitCode());
    assertTrue(going.out().contains("4711"));
  }

  @Test
  void scriptsComeFromFilesAndStandardInput(@TempDir Path folder) throws IOException {
    Path script = folder.resolve("script.sql");
    Files.writeString(
        script,
        "CREATE TABLE t (id INT PRIMARY KEY);\nINSERT INTO t VALUES (1), (2);\n!quit\nSELEC;");
    Path database = folder.resolve("db");
    Run first = run(database.toString(), "-f", script.toString());
    assertEquals("done\n2 rows changed\n", first.out());
    assertEquals(0, first.exitCode());
    Run second =
        run(
            stream("SELECT COUNT(*) AS n FROM t"),
            database.toString(),
            "-f",
            "-",
            "--format",
            "csv");
    assertEquals("n\n2\n", second.out());
    Run third = run(stream("SELECT COUNT(*) AS n FROM t;"), database.toString(), "--format", "csv");
    assertEquals("n\n2\n", third.out());
    Files.writeString(script, "SELECT 1;\n\nSELECT\n x;");
    Run failing = run(database.toString(), "-f", script.toString());
    assertTrue(failing.err().startsWith(script + ":4: ERROR 42703"), failing.err());
    assertEquals(1, failing.exitCode());
    assertEquals(1, run("mem:", "-f", folder.resolve("absent.sql").toString()).exitCode());
    assertEquals(1, run(folder.resolve("none") + ";create=false", "-e", "SELECT 1").exitCode());
    assertEquals(1, run("jdbc:phenix://", "-e", "SELECT 1").exitCode());
  }

  @Test
  void commandsTellAboutTheDatabase() {
    Run run =
        run(
            stream(
                """
                CREATE TABLE City (Name VARCHAR(30) PRIMARY KEY, pos VECTOR(2));
                !tables
                !describe city
                !indexes city
                !schemas
                !outputformat csv
                SELECT 1 AS one;
                !timing on
                !autocommit off
                !rollback
                !connection
                !help
                !nonsense
                !describe nothing
                """),
            "mem:");
    assertTrue(run.out().contains("| main   | city  | TABLE |"), run.out());
    assertTrue(run.out().contains("| name   | VARCHAR(30) | NO "), run.out());
    assertTrue(run.out().contains("| pos    | vector(2)   | YES"), run.out());
    assertTrue(run.out().contains("primary key: name"), run.out());
    assertTrue(run.out().contains("one\n1\n"), run.out());
    assertTrue(run.out().contains("information_schema"), run.out());
    assertTrue(run.out().contains("auto-commit is off"), run.out());
    assertTrue(run.out().contains("url:      jdbc:phenix:mem:"), run.out());
    assertTrue(run.out().contains("!outputformat [FORMAT]"), run.out());
    assertTrue(run.err().contains("ERROR 42601: there is no command !nonsense"), run.err());
    assertTrue(run.err().contains("ERROR 42P01: there is no table 'nothing'"), run.err());
    assertEquals(1, run.exitCode());
  }

  @Test
  void wideTablesAreCutToTheTerminal() {
    StringWriter out = new StringWriter();
    RowPrinter printer = OutputFormat.TABLE.printer(new PrintWriter(out, true), 40);
    printer.begin(
        List.of(
            new RowPrinter.Column("id", RowPrinter.Kind.NUMBER),
            new RowPrinter.Column("text", RowPrinter.Kind.TEXT)));
    printer.row(new String[] {"1", "x".repeat(100)});
    printer.row(new String[] {"2", "tab\there"});
    printer.end();
    out.toString().lines().forEach(line -> assertTrue(TextWidth.of(line) <= 40, line));
    assertTrue(out.toString().contains("…"));
    assertTrue(out.toString().contains("tab\\there"));
  }

  @Test
  void handsThatKnowPsqlSqliteOrDuckDbFindTheirCommands(@TempDir Path folder) throws IOException {
    Path script = Files.writeString(folder.resolve("more.sql"), "SELECT 40 + 2 AS answer;");
    Run run =
        run(
            "mem:",
            "-e",
            """
            CREATE TABLE item (id INT PRIMARY KEY, name VARCHAR(20));
            CREATE INDEX by_name ON item (name);
            \\dt
            .tables
            \\d+ item
            .schema item
            .mode markdown
            .read %s
            help
            exit
            SELECT 4711;
            """
                .formatted(script));
    assertEquals("", run.err());
    assertEquals(0, run.exitCode());
    String out = run.out();
    assertEquals(2, out.split("item +\\| TABLE", -1).length - 1, out);
    assertTrue(out.contains("index: by_name (name)\n"), out);
    assertTrue(out.contains("CREATE TABLE"), out);
    assertTrue(out.contains("| answer |\n| -----: |\n|     42 |\n"), out);
    assertTrue(out.contains("!tables [PATTERN]"), out);
    assertFalse(out.contains("4711"), out);
  }

  @Test
  void aLimitOfRowsIsSaid() {
    Run run = run("mem:", "-e", "!limit 2\nSELECT x FROM generate_series(1, 3) AS g(x);");
    assertTrue(run.out().endsWith("the first 2 rows; !limit 0 shows all\n"), run.out());
    assertTrue(run("mem:", "-e", "!limit 3\nVALUES 1, 2, 3;").out().endsWith("\n3 rows\n"));
  }

  @Test
  void aNameThatIsNearlyRightIsSuggested() {
    String table = "CREATE TABLE customer (id INT, city VARCHAR);";
    assertTrue(run("mem:", "-e", table + "SELECT * FROM custommer").err().contains("customer?"));
    assertTrue(run("mem:", "-e", table + "SELECT ctiy FROM customer").err().contains("city?"));
    assertTrue(run("mem:", "-e", table + "UPDATE customer SET cty = 1").err().contains("city?"));
    assertFalse(run("mem:", "-e", table + "SELECT * FROM orders").err().contains("did you mean"));
  }
}

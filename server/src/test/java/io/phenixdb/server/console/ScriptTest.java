package io.phenixdb.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a script runs, and what it must not run. */
@Tag("long")
class ScriptTest {
  @TempDir private Path folder;

  private record Run(int exitCode, String out, String err) {}

  private Run run(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    List<String> all = new ArrayList<>(List.of(folder.resolve("db").toString()));
    all.addAll(List.of(arguments));
    int exitCode =
        ConsoleCommand.run(
            new ByteArrayInputStream(new byte[0]),
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            all);
    return new Run(exitCode, out.toString(), err.toString());
  }

  private Run script(String text) throws IOException {
    return run("--continue", "-f", file(text, StandardCharsets.UTF_8));
  }

  private String file(String text, Charset charset) throws IOException {
    return Files.write(folder.resolve("script.sql"), text.getBytes(charset)).toString();
  }

  private String rows(String query) {
    return run("--format", "csv", "-e", query).out().lines().skip(1).toList().toString();
  }

  private static final String TABLE =
      "CREATE TABLE t (id INT PRIMARY KEY, s VARCHAR); INSERT INTO t VALUES (1, 'a');\n";

  @Test
  void theBodyOfARefusedFunctionIsNotRun() throws IOException {
    Run run =
        script(
            TABLE
                + """
                CREATE FUNCTION f() RETURNS void LANGUAGE plperl AS $body$
                BEGIN
                  DELETE FROM t; -- $$ ; $$
                END $body$;
                CREATE FUNCTION g() RETURNS void AS $$ BEGIN DELETE FROM t; END $$ LANGUAGE plperl;
                INSERT INTO t VALUES (2, 'b');
                """);
    assertEquals(1, run.exitCode());
    assertEquals("[1, 2]", rows("SELECT id FROM t ORDER BY id"), run.err());
  }

  @Test
  void theRowsOfARefusedCopyAreNotRun() throws IOException {
    Run run =
        script(
            TABLE
                + """
                COPY nowhere (a, b) FROM stdin;
                1;DELETE FROM t;\tx
                \\.
                INSERT INTO t VALUES (2, 'b');
                """);
    assertEquals(1, run.exitCode());
    assertTrue(run.err().contains("script.sql:2: ERROR 42P01"), run.err());
    assertEquals("[1, 2]", rows("SELECT id FROM t ORDER BY id"));
  }

  @Test
  void aScriptThatEndsInTheMiddleOfSomethingFails() throws IOException {
    for (String open :
        List.of("/* no end", "SELECT 'no end", "SELECT \"no end", "SELECT $$no end")) {
      Run run = script("SELECT 1;\n" + open + "\n; SELECT 2;\n");
      assertEquals(1, run.exitCode(), open);
      assertTrue(
          run.err().contains("script.sql:2: ERROR 42601: the script ends inside"), run.err());
    }
    Run run = script(TABLE + "COPY t FROM STDIN;\n2\tb\n");
    assertTrue(run.err().contains("ERROR 42601"), run.err());
    assertEquals("[1]", rows("SELECT id FROM t"));
  }

  @Test
  void nothingIsRunOfAFileWithAWrongByte() throws IOException {
    Run run =
        run("-f", file(TABLE + "INSERT INTO t VALUES (2, 'Müller');", StandardCharsets.ISO_8859_1));
    assertEquals(1, run.exitCode());
    assertTrue(run.err().contains("line 2 is not valid UTF-8 (byte FC)"), run.err());
    assertTrue(run("-e", "SELECT * FROM t").err().contains("42P01"));
  }

  @Test
  void filesWithAByteOrderMarkAreRead() throws IOException {
    assertEquals(0, run("-f", file('\uFEFF' + TABLE, StandardCharsets.UTF_8)).exitCode());
    String more = "\uFEFFINSERT INTO t VALUES (2, 'Müller 😀');";
    assertEquals(0, run("-f", file(more, StandardCharsets.UTF_16LE)).exitCode());
    assertEquals("[Müller 😀]", rows("SELECT s FROM t WHERE id = 2"));
  }

  @Test
  void rowsOfTextAndCsvAreCopied() throws IOException {
    Run run =
        script(
            TABLE
                + """
                COPY main.t (id, s) FROM stdin;
                2\t\\N
                3\tx\\ty\\\\z\\nw
                4\tends \\\\
                \\.
                COPY t FROM STDIN WITH (FORMAT csv, HEADER);
                id,s
                5,"two
                lines; '"
                \\.
                COPY t (s, id) FROM STDIN WITH CSV DELIMITER ';';
                old;6
                \\.
                """);
    assertEquals("", run.err());
    assertEquals(
        "[1/a, 2/-, 3/x\ty\\z|w, 4/ends \\, 5/two|lines; ', 6/old]",
        rows("SELECT id || '/' || COALESCE(REPLACE(s, CHR(10), '|'), '-') FROM t ORDER BY id"));
  }

  @Test
  void manyRowsAreCopiedAllOrNone() throws IOException {
    String rows =
        "2\t%1$s\n3\t%1$s\n4\t%1$s\n5\t%1$s\n6\t%1$s\n%2$s\t%1$s\n\\.\n"
            .formatted("x".repeat(1 << 20), "%s");
    Run run = script(TABLE + "COPY t FROM STDIN;\n" + rows.formatted("1"));
    assertTrue(run.err().contains("ERROR 23505"), run.err());
    assertEquals("[1]", rows("SELECT id FROM t"));
    script(
        "BEGIN; INSERT INTO t VALUES (8, '');\nCOPY t FROM STDIN;\n"
            + rows.formatted("1")
            + "COMMIT;");
    assertEquals("[1, 8]", rows("SELECT id FROM t ORDER BY id"));
    assertEquals("", script("COPY t FROM STDIN;\n" + rows.formatted("7")).err());
    assertEquals("[8]", rows("SELECT COUNT(*) FROM t"));
  }

  @Test
  void linesEndAsAnySystemEndsThem() throws IOException {
    String text = "-- first\n" + TABLE + "-- last\nINSERT INTO t VALUES (2, 'b');\n";
    for (String end : List.of("\r", "\r\n", "\n")) {
      assertEquals("", script(text.replace("\n", end) + "DROP TABLE t;" + end).err());
      assertTrue(script(text.replace("\n", end)).out().contains("1 row changed"), end);
      assertEquals("[1, 2]", rows("SELECT id FROM t ORDER BY id"));
      run("-e", "DROP TABLE t");
    }
  }

  @Test
  void aFileOfTheConsolesMachineIsCopied() throws IOException {
    Path file = Files.writeString(folder.resolve("rows.csv"), "id,s\n2,\"two\nlines\"\n3,\n");
    Run run = script(TABLE + "\\copy t (id, s) from '" + file + "' csv header\nSELECT 4711;");
    assertEquals("", run.err());
    assertTrue(run.out().contains("2 rows changed\n") && run.out().contains("4711"), run.out());
    assertEquals(
        "[2/two|lines, 3/-]",
        rows("SELECT id || '/' || COALESCE(REPLACE(s, CHR(10), '|'), '-') FROM t WHERE id > 1"));
    assertTrue(script("\\copy t from '" + file + "x'\n").err().contains("ERROR 58030"));
    Path written = folder.resolve("written.csv");
    assertEquals("", script("\\copy t (id, s) to '" + written + "' csv header\n").err());
    assertEquals("id,s\n1,a\n2,\"two\nlines\"\n3,\n", Files.readString(written));
  }
}

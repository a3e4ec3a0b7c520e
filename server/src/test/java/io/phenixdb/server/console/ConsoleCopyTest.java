package io.phenixdb.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The console streams the rows of a file or a script into one COPY, embedded and on a server. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class ConsoleCopyTest {
  private static final int ROWS = 6_000;

  @Parameter private boolean remote;
  @TempDir private Path folder;
  private Database database;
  private PhenixServer server;
  private String out = "";

  @BeforeEach
  void start() throws Exception {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    server = PhenixServer.start(database, ServerOptions.onLoopback(0));
  }

  @AfterEach
  void stop() {
    server.close();
    database.close();
  }

  /** Runs scripts on a new table, and counts its rows; returns the errors. */
  private String run(String... scripts) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                remote ? server.jdbcUrl() : "mem:",
                "--continue",
                "--format",
                "csv",
                "-e",
                "CREATE TABLE t (id INT PRIMARY KEY, s TEXT)"));
    Arrays.stream(scripts).forEach(script -> arguments.addAll(List.of("-e", script)));
    arguments.addAll(
        List.of("-e", "SELECT COUNT(*) || '/' || COALESCE(MAX(s), '') FROM t; DROP TABLE t"));
    StringWriter rows = new StringWriter();
    StringWriter errors = new StringWriter();
    ConsoleCommand.run(
        InputStream.nullInputStream(),
        new PrintWriter(rows, true),
        new PrintWriter(errors, true),
        arguments);
    out = rows.toString().lines().toList().getLast();
    return errors.toString();
  }

  /** A line of names, and rows that fill several parts. */
  private static String rows(String delimiter) {
    return IntStream.rangeClosed(1, ROWS)
        .mapToObj(id -> " ".repeat(250) + id + delimiter + "ä\n")
        .collect(Collectors.joining("", "id" + delimiter + "s\n", ""));
  }

  private String copy(String content, Charset charset, String options) throws IOException {
    return "\\copy t FROM '"
        + Files.writeString(folder.resolve("rows"), content, charset)
        + "' "
        + options;
  }

  @Test
  void optionsApplyOnceToAllRows() throws IOException {
    for (String script :
        List.of(
            copy(
                rows(";"),
                StandardCharsets.ISO_8859_1,
                "(FORMAT csv, SKIP 1, DELIMITER ';', ENCODING 'windows-1252');"),
            "SET client_encoding = 'LATIN1';\nCOPY t FROM STDIN (FORMAT text, HEADER);\n"
                + rows("\t")
                + "\\.\n")) {
      assertEquals("", run(script));
      assertEquals(ROWS + "/ä", out);
    }
  }

  @Test
  void aFailureAtAnyPlaceLoadsNothing() throws IOException {
    for (String content :
        List.of(rows(",") + "1,again\n", "id,s\nx,y\n" + rows(","), "id,s\n1,a\n\\.\n2,b\n")) {
      assertEquals(
          1,
          run(copy(content, StandardCharsets.UTF_8, "CSV HEADER")).split("ERROR", -1).length - 1);
      assertEquals("0/", out);
    }
    assertTrue(
        run("COPY t FROM STDIN CSV HEADER;\n" + rows(",")).contains("the script ends before"));
    assertEquals("0/", out);
  }

  @Test
  void aStatementTriggerFiresOnceAndARollbackUndoesTheRows() throws IOException {
    String trigger =
        "CREATE OR REPLACE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN UPDATE t SET s = s || '!'; RETURN NULL; END$$;"
            + " CREATE TRIGGER mark AFTER INSERT ON t FOR EACH STATEMENT EXECUTE FUNCTION mark()";
    String copy = copy(rows(","), StandardCharsets.UTF_8, "CSV HEADER");
    assertEquals("", run(trigger, "BEGIN", copy, "ROLLBACK", copy));
    assertEquals(ROWS + "/ä!", out);
  }

  @Test
  void skippedRecordsAreReported() throws IOException {
    assertTrue(
        run(copy("1,a\nx,b\n", StandardCharsets.UTF_8, "(FORMAT csv, ON_ERROR ignore)"))
            .contains("1 record was passed over"));
    assertEquals("1/a", out);
  }

  @Test
  void aFileIsWrittenInItsEncoding() throws IOException {
    Path file = folder.resolve("written");
    String options = " TO '" + file + "' (FORMAT csv, DELIMITER ';', ENCODING 'windows-1252')";
    assertEquals("", run("\\copy (SELECT 1, 'ä')" + options));
    assertEquals("1;ä\n", Files.readString(file, StandardCharsets.ISO_8859_1));
    assertTrue(run("\\copy (SELECT 'Ω')" + options).contains("58030"));
  }
}

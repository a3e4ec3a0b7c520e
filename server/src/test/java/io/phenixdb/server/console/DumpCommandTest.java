package io.phenixdb.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code .dump} writes makes an equal database. */
@Tag("long")
class DumpCommandTest {
  @TempDir private Path folder;

  private record Run(int exitCode, String out, String err) {}

  private static Run run(String database, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    List<String> all = new ArrayList<>(List.of(database, "--format", "csv"));
    all.addAll(List.of(arguments));
    int exitCode =
        ConsoleCommand.run(
            InputStream.nullInputStream(),
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            all);
    return new Run(exitCode, out.toString(), err.toString());
  }

  private static String out(String database, String... arguments) {
    Run run = run(database, arguments);
    assertEquals(0, run.exitCode(), run.err());
    return run.out();
  }

  private String script(String name) throws IOException {
    try (InputStream in = DumpCommandTest.class.getResourceAsStream("/dump/" + name)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .replace("@FOLDER@", folder.toString());
    }
  }

  @Test
  void everyKindOfObjectComesBack() throws Exception {
    String source = folder.resolve("source").toString();
    String target = folder.resolve("target").toString();
    Path file = folder.resolve("dump.sql");
    out(
        source,
        "-e",
        script("features.sql"),
        "-e",
        script("own-features.sql"),
        "-e",
        ".dump > " + file);
    out(target, "-f", file.toString());

    assertEquals(Files.readString(file), out(target, "-e", ".dump"));
    for (String questions : List.of("features-answers.sql", "own-features-answers.sql")) {
      assertEquals(
          run(source, "--continue", "-e", script(questions)),
          run(target, "--continue", "-e", script(questions)));
    }
    assertTrue(Files.readString(file).contains("CALL restore_edge_counts("));
    assertFalse(Files.readString(file).contains("secret"));
    Properties login = new Properties();
    login.setProperty("user", "ann");
    login.setProperty("password", "secret");
    DriverManager.getConnection("jdbc:phenix:" + target, login).close();
  }

  @Test
  void constraintsThatAreNotValidFollowTheRows() throws IOException {
    String source = folder.resolve("source").toString();
    String target = folder.resolve("target").toString();
    Path file = folder.resolve("dump.sql");
    out(source, "-e", script("not-valid.sql"), "-e", ".dump > " + file);
    out(target, "-f", file.toString());
    assertEquals(Files.readString(file), out(target, "-e", ".dump"));
  }

  @Test
  void extendedValuesComeBackExactly() {
    String source = folder.resolve("source").toString();
    String target = folder.resolve("target").toString();
    Path file = folder.resolve("dump.sql");
    out(
        source,
        "-e",
        """
        CREATE TYPE part AS (n TEXT, p NUMERIC);
        CREATE TABLE x (n NUMERIC PRIMARY KEY, i INTERVAL, r part, g DATERANGE, a INET, c CITEXT,
          h HSTORE, w TSVECTOR, v VECTOR, s SPARSEVEC(3), b VARBIT(5), z TIMETZ, ns NUMERIC[],
          narrow INTERVAL DAY TO SECOND, fixed DECIMAL(38, 16));
        INSERT INTO x VALUES (1.50, '1 mon -2 days 25:00', ROW('a,b', 2.0), '[2024-01-01,)',
          '10.0.0.1/8', 'Ab', 'a=>1', 'a:1 b:2', '[1,2]', '{1:1}/3', B'101', '10:00+02',
          '{1.0,NaN}', '1 day', 1);
        INSERT INTO x (n, i, g) VALUES ('NaN', '25 hours', 'empty');
        CHECKPOINT\
        """);
    out(source, "-e", ".dump > " + file);
    out(target, "-f", file.toString());

    String question = "SHOW CREATE TABLE x; SELECT *, EXTRACT(HOUR FROM i) FROM x ORDER BY n";
    assertEquals(out(source, "-e", question), out(target, "-e", question));
    assertTrue(out(target, "-e", question).contains("1.50,1 mon -2 days +25:00:00,"));
  }

  @Test
  void aServerIsDumpedAndLoadedOverItsUrl() throws Exception {
    try (Database source = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Database target = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer from = PhenixServer.start(source, ServerOptions.onLoopback(0));
        PhenixServer to = PhenixServer.start(target, ServerOptions.onLoopback(0))) {
      String url = "//127.0.0.1:" + from.port();
      out(
          url,
          "-e",
          script("features.sql"),
          "-e",
          "CREATE TABLE many AS SELECT * FROM generate_series(1, 25000) AS s (n)");
      String dump = out(url, "-e", ".dump");
      out("//127.0.0.1:" + to.port(), "-e", dump);

      assertEquals(dump, out("//127.0.0.1:" + to.port(), "-e", ".dump"));
      assertTrue(dump.contains("\n25000\n"));
    }
  }

  @Test
  void aDumpOfTheFirstFormatKeepsItsValues() {
    String database = folder.resolve("old").toString();
    out(
        database,
        "-e",
        """
        -- PhenixDB dump. Load it into an empty database: ./phenix sql DATABASE -f FILE
        SET SCHEMA main;
        CREATE TABLE main.t (n INTEGER, i INTERVAL DAY TO SECOND, half VARCHAR GENERATED ALWAYS AS (ROUND(n) / 2) STORED);
        COPY main.t (n, i) FROM STDIN;
        7\t-3 04:00:00
        \\.
        CREATE INDEX t_next ON main.t ((n + 1));
        CREATE VIEW main.old AS SELECT t.n + 1 & 3 AS bits, ROUND(t.n) / 2 AS v FROM main.t;
        SET catalog_names = postgresql;
        CREATE VIEW main.other AS SELECT ROUND(t.n) / 2 AS v FROM main.t;
        SET catalog_names = standard;
        -- End of the dump.
        CREATE VIEW later AS SELECT round(n) / 2 AS v FROM t;
        """);
    String values =
        out(
            database,
            "-e",
            "SELECT concat_ws('/', half, i, bits, old.v, other.v, later.v) FROM t, old, other, later");
    assertTrue(values.contains("3/-3 days -04:00:00/8/3/3.5/3.5"), values);
  }

  @Test
  void aUserWhoSeesOnlySomeRowsGetsNoDump() {
    Path file = folder.resolve("dump.sql");
    Run run =
        run(
            "mem:",
            "-e",
            "CREATE TABLE t (who TEXT); CREATE USER ann; GRANT SELECT ON t TO ann;"
                + " ALTER TABLE t ENABLE ROW LEVEL SECURITY; SET ROLE ann",
            "-e",
            ".dump > " + file);

    assertEquals(1, run.exitCode());
    assertTrue(run.err().contains("42501"), run.err());
    assertFalse(Files.exists(file));
  }
}

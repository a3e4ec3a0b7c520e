package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What pg_dump writes of a database makes an equal one, where Debian's postgresql-client is. */
@Tag("long")
class DumpClientTest {
  private RunningServer source;
  private RunningServer target;
  @TempDir private Path folder;

  @BeforeEach
  void start() throws Exception {
    Programs.need("pg_dump", "pg_dump", "--version");
    source = RunningServer.start();
    target = RunningServer.start();
    String script =
        new String(
            DumpClientTest.class.getResourceAsStream("/dump/shop.sql").readAllBytes(),
            StandardCharsets.UTF_8);
    assertEquals("", psql(source, script));
  }

  @AfterEach
  void stop() {
    if (source != null) {
      source.close();
      target.close();
    }
  }

  private Programs programs(RunningServer server) {
    return new Programs(server, folder, "me", "my own password");
  }

  /** What psql has to complain of when it runs a script. */
  private String psql(RunningServer server, String script)
      throws IOException, InterruptedException {
    return programs(server)
        .run("SET client_min_messages = error;\n" + script, "psql", "-X", "-q", "-o", "/dev/null")
        .lines()
        .filter(line -> !line.contains("WARNING"))
        .reduce("", (all, line) -> all + line + "\n");
  }

  /** A dump without the key against injected commands, which is another one each time. */
  private String dump(RunningServer server, String... options)
      throws IOException, InterruptedException {
    String[] command = new String[options.length + 1];
    command[0] = "pg_dump";
    System.arraycopy(options, 0, command, 1, options.length);
    return programs(server).run("", command).replaceAll("(?m)^\\\\(un)?restrict .*$", "");
  }

  @Test
  void aWholeDumpMakesAnEqualDatabase() throws Exception {
    String dump = dump(source);
    assertTrue(dump.contains("COPY shop.item"), dump);
    assertEquals("", psql(target, dump));
    assertEquals(dump, dump(target));
    assertEquals(
        "(1 row)",
        programs(target)
            .run(
                "SELECT o, one FROM cheap WHERE id = 1 AND o = 'one' AND one = 3",
                "psql",
                "-X",
                "-q")
            .lines()
            .toList()
            .getLast());
  }

  @Test
  void anArchiveIsRestored() throws Exception {
    assertEquals("", programs(source).run("", "pg_dump", "-Fc", "-f", "shop.dump"));
    assertEquals(
        List.of(),
        programs(target)
            .run("", "pg_restore", "-d", "memory", "shop.dump")
            .lines()
            .filter(line -> line.contains("ERROR"))
            .toList());
    assertEquals(dump(source), dump(target));
  }

  @Test
  void schemaAndDataLoadOneAfterTheOther() throws Exception {
    String schema = dump(source, "--schema-only");
    String data = dump(source, "--data-only", "--inserts");
    assertFalse(schema.contains("INSERT INTO"), schema);
    assertEquals("", psql(target, schema));
    assertEquals("", psql(target, data));
    assertEquals(data, dump(target, "--data-only", "--inserts"));
  }

  @Test
  void insertsIncludeTheRowsOfPartitions() throws Exception {
    source.run(
        "CREATE TABLE event (kind INT) PARTITION BY LIST (kind)",
        "CREATE TABLE event_7 PARTITION OF event FOR VALUES IN (7)",
        "INSERT INTO event VALUES (7)");
    String data = dump(source, "--data-only", "--inserts", "--table=event*");
    assertTrue(data.contains("INSERT INTO public.event_7 VALUES (7);"), data);
  }

  @Test
  void aTableWithAnIntervalKeepsTheRowsOutsideOfItsPartitions() throws Exception {
    source.run(
        "CREATE TABLE tick (at DATE) PARTITION BY RANGE (at) INTERVAL '1' MONTH",
        "CREATE TABLE tick_1 PARTITION OF tick FOR VALUES FROM ('2024-01-01') TO ('2024-02-01')",
        "INSERT INTO tick VALUES ('2024-01-05'), ('2025-01-05')");
    String dump = dump(source, "--inserts");
    assertTrue(dump.contains("-- WARNING: pg_dump leaves out the PARTITION BY of main.tick"), dump);
    assertEquals("", psql(target, dump));
    String counts = "SELECT COUNT(*), (SELECT COUNT(*) FROM tick_1) FROM tick";
    assertEquals("2|1", programs(target).run(counts, "psql", "-XAt").strip());
  }

  @Test
  void callsOfHiddenBuiltInFunctionsKeepTheirMeaning() throws Exception {
    source.run(
        "CREATE FUNCTION upper(x TEXT) RETURNS TEXT RETURN 'own'",
        "CREATE FUNCTION bitor(a INT, b INT) RETURNS INT RETURN 0",
        "CREATE AGGREGATE loud(TEXT) (SFUNC = concat, STYPE = TEXT, FINALFUNC = pg_catalog.upper)",
        "CREATE VIEW both_kinds AS SELECT upper('a') AS a, public.upper('a') AS b,"
            + " 1 | 2 AS c, bitor(1, 2) AS d");
    assertEquals("", psql(target, dump(source)));
    String query = "SELECT *, (SELECT loud('e')) FROM both_kinds";
    assertEquals("A|own|3|0|E", programs(target).run(query, "psql", "-XAt").strip());
  }

  @Test
  void whatPostgresHasNoWordsForComesBackOrIsNamed() throws Exception {
    assertEquals("", psql(source, resource("features.sql")));
    String dump = dump(source);

    assertEquals("", psql(target, dump));
    String questions = resource("features-answers.sql");
    assertEquals(
        programs(source).run(questions, "psql", "-X"),
        programs(target).run(questions, "psql", "-X"));
    assertTrue(
        dump.contains("-- WARNING: pg_dump leaves out the old row versions of main.pay"), dump);
    assertTrue(dump.contains("ATTACH PARTITION public.log_rest DEFAULT"), dump);
    assertTrue(dump.contains("GROUPS BETWEEN 1 PRECEDING"), dump);
    assertFalse(programs(source).run("\\d reading", "psql", "-X").contains("Rules"));
  }

  @Test
  void constraintsThatAreNotValidFollowTheRows() throws Exception {
    assertEquals("", psql(source, resource("not-valid.sql")));
    assertEquals("", psql(target, dump(source)));
    String questions =
        """
        SELECT * FROM stock ORDER BY n;
        SELECT * FROM moved;
        SELECT * FROM kept ORDER BY n;
        SELECT conname, convalidated, connoinherit FROM pg_constraint ORDER BY 1, 2;
        """;
    String answers = programs(source).run(questions, "psql", "-XAt");
    assertTrue(answers.contains("positive|f|f") && answers.contains("sane|t|f"), answers);
    assertEquals(answers, programs(target).run(questions, "psql", "-XAt"));
  }

  @Test
  void everyKindOfPrivilegeIsRestored() throws Exception {
    for (RunningServer server : List.of(source, target)) {
      server.run(
          "CREATE USER me SUPERUSER PASSWORD 'my own password'",
          "CREATE ROLE ann",
          "CREATE ROLE bob");
    }
    assertEquals("", psql(source, resource("privileges.sql")));
    assertEquals("", psql(target, dump(source)));
    String question =
        "SELECT statement FROM sys.dump WHERE statement ~ '^(GRANT|REVOKE|COMMENT)|(ann|bob)$' ORDER BY 1";
    String privileges = programs(source).run(question, "psql", "-XAt");
    assertTrue(
        privileges.contains("REVOKE EXECUTE") && privileges.contains("REVOKE USAGE"), privileges);
    assertEquals(privileges, programs(target).run(question, "psql", "-XAt"));
  }

  @Test
  void restoredTriggersFireForTheRowsOfTheirPartitions() throws Exception {
    source.run(
        "CREATE TABLE sale (day INT) PARTITION BY RANGE (day)",
        "CREATE TABLE early PARTITION OF sale FOR VALUES FROM (0) TO (10)",
        "CREATE TABLE late PARTITION OF sale FOR VALUES FROM (10) TO (20)",
        "CREATE TABLE fired (what TEXT)",
        "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN INSERT INTO fired"
            + " VALUES (concat(TG_ARGV[0], NEW.day, -OLD.day)); RETURN NULL; END$$",
        "CREATE TRIGGER shared AFTER INSERT OR DELETE ON sale FOR EACH ROW EXECUTE FUNCTION note('s')",
        "CREATE TRIGGER own AFTER INSERT ON early FOR EACH ROW WHEN (NEW.day > 1) EXECUTE FUNCTION note('e')",
        "CREATE TRIGGER own AFTER DELETE ON late FOR EACH ROW EXECUTE FUNCTION note('l')",
        "CREATE TRIGGER idle AFTER INSERT ON late FOR EACH ROW EXECUTE FUNCTION note('i')",
        "ALTER TABLE early DISABLE TRIGGER shared",
        "ALTER TABLE late DISABLE TRIGGER idle");
    assertEquals("", psql(target, dump(source)));
    String changes =
        "INSERT INTO sale VALUES (1), (2), (11); DELETE FROM sale; SELECT what FROM fired ORDER BY 1;";
    for (RunningServer server : List.of(source, target)) {
      assertEquals(
          List.of("e2", "l-11", "s-11", "s11"),
          programs(server).run(changes, "psql", "-X", "-qAt").lines().toList());
    }
  }

  @Test
  void circularRowsLoadWithDisabledTriggers() throws Exception {
    source.run(
        "CREATE TABLE hen (id INT PRIMARY KEY, egg INT)",
        "CREATE TABLE egg (id INT PRIMARY KEY, hen INT REFERENCES hen)",
        "INSERT INTO hen VALUES (1, 2)",
        "INSERT INTO egg VALUES (2, 1)",
        "ALTER TABLE hen ADD FOREIGN KEY (egg) REFERENCES egg");
    assertEquals("", psql(target, dump(source, "--schema-only")));
    assertEquals("", dump(source, "-Fc", "-f", "all.dump"));
    assertEquals(
        "",
        programs(target)
            .run(
                "",
                "pg_restore",
                "-d",
                "memory",
                "-1",
                "--data-only",
                "--disable-triggers",
                "all.dump"));
    // As in PostgreSQL, neither step fills a materialized view.
    target.run("REFRESH MATERIALIZED VIEW sums");
    assertEquals(dump(source), dump(target));
    assertTrue(psql(target, "DELETE FROM hen").contains("foreign key"));
  }

  @Test
  void restoredDefinitionsKeepTheirBuiltIns() throws Exception {
    String probe = "reverse(CAST(x AS TEXT))";
    source.run(
        "CREATE TABLE exam (id SERIAL PRIMARY KEY, x FLOAT8 CHECK (%s <> '02'), g TEXT GENERATED ALWAYS AS (%1$s) STORED, d TEXT DEFAULT CAST(CAST(3 AS FLOAT8) AS TEXT))"
            .formatted(probe),
        "CREATE UNIQUE INDEX once ON exam (d) WHERE " + probe + " = '01'",
        "CREATE POLICY own ON exam USING (" + probe + " = '01')",
        "ALTER TABLE exam ENABLE ROW LEVEL SECURITY",
        "CREATE DOMAIN mark AS FLOAT8 CHECK (reverse(CAST(VALUE AS TEXT)) = '01')",
        "CREATE FUNCTION shown(x FLOAT8) RETURNS TEXT RETURN " + probe,
        "CREATE PROPERTY GRAPH exams VERTEX TABLES (exam PROPERTIES (" + probe + " AS p))",
        "CREATE VIEW seen AS SELECT "
            + probe
            + " AS a, (ARRAY[public.reverse('ab')])[1] AS b, pg_catalog.reverse('cd') AS c, CAST('e' AS name) AS e, (SELECT COUNT(*) > 0 FROM pg_am) AS f, int4('7') AS h FROM exam",
        "CREATE FUNCTION reverse(t TEXT) RETURNS TEXT IMMUTABLE RETURN 'mine'",
        "CREATE FUNCTION int4(t TEXT) RETURNS INT RETURN 0",
        "CREATE TYPE name AS ENUM ('mine')",
        "CREATE TABLE pg_am (n INT)",
        "CREATE VIEW later AS SELECT CAST(public.reverse('x') AS name) AS m");
    String questions =
        """
        INSERT INTO exam (x) VALUES (10), (30) RETURNING g, d;
        INSERT INTO exam (x) VALUES (10);
        INSERT INTO exam (x) VALUES (20);
        SELECT *, shown(10), CAST(10 AS mark) FROM seen, later ORDER BY 1;
        SELECT p FROM GRAPH_TABLE (exams MATCH (n) COLUMNS (n.p)) ORDER BY 1;
        CREATE USER me SUPERUSER PASSWORD 'my own password';
        CREATE ROLE tenant;
        GRANT SELECT ON exam TO tenant;
        SET ROLE tenant;
        SELECT 'visible', x FROM exam;
        """;
    String ownDump =
        programs(source)
            .run(
                "SELECT statement || ';' FROM sys.dump WHERE rows_query IS NULL ORDER BY step",
                "psql",
                "-XAt");
    assertEquals("", psql(target, dump(source)));
    String answers = programs(source).run(questions, "psql", "-XAt");
    assertTrue(
        answers.contains("01|ba|dc|e|t|7|mine|01|10") && answers.contains("visible|10"), answers);
    assertEquals(answers, programs(target).run(questions, "psql", "-XAt"));
    try (RunningServer third = RunningServer.start()) {
      assertEquals("", psql(third, ownDump));
      assertEquals(answers, programs(third).run(questions, "psql", "-XAt"));
    }
  }

  @Test
  void graphsOverViewsAreRestoredBetweenTheirViews() throws Exception {
    source.run(
        "CREATE TABLE hop (a INT PRIMARY KEY, b INT)",
        "INSERT INTO hop VALUES (1, 2), (2, 3), (3, 4), (4, 5), (5, 1)",
        "CREATE VIEW z_hop AS SELECT a, b FROM hop WHERE a < 5",
        "CREATE PROPERTY GRAPH y_near VERTEX TABLES (hop) EDGE TABLES (z_hop KEY (a) SOURCE KEY (a) REFERENCES hop DESTINATION KEY (b) REFERENCES hop)",
        "CREATE VIEW x_leap AS SELECT * FROM GRAPH_TABLE (y_near MATCH (s)->{2}(t) COLUMNS (s.a, t.a AS b))",
        "CREATE PROPERTY GRAPH w_far VERTEX TABLES (x_leap KEY (a) PROPERTIES (b * 10 AS mark)) EDGE TABLES (x_leap AS leap KEY (a) SOURCE KEY (a) REFERENCES x_leap DESTINATION KEY (b) REFERENCES x_leap)",
        "CREATE PROPERTY GRAPH v_empty");
    String questions =
        """
        SELECT mark FROM GRAPH_TABLE (w_far MATCH ()->{1,3}(t) COLUMNS (t.mark));
        SELECT COUNT(*) FROM GRAPH_TABLE (v_empty MATCH () COLUMNS (1 AS one));
        """;
    assertEquals("", psql(target, dump(source)));
    assertEquals(
        List.of("50", "0"), programs(target).run(questions, "psql", "-XAt").lines().toList());
    String ownDump =
        programs(source)
            .run(
                "SELECT statement || ';' FROM sys.dump WHERE rows_query IS NULL ORDER BY step",
                "psql",
                "-XAt");
    try (RunningServer third = RunningServer.start()) {
      assertEquals("", psql(third, "SET catalog_names = standard;" + ownDump));
      assertEquals(List.of("0"), programs(third).run(questions, "psql", "-XAt").lines().toList());
    }
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = DumpClientTest.class.getResourceAsStream("/dump/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}

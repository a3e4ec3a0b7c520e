package io.phenixdb.migration;

import static io.phenixdb.migration.Migrator.execute;
import static io.phenixdb.migration.Migrator.query;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PostgresMigrationTest extends LiveSourceSuite {
  private static TestPostgres server;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(TestPostgres.isInstalled());
    server = TestPostgres.start();
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @Override
  String database(String name) throws SQLException {
    return server.createDatabase(name);
  }

  @Override
  String shopSchema() {
    return """
    CREATE TABLE film (id int PRIMARY KEY, title text, rented int DEFAULT 0);
    CREATE TABLE rental (id serial PRIMARY KEY, film_id int REFERENCES film ON DELETE CASCADE);
    CREATE TABLE visit (door int);
    CREATE TABLE audit (film_id int);
    CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS
      'BEGIN INSERT INTO audit VALUES (NEW.film_id); RETURN NEW; END';
    CREATE TRIGGER note AFTER INSERT ON rental FOR EACH ROW EXECUTE FUNCTION note();
    INSERT INTO film SELECT g, 'film' FROM generate_series(1, 2000) g;
    ANALYZE\
    """;
  }

  @Override
  String leftovers() {
    return """
    SELECT (SELECT COUNT(*) FROM pg_replication_slots WHERE database = current_database())
      + (SELECT COUNT(*) FROM pg_publication) + (SELECT COUNT(*) FROM pg_class WHERE relreplident = 'f')
      + (SELECT COUNT(*) FROM pg_trigger WHERE tgname LIKE 'phenix%')
      + (SELECT COUNT(*) FROM pg_namespace WHERE nspname LIKE 'phenix%')\
    """;
  }

  @Override
  void discardLog(String url) throws SQLException {
    while (!query(url, "SELECT 1 FROM pg_replication_slots WHERE active").isEmpty()) {
      Thread.onSpinWait();
    }
    execute(
        url,
        "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE database = current_database()");
  }

  @Test
  void typesPartitionsAndAwkwardChangesMakeTheRoundTrip() throws Exception {
    Migrator migrator =
        migrator(
            "kinds",
            """
            CREATE SCHEMA "My Schema";
            CREATE TYPE mood AS ENUM ('a b', 'it''s');
            CREATE DOMAIN small AS int CHECK (VALUE < 10);
            CREATE TABLE "My Schema"."Odd ""T" ("Key" int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, "a?b" text, change int);
            INSERT INTO "My Schema"."Odd ""T" ("a?b") SELECT string_agg(md5(g::text), '') FROM generate_series(1, 999) g;
            CREATE TABLE big (id uuid PRIMARY KEY, body text, n int, twice int GENERATED ALWAYS AS (n * 2) STORED);
            INSERT INTO big SELECT gen_random_uuid(), "a?b", g FROM "My Schema"."Odd ""T", generate_series(1, 9) g;
            INSERT INTO big VALUES (gen_random_uuid(), repeat('x', 9000000), 0);
            CREATE TABLE kinds (m mood, s small, a text[], d float8, r real, b bytea, z timestamptz, t time, i interval,
              j json, jb jsonb, o bool, c char(3), n numeric, p point, mo money, day date, g int[][], ip inet, x text);
            INSERT INTO kinds VALUES ('it''s', 1, '{"a b",NULL}', 1e23, 9e9, '\\x00ff', '2020-01-01 10:00:00.5+02', '24:00',
              '-1 year 3 days -25:00:01', '{"b":1,  "b":2}', '{"a": 1.50}', true, 'a', 'NaN', '(1,2)', 1000, 'infinity',
              '{{1},{2}}', '10.0.0.1', E'a\\tb\\n\\\\.\\r\\\\N😀');
            INSERT INTO kinds (n, x) VALUES (1.0, ''), (1.00, ''), (1.00, '');
            CREATE TABLE part (id int PRIMARY KEY, u int) PARTITION BY RANGE (id);
            CREATE TABLE low PARTITION OF part FOR VALUES FROM (0) TO (10);
            CREATE TABLE high PARTITION OF part DEFAULT;
            CREATE INDEX ON part (u);
            INSERT INTO part VALUES (1, 1), (2, 2), (20, 3);
            CREATE TABLE parent (id int PRIMARY KEY, u int UNIQUE);
            CREATE TABLE child (id int REFERENCES parent ON DELETE CASCADE ON UPDATE CASCADE);
            INSERT INTO parent VALUES (1, 1), (2, 2), (3, 3);
            INSERT INTO child VALUES (1), (2), (2);
            CREATE VIEW v AS SELECT id FROM parent;
            CREATE RULE quiet AS ON DELETE TO v DO INSTEAD NOTHING;
            ANALYZE\
            """);
    migrator.succeeds(
        "plan",
        "kinds.p: point becomes text",
        "rule v.quiet",
        "view (1): v",
        "index (1): part.part_u_idx");
    assertFalse(Files.exists(folder.resolve("kinds")));
    roundTrip(
        migrator,
        "copy --chunk-rows 3",
        """
        UPDATE "My Schema"."Odd ""T" SET "Key" = DEFAULT, change = 1;
        UPDATE big SET id = gen_random_uuid(), n = n + 1 WHERE n > 5;
        UPDATE big SET n = 4 WHERE n = 1;
        INSERT INTO kinds SELECT * FROM kinds;
        UPDATE kinds SET s = 2 WHERE n::text <> '1.0';
        UPDATE part SET id = 30 WHERE id = 1;
        TRUNCATE low;
        DELETE FROM parent WHERE id = 1;
        UPDATE parent SET id = 9 WHERE id = 2\
        """,
        """
        INSERT INTO "My Schema"."Odd ""T" (change) VALUES (5);
        UPDATE kinds SET s = 3;
        INSERT INTO part VALUES (3, 3);
        UPDATE parent SET u = u + 10;
        UPDATE parent SET u = 15 - u;
        DELETE FROM parent WHERE id = 9;
        TRUNCATE big\
        """);
    assertEquals("[0]", query(migrator.source(), leftovers()));
    assertEquals(
        "[8, 0, 2]",
        query(
            migrator.source(),
            "SELECT COUNT(*), (SELECT COUNT(*) FROM big), (SELECT u FROM parent) FROM kinds WHERE s = 3"));
  }

  @Test
  void badValuesAreNamed() throws Exception {
    execute(
        server.url("postgres"), "CREATE DATABASE bytes ENCODING 'SQL_ASCII' TEMPLATE template0");
    execute(
        server.url("bytes"),
        "CREATE TABLE t (id int PRIMARY KEY, s text);\nINSERT INTO t VALUES (7, E'a\\xff')");
    new Migrator(server.url("bytes"), folder.resolve("bytes").toString())
        .fails("--no-follow", "table t, key (id) = (7), column s");
    Migrator bounds =
        migrator(
            "bounds",
            "CREATE TABLE t (id int PRIMARY KEY, a int[]);\nINSERT INTO t VALUES (8, '[0:0]={1}')");
    bounds.fails("--no-follow", "table t, key (id) = (8), column a");
    new Migrator(bounds.source(), folder.resolve("text").toString())
        .succeeds("--as-text t.a", "no differences");
    assertEquals("[0]", query(bounds.source(), leftovers()));
  }

  @Test
  void ddlThatKeepsNamesAndTypesStopsTheFollowerAndIsCopiedAgain() throws Exception {
    Migrator migrator =
        migrator(
            "drift",
            """
            CREATE TYPE mood AS ENUM ('sad');
            CREATE TABLE labelled (m mood PRIMARY KEY);
            INSERT INTO labelled VALUES ('sad');
            CREATE TABLE rebuilt AS SELECT 1 AS n;
            CREATE TABLE rewritten AS SELECT 1 AS n;
            CREATE TABLE readded AS SELECT 1 AS id, 1 AS n;
            CREATE TABLE secured (n serial);
            CREATE TABLE kept AS SELECT 1 AS n;
            CREATE MATERIALIZED VIEW total AS SELECT sum(n) FROM kept\
            """);
    migrator.succeeds("copy");
    String ddl =
        """
        DROP TABLE rebuilt; CREATE TABLE rebuilt AS SELECT 2 AS n; ALTER TYPE mood RENAME VALUE 'sad' TO 'glad'; \
        ALTER TABLE rewritten ALTER n TYPE int USING n * 100; ALTER TABLE readded DROP n, ADD n int; \
        ALTER TABLE secured ENABLE ROW LEVEL SECURITY; CREATE UNIQUE INDEX once ON secured (n); CREATE INDEX plain ON kept (n);
        VACUUM FULL kept\
        """;
    String output =
        migrator.runWhen("lag", () -> execute(migrator.source(), ddl), "follow").output();
    for (String change :
        List.of(
            "rebuilt was replaced",
            "enum mood has changed",
            "rewritten were rewritten",
            "column of readded was replaced",
            "secured.enable was added",
            "secured.once was added")) {
      assertTrue(output.contains(change), output);
    }
    migrator.succeeds("recopy", "copying 5 of 6 chunks");
    execute(migrator.source(), "UPDATE rebuilt SET n = 3;\nINSERT INTO kept VALUES (2)");
    migrator.succeeds("cutover");
    assertEquals(6, PlainJdbc.assertEqualRows(migrator.source(), migrator.target()));
    assertEquals(
        "[3, t]",
        query(
            migrator.target(),
            "SELECT total.*, relrowsecurity FROM total, pg_class WHERE relname = 'secured'"));
    migrator.succeeds("finish");
    assertEquals("[0]", query(migrator.source(), leftovers()));
  }

  @Test
  void namesCollationsKeysAndTriggersKeepTheirMeaning() throws Exception {
    Migrator migrator =
        migrator(
            "meaning",
            """
            CREATE FUNCTION format(text, name, name) RETURNS text RETURN 'not the built-in one';
            CREATE COLLATION any_case (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
            CREATE DOMAIN login AS text COLLATE any_case;
            CREATE TABLE text (place int PRIMARY KEY DEFERRABLE, who login);
            INSERT INTO text VALUES (1, 'Kim'), (2, 'Lee');
            CREATE TABLE fired (n int);
            CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO fired VALUES (1); RETURN NULL; END';
            CREATE TRIGGER note AFTER INSERT ON text FOR EACH ROW EXECUTE FUNCTION note();
            ALTER TABLE text ENABLE ALWAYS TRIGGER note\
            """);
    roundTrip(
        migrator, "copy", "UPDATE text SET place = place + 1", "UPDATE text SET place = 5 - place");
    assertEquals("[3]", query(migrator.target(), "SELECT place FROM text WHERE who = 'kim'"));
    assertEquals(
        "[A, 0]",
        query(
            migrator.source(),
            "SELECT tgenabled, (SELECT count(*) FROM fired) FROM pg_trigger WHERE tgname = 'note'"));
  }

  @Test
  void aPartitionWhoseBoundsNeedACollationIsNotTruncatedAlone() throws Exception {
    execute(
        server.url("postgres"),
        "CREATE DATABASE words TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'en'");
    Migrator migrator = new Migrator(server.url("words"), "jdbc:phenix:" + folder.resolve("words"));
    execute(
        migrator.source(),
        "CREATE TABLE t (w text) PARTITION BY RANGE (w); CREATE TABLE low PARTITION OF t FOR VALUES FROM (MINVALUE) TO ('m'); CREATE TABLE high PARTITION OF t DEFAULT");
    migrator.succeeds("copy", "depend on a collation");
    execute(migrator.source(), "TRUNCATE t; INSERT INTO t VALUES ('a'), ('Z')");
    migrator.succeeds("follow --until-caught-up");
    execute(migrator.source(), "TRUNCATE low");
    migrator.fails("follow --until-caught-up", "partition low was truncated");
    migrator.succeeds("abort");
  }

  @Test
  void aMigrationWithoutStoredFactsGoesOnAndIsStillChecked() throws Exception {
    Migrator migrator = migrator("earlier", "CREATE TABLE t (id int PRIMARY KEY)");
    migrator.succeeds("copy");
    execute(migrator.target(), "DELETE FROM phenix_migration.note WHERE kind = 'FACTS'");
    execute(migrator.source(), "INSERT INTO t VALUES (1); ALTER TABLE t ENABLE ROW LEVEL SECURITY");
    migrator.fails("cutover", "row security t.enable: missing");
    migrator.succeeds("cutover --exclude t.enable", "1 rows, no differences");
    migrator.succeeds("finish");
  }
}

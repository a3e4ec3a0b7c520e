package io.phenixdb.sqltests.udf;

import static io.phenixdb.executor.udf.JavaFunction.scalar;
import static io.phenixdb.executor.udf.JavaFunction.table;
import static io.phenixdb.executor.udf.SqlType.BIGINT;
import static io.phenixdb.executor.udf.SqlType.INTEGER;
import static io.phenixdb.executor.udf.SqlType.VARCHAR;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.udf.JavaFunction;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Indexes, columns, checks and views whose Java function is there, missing, or changed. */
class StoredCallsTest {
  private static final JavaFunction SLUG =
      scalar("slug", VARCHAR, VARCHAR, text -> text.toLowerCase(Locale.ROOT).replace(' ', '-'))
          .immutable();
  private static final JavaFunction PARTS =
      table(
          "parts", List.of(VARCHAR), VARCHAR, row -> Stream.of(row.get(0, VARCHAR).split(" ", -1)));

  @TempDir Path folder;
  private Client db;

  @BeforeEach
  void create() throws SQLException {
    db = Client.of("jdbc:phenix:" + folder.resolve("db"));
    register(db);
    db.run(
        "CREATE TABLE page (id INT PRIMARY KEY, title VARCHAR, hits INT)",
        "CREATE UNIQUE INDEX page_slug ON page (slug(title))",
        "CREATE INDEX page_draft ON page (hits) WHERE slug(title) LIKE 'draft%'",
        "INSERT INTO page SELECT i, 'Page ' || i, i FROM generate_series(1, 300) AS s (i)",
        "CREATE TABLE tag (name VARCHAR, code VARCHAR GENERATED ALWAYS AS (slug(name)) STORED)",
        "INSERT INTO tag (name) VALUES ('A B')",
        "CREATE TABLE checked (name VARCHAR CHECK (slug(name) = name))",
        "INSERT INTO checked VALUES ('a')",
        "CREATE TABLE defaulted (id INT, name VARCHAR DEFAULT slug('No Name'))",
        "CREATE VIEW slugs AS SELECT id, slug(title) AS slug FROM page",
        "CREATE VIEW summary AS SELECT total(hits) AS hits FROM page, parts(title)",
        "CREATE MATERIALIZED VIEW kept AS SELECT slug(name) AS slug FROM tag");
  }

  private static void register(Client client) throws SQLException {
    client.register(SLUG, PARTS, Total.named("total"));
  }

  private void reopen() throws SQLException {
    db.close();
    db = Client.of("jdbc:phenix:" + folder.resolve("db"));
  }

  @AfterEach
  void close() throws SQLException {
    db.close();
  }

  private void refuseAsMissing(String state, String function, String sql) {
    String message = String.valueOf(db.refuse(state, sql).getMessage());
    assertTrue(message.contains("Java function " + function + "("), message);
  }

  private static void assertWorks(Client client) throws SQLException {
    String lookup = "SELECT id FROM page WHERE slug(title) = 'page-7'";
    client.expect("7", lookup);
    String plan = client.rows("EXPLAIN " + lookup);
    assertTrue(plan.contains("page_slug"), plan);
    client.refuse("23505", "INSERT INTO page VALUES (0, 'PAGE 7', 0)");
    client.refuse("23514", "INSERT INTO checked VALUES ('A')");
    client.expect("c-d", "INSERT INTO tag (name) VALUES ('C D') RETURNING code");
    client.expect("no-name", "INSERT INTO defaulted (id) VALUES (1) RETURNING name");
    client.expect("page-2", "SELECT slug FROM slugs WHERE id = 2");
    client.expectSame("SELECT 2 * sum(hits) FROM page", "SELECT hits FROM summary");
  }

  @Test
  void whatDoesNotNeedAMissingFunctionWorks() throws SQLException {
    reopen();
    db.expect("Page 7", "SELECT title FROM page WHERE id = 7");
    db.expect("7", "SELECT id FROM page WHERE title = 'Page 7' AND hits > 0 ORDER BY hits LIMIT 1");
    db.expect("a-b", "SELECT code FROM tag WHERE name = 'A B'");
    db.expect("a|a-b", "SELECT name, slug FROM checked, kept WHERE name > ''");
    db.run(
        "UPDATE page SET hits = hits + 1",
        "DELETE FROM page WHERE id > 200",
        "DELETE FROM checked",
        "INSERT INTO defaulted VALUES (1, 'given')",
        "CREATE TABLE other AS SELECT * FROM page",
        "ALTER TABLE defaulted ADD COLUMN note VARCHAR",
        "ANALYZE",
        "CHECKPOINT");
    db.expect("3", "SELECT count(*) FROM information_schema.columns WHERE table_name = 'page'");
    String columns = "SELECT count(*) FROM pg_attribute WHERE attrelid = 'slugs'::regclass";
    db.expect("0", columns);
    register(db);
    db.expect("2", columns);
    assertWorks(db);
  }

  @Test
  void whatNeedsAMissingFunctionNamesItAndChangesNothing() throws SQLException {
    reopen();
    for (String sql :
        List.of(
            "INSERT INTO page VALUES (0, 'New', 0)",
            "INSERT INTO page VALUES (7, 'New', 0) ON CONFLICT (id) DO UPDATE SET title = 'New'",
            "UPDATE page SET title = 'New' WHERE id = 7",
            "MERGE INTO page USING (VALUES (7)) AS v (id) ON page.id = v.id WHEN MATCHED THEN UPDATE SET title = 'New'",
            "UPDATE tag SET name = 'New'",
            "INSERT INTO checked VALUES ('b')",
            "INSERT INTO defaulted (id) VALUES (1)",
            "ALTER TABLE page ADD COLUMN note VARCHAR",
            "REFRESH MATERIALIZED VIEW kept",
            "SELECT * FROM slugs")) {
      refuseAsMissing("42883", "slug", sql);
    }
    Path file = folder.resolve("rows.csv");
    db.run("COPY (SELECT 0, 'New', 0) TO '" + file + "'");
    refuseAsMissing("42883", "slug", "COPY page FROM '" + file + "'");
    refuseAsMissing("42883", "parts", "SELECT * FROM summary");
    refuseAsMissing("2BP01", "slug", "ALTER TABLE page RENAME COLUMN title TO heading");
    refuseAsMissing("2BP01", "slug", "ALTER TABLE checked RENAME COLUMN name TO label");
    assertThrows(
        SQLException.class,
        () -> db.run("ALTER TABLE tag ALTER COLUMN name TYPE VARCHAR(9) USING 'x'"));
    String report = db.rows("CHECK DATABASE");
    assertTrue(report.contains("slug(varchar) returns varchar is not registered"), report);
    register(db);
    db.expect("A B|a-b", "SELECT * FROM tag");
    assertWorks(db);
  }

  @Test
  void aSqlFunctionMayStandBetweenTheIndexAndAMissingFunction() throws SQLException {
    db.run(
        "CREATE FUNCTION wrapped(s VARCHAR) RETURNS VARCHAR IMMUTABLE LANGUAGE sql AS $$ SELECT slug(s) $$",
        "CREATE TABLE note (body VARCHAR, hits INT)",
        "CREATE INDEX ON note (wrapped(body))",
        "INSERT INTO note VALUES ('A B', 0)");
    reopen();
    db.run(
        "UPDATE note SET hits = 1 WHERE body = 'A B'",
        "ALTER TABLE note RENAME COLUMN body TO words");
    db.refuse("42883", "UPDATE note SET words = 'C'");
    register(db);
    db.run("INSERT INTO note VALUES ('a b', 2)");
    db.expect("1, 2", "SELECT hits FROM note WHERE wrapped(words) = 'a-b' ORDER BY 1");
  }

  @Test
  void whatCallsAMissingFunctionCanBeDropped() throws SQLException {
    reopen();
    db.run(
        "DROP INDEX page_slug",
        "DROP INDEX page_draft",
        "INSERT INTO page VALUES (0, 'Page 7', 0)",
        "ALTER TABLE tag DROP COLUMN code",
        "INSERT INTO tag VALUES ('New')",
        "ALTER TABLE checked DROP CONSTRAINT checked_name_check",
        "INSERT INTO checked VALUES ('A')",
        "ALTER TABLE defaulted ALTER COLUMN name DROP DEFAULT",
        "DROP VIEW slugs",
        "DROP MATERIALIZED VIEW kept",
        "DROP TABLE page CASCADE");
  }

  @Test
  void aDefinitionKeepsTheOverloadThatItWasCreatedWith() throws SQLException {
    db.register(scalar("bucket", BIGINT, INTEGER, n -> (int) (n / 100)).immutable());
    db.run(
        "CREATE INDEX ON page (bucket(hits))",
        "CREATE VIEW buckets AS SELECT id, bucket(hits) AS b FROM page");
    db.register(scalar("bucket", INTEGER, INTEGER, _ -> -1).immutable());
    db.run("INSERT INTO page VALUES (0, 'New', 900)");
    db.expect("0", "SELECT id FROM buckets WHERE b = 9");
    db.expect("301", "SELECT count(*) FROM page WHERE bucket(hits) = -1");
    db.run(
        "CREATE FUNCTION slug(s VARCHAR) RETURNS VARCHAR IMMUTABLE LANGUAGE sql AS $$ SELECT 'hidden' $$");
    db.expect("hidden|page-1", "SELECT slug('a'), slug FROM slugs WHERE id = 1");
  }

  @Test
  void aFunctionThatBreaksItsDeclarationCannotWriteToAnIndex() throws SQLException {
    db.register(SLUG.stable());
    refuseAsMissing("42P17", "slug", "INSERT INTO page VALUES (0, 'New', 0)");
    db.register(scalar("slug", VARCHAR, INTEGER, String::length).immutable());
    refuseAsMissing("42883", "slug", "INSERT INTO page VALUES (0, 'New', 0)");
    db.expect("9", "SELECT count(*) FROM page WHERE slug(title) = 6");
  }

  @Test
  void aRenameReachesTheDefinitions() throws SQLException {
    db.run(
        "ALTER TABLE page RENAME COLUMN title TO heading",
        "ALTER TABLE page RENAME COLUMN heading TO title");
    assertWorks(db);
    reopen();
    refuseAsMissing("42883", "slug", "SELECT * FROM slugs");
  }

  @Test
  void aBackupAndADumpNeedNoFunction() throws SQLException {
    String dump = "SELECT statement FROM sys.dump WHERE statement IS NOT NULL ORDER BY step";
    String withFunctions = db.rows(dump);
    assertTrue(
        withFunctions.contains("page_slug") && withFunctions.contains("summary"), withFunctions);
    reopen();
    db.expect(withFunctions, dump);
    db.run(
        "BACKUP DATABASE TO '" + folder.resolve("backup") + "'",
        "RESTORE DATABASE FROM '"
            + folder.resolve("backup")
            + "' TO '"
            + folder.resolve("copy")
            + "'");
    try (Client copy = Client.of("jdbc:phenix:" + folder.resolve("copy"))) {
      register(copy);
      assertWorks(copy);
    }
    try (Client restored = Client.inMemory();
        Statement source = db.connection().createStatement();
        ResultSet steps =
            source.executeQuery(
                "SELECT statement FROM sys.dump WHERE rows_query IS NULL AND statement IS NOT NULL ORDER BY step")) {
      register(restored);
      while (steps.next()) {
        restored.run(steps.getString(1));
      }
      restored.run(
          "INSERT INTO page SELECT i, 'Page ' || i, i FROM generate_series(1, 300) AS s (i)");
      assertWorks(restored);
    }
  }

  @Test
  void aReadOnlyDatabaseTakesFunctions() throws SQLException {
    db.close();
    db = Client.of("jdbc:phenix:" + folder.resolve("db") + ";readOnly=true");
    register(db);
    db.expect("page-2", "SELECT slug FROM slugs WHERE id = 2");
  }
}

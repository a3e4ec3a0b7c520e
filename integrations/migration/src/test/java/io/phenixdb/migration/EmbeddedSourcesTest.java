package io.phenixdb.migration;

import static io.phenixdb.migration.Migrator.execute;
import static io.phenixdb.migration.Migrator.query;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class EmbeddedSourcesTest {
  @TempDir Path folder;

  private Migrator migrator(String prefix, String script) throws SQLException {
    String source = prefix + folder.resolve("source");
    execute(source, script);
    return new Migrator(source, "jdbc:phenix:" + folder.resolve("target"));
  }

  @Test
  void sqliteIsCopiedWithItsConstraints() throws Exception {
    Migrator migrator =
        migrator(
            "jdbc:sqlite:",
            """
            CREATE TABLE Users (id INTEGER PRIMARY KEY AUTOINCREMENT, [Full Name] VARCHAR(2) UNIQUE, born DATE, seen DATETIME,
              ok BOOLEAN DEFAULT 1, price DECIMAL(5, 2) CHECK (price > 0), r REAL, photo BLOB, loose);
            CREATE TABLE post (author INT REFERENCES Users ON DELETE CASCADE, body TEXT);
            CREATE INDEX by_author ON post (author) WHERE body IS NOT NULL;
            CREATE VIEW v AS SELECT id FROM Users;
            INSERT INTO Users VALUES (1, 'Ann é', '2020-01-02', '2020-01-02T03:04:05.5+01:00', 0, 1.234, 1e23, x'00', 5), (9, '', NULL, NULL, 1, 2, 1, NULL, 6);
            INSERT INTO post VALUES (1, 'a');
            DELETE FROM Users WHERE id = 9\
            """);
    migrator.succeeds("", "left out: nothing", "no differences");
    String target = migrator.target();
    assertEquals(
        "[Ann é, 1.234, 2020-01-02 02:04:05.5]",
        query(target, "SELECT \"Full Name\", price, seen FROM users"));
    assertEquals("[10, t]", query(target, "INSERT INTO users (price) VALUES (1) RETURNING id, ok"));
    assertEquals(
        "23514",
        assertThrows(SQLException.class, () -> execute(target, "UPDATE users SET price = 0"))
            .getSQLState());
    execute(target, "DELETE FROM users WHERE id = 1");
    migrator.fails(
        "verify",
        "key (id) = (10): only in the target",
        "table post, row (author, body) = (1, a): missing in the target");
    migrator.fails("copy", "already has a table");
  }

  @ParameterizedTest
  @ValueSource(strings = {"STRING", "", "JSON", "REAL", "NUMERIC", "DATETIME"})
  void aNumberAmongStringsGetsSqlitesTextWithAllOfItsDigits(String type) throws Exception {
    Migrator migrator =
        migrator(
            "jdbc:sqlite:",
            """
            CREATE TABLE t (id INTEGER PRIMARY KEY, v %s);
            INSERT INTO t (v) VALUES ('dark'), (1700000000.25), (0.0001), (-1.5e-7), (1e100), (0.1 + 0.2),
              (1700000000.123456), (-9e999)\
            """
                .formatted(type));
    String options = List.of("STRING", "", "JSON").contains(type) ? "" : "--as-text t.v";
    migrator.succeeds(options, "no differences");
    assertEquals(
        "[dark 1700000000.25 0.0001 -1.5e-07 1.0e+100 0.30000000000000004 1700000000.123456 -Inf]",
        query(migrator.target(), "SELECT string_agg(v, ' ' ORDER BY id) FROM t"));
    execute(migrator.target(), "UPDATE t SET v = '1.70000000025E9' WHERE id = 2");
    migrator.fails("verify " + options, "key (id) = (2)");
  }

  private static void assertDuplicate(Migrator migrator, String sql) {
    assertEquals(
        "23505",
        assertThrows(SQLException.class, () -> execute(migrator.target(), sql)).getSQLState(),
        sql);
  }

  @Test
  void sqlitesColumnsAndKeysKeepIgnoringCase() throws Exception {
    Migrator migrator =
        migrator(
            "jdbc:sqlite:",
            """
            CREATE TABLE t (price DECIMAL(5, 2), email TEXT COLLATE NOCASE UNIQUE, a TEXT, b TEXT, c TEXT, d TEXT COLLATE 'nocase',
              UNIQUE (a COLLATE NOCASE), PRIMARY KEY (c COLLATE NOCASE), UNIQUE (d COLLATE BINARY));
            CREATE UNIQUE INDEX by_b ON t (b COLLATE NOCASE);
            INSERT INTO t VALUES (1, 'Ann', 'Ann', 'Ann', 'Ann', 'Ann'), (2, 'x', 'x', 'x', 'x', 'ANN')\
            """);
    migrator.succeeds("", "left out: nothing", "no differences");
    assertEquals(
        "[1, 0, 2]",
        query(
            migrator.target(),
            "SELECT COUNT(*) FILTER (WHERE email = 'ann'), COUNT(*) FILTER (WHERE a = 'ann'), COUNT(*) FILTER (WHERE d = 'ann') FROM t"));
    for (String column : List.of("email", "a", "b", "c")) {
      assertDuplicate(migrator, "UPDATE t SET " + column + " = 'ANN' WHERE price = 2");
    }
    execute(migrator.target(), "UPDATE t SET email = 'ANN' WHERE price = 1");
    migrator.fails("verify", "key (c) = (Ann)");
  }

  @Test
  void h2sColumnsKeepIgnoringCase() throws Exception {
    Migrator migrator =
        migrator(
            "jdbc:h2:",
            "CREATE TABLE t (email VARCHAR_IGNORECASE(9) PRIMARY KEY);\nINSERT INTO t VALUES ('Ann')");
    migrator.succeeds("", "no differences");
    assertDuplicate(migrator, "INSERT INTO t VALUES ('ANN')");
  }

  @Test
  void aKeyCheckOrCollationIsLeftOutOnlyOnRequest() throws Exception {
    Migrator migrator =
        migrator(
            "jdbc:sqlite:",
            """
            CREATE TABLE t (a TEXT COLLATE RTRIM, b TEXT CHECK (b GLOB 'x*'));
            CREATE UNIQUE INDEX by_b ON t (b COLLATE RTRIM)\
            """);
    migrator.fails("copy", "--exclude t.a", "--exclude t.check1", "--exclude t.by_b");
    migrator.succeeds("--exclude t.a --exclude t.check1 --exclude t.by_b", "no differences");
  }

  @Test
  void numbersKeepTheirValuesInAnyColumn() throws Exception {
    Migrator migrator =
        migrator(
            "jdbc:sqlite:",
            """
            CREATE TABLE t (id INTEGER PRIMARY KEY, loose, n NUMERIC, r REAL);
            INSERT INTO t VALUES (1, 9007199254740993, 9007199254740993, 1700000000.25), (2, 'x', 1700000000.25, NULL),
              (3, 2e9, 0.00025, NULL)\
            """);
    migrator.succeeds("", "no differences");
    assertEquals(
        "[9007199254740993, 9007199254740993, t][x, 1700000000.25, null][2000000000.0, 0.00025, null]",
        query(migrator.target(), "SELECT loose, n, r = 1700000000.25 FROM t ORDER BY id"));
  }

  @Test
  void aValueOfAnotherTypeIsNamed() throws Exception {
    Migrator migrator =
        migrator(
            "jdbc:sqlite:",
            "CREATE TABLE t (day DATE, id INT PRIMARY KEY);\nINSERT INTO t VALUES ('today', 4)");
    migrator.fails("", "table t, key (id) = (4), column day");
  }

  @Test
  void h2IsCopiedWithItsSequences() throws Exception {
    Migrator migrator =
        migrator(
            "jdbc:h2:",
            """
            CREATE SCHEMA s;
            CREATE SEQUENCE numbers START WITH 50;
            CREATE TABLE s.item (id BIGINT GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY, n INT DEFAULT NEXT VALUE FOR numbers,
              name VARCHAR(9) UNIQUE, c CHAR(3), price NUMERIC(5, 2) CHECK (price > 0), z TIMESTAMP WITH TIME ZONE, t TIME, b VARBINARY,
              tags VARCHAR ARRAY, u UUID, j JSON, e ENUM('a', 'b'), r REAL, ok BOOLEAN, body CLOB);
            CREATE TABLE part (item BIGINT REFERENCES s.item (id));
            CREATE VIEW v AS SELECT id FROM s.item;
            INSERT INTO s.item VALUES (DEFAULT, DEFAULT, 'é', 'a', 1.5, '2020-01-01 00:00:00+02', '10:00:00', X'00', ARRAY['a b', NULL, 'c'],
              RANDOM_UUID(), JSON '{"a":1}', 'b', 0.1, TRUE, 'x');
            INSERT INTO part VALUES (1)\
            """);
    migrator.succeeds("", "left out: nothing", "no differences");
    assertEquals(
        "[2, 51]",
        query(migrator.target(), "INSERT INTO s.item (name) VALUES ('x') RETURNING id, n"));
  }

  @Test
  void sqlitesLooseFormsKeepTheirMeaning() throws Exception {
    Migrator migrator =
        migrator(
            "jdbc:sqlite:",
            """
            CREATE TABLE note_content (id INTEGER PRIMARY KEY, body TEXT, made DATETIME);
            CREATE VIRTUAL TABLE note USING fts5 (body, content = 'note_content');
            CREATE TABLE link (later INT REFERENCES note_content DEFERRABLE INITIALLY DEFERRED, now INT REFERENCES note_content);
            INSERT INTO note_content VALUES (1, CAST('hi' AS BLOB), '2025-05-06 07:08:09.999900 +02:00')\
            """);
    migrator.succeeds("", "shadow table note_data", "2 tables, 1 rows, no differences");
    assertEquals(
        "[hi, 2025-05-06 05:08:09.9999]",
        query(migrator.target(), "SELECT body, made FROM note_content"));
    String childFirst =
        "BEGIN;\nINSERT INTO link (%s) VALUES (%2$d);\nINSERT INTO note_content (id) VALUES (%2$d);\nCOMMIT";
    execute(migrator.target(), childFirst.formatted("later", 2));
    assertEquals(
        "23503",
        assertThrows(
                SQLException.class,
                () -> execute(migrator.target(), childFirst.formatted("now", 3)))
            .getSQLState());
  }
}

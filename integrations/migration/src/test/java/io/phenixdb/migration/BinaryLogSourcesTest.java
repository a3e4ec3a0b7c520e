package io.phenixdb.migration;

import static io.phenixdb.migration.Migrator.execute;
import static io.phenixdb.migration.Migrator.query;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** What MySQL and MariaDB each need beyond the ordinary changes of rows. */
@Tag("long")
@ParameterizedClass
@EnumSource(names = {"MYSQL", "MARIADB"})
class BinaryLogSourcesTest {
  private static final String CATCH_UP = "follow --until-caught-up";
  private static SourceKind.Server server;
  private final SourceKind kind;
  @TempDir Path folder;

  BinaryLogSourcesTest(SourceKind kind) {
    this.kind = kind;
  }

  @BeforeParameterizedClassInvocation
  static void start(SourceKind kind) throws Exception {
    server = kind.start(Path.of(""), "--lower-case-table-names=1");
  }

  @AfterParameterizedClassInvocation
  static void stop() throws Exception {
    if (server != null) {
      server.close();
      server = null;
    }
  }

  private Migrator migrator(String name, String script) throws SQLException {
    execute(server.url().apply("mysql"), "CREATE DATABASE " + name + " COLLATE utf8mb4_general_ci");
    execute(server.url().apply(name), script);
    return new Migrator(server.url().apply(name), "jdbc:phenix:" + folder.resolve(name));
  }

  @Test
  void valuesDefaultsAndExpressionsAreThoseThatTheServerShows() throws Exception {
    Migrator migrator =
        migrator(
            "Shown",
            """
            CREATE TABLE t (id INT, made DATETIME DEFAULT '2020-01-01', PRIMARY KEY (id, made), d DOUBLE(10, 2) DEFAULT 1.14, j JSON,
              b VARBINARY(9) DEFAULT x'6e00ff', plain VARBINARY(9) DEFAULT 'a\\\\b', kind ENUM('x', 'y') CHARACTER SET binary DEFAULT 'y',
              mark ENUM('👍', '👎') COLLATE utf8mb4_bin DEFAULT '👎', area VARCHAR(9) CHARACTER SET cp866 DEFAULT 'm²',
              s VARCHAR(9) DEFAULT (concat('a', 'é')), CHECK (s <> 'it''s'), half DECIMAL(5, 2) AS (id / 2) STORED,
              shown VARCHAR(30) AS (concat(s, ' it''s\\\\é👍')) STORED);
            INSERT INTO t (id) VALUES (1), (2), (3), (4);
            SET GLOBAL sql_select_limit = 3\
            """);
    migrator.succeeds("copy", "left out: nothing", "generated column t.half");
    execute(
        migrator.source(),
        "SET GLOBAL sql_select_limit = DEFAULT;\nINSERT INTO t (id, s, j) VALUES (5, NULL, JSON_ARRAY(0.0005e0, 100e0, 1.50, TIMESTAMP '2020-01-02 03:04:05.05', TIME '-103:04:05', DATE '2020-01-02', x'41'))");
    migrator.succeeds("cutover");
    execute(
        migrator.target(),
        "INSERT INTO t (id, made) VALUES (6, '2025-01-01 00:00:00.25'), (7, '2025-01-01 00:00:00.75')");
    migrator.succeeds(CATCH_UP);
    execute(migrator.target(), "DELETE FROM t WHERE id = 7");
    migrator.succeeds("rollback");
    assertEquals(6, PlainJdbc.assertEqualRows(migrator.source(), migrator.target()));
    assertEquals(
        "[1]",
        query(migrator.source(), "SELECT COUNT(DISTINCT d, b, plain, kind, mark, area, s) FROM t"));
  }

  @Test
  void keysKeepIgnoringCase() throws Exception {
    Migrator migrator =
        migrator(
            "cased",
            "CREATE TABLE t (email VARCHAR(9) PRIMARY KEY, code VARCHAR(9) COLLATE utf8mb4_bin UNIQUE);\nINSERT INTO t VALUES ('Ann', 'a'), ('Ben', 'A')");
    migrator.succeeds("copy");
    execute(migrator.source(), "UPDATE t SET email = 'ANN' WHERE code = 'a'");
    migrator.succeeds("cutover");
    assertEquals("[ANN]", query(migrator.target(), "SELECT email FROM t WHERE email = 'ann'"));
    assertEquals(
        "23505",
        assertThrows(
                SQLException.class,
                () -> execute(migrator.target(), "INSERT INTO t VALUES ('ben', 'b')"))
            .getSQLState());
  }

  @Test
  void floatingPointTypesWithAScaleIdentifyTheirRows() throws Exception {
    Migrator migrator =
        migrator(
            "scaled",
            """
            CREATE TABLE keyed (d DOUBLE(10, 2) PRIMARY KEY, n INT);
            CREATE TABLE keyless (d DOUBLE(10, 2), f FLOAT(7, 2), n INT);
            INSERT INTO keyed VALUES (1.14, 0), (-0.07, 0);
            INSERT INTO keyless SELECT d, d, n FROM keyed\
            """);
    migrator.succeeds("copy");
    migrator.succeeds("cutover");
    execute(migrator.target(), "UPDATE keyed SET n = 1;\nUPDATE keyless SET n = 1");
    migrator.succeeds("rollback");
    assertEquals(4, PlainJdbc.assertEqualRows(migrator.source(), migrator.target()));
  }

  @Test
  void cascadesAndUnusualTransactionsAreFollowed() throws Exception {
    Migrator migrator =
        migrator(
            "Cascades",
            """
            CREATE TABLE club (id INT PRIMARY KEY);
            CREATE TABLE person (login VARCHAR(9) PRIMARY KEY, club INT, FOREIGN KEY (club) REFERENCES club (id) ON DELETE CASCADE);
            CREATE TABLE post (id INT PRIMARY KEY, login VARCHAR(9), FOREIGN KEY (login) REFERENCES person (login) ON DELETE CASCADE ON UPDATE CASCADE);
            CREATE TABLE vote (login VARCHAR(9), weight DOUBLE, FOREIGN KEY (login) REFERENCES person (login) ON DELETE CASCADE);
            CREATE TABLE basket AS SELECT 1 AS n;
            INSERT INTO club VALUES (1);
            INSERT INTO person VALUES ('kim', 1), ('lee', NULL), ('max', NULL), ('ann', NULL)\
            """);
    try (SqlConnection early = Migrator.connect(migrator.source())) {
      for (String sql :
          List.of(
              "XA START 'a'",
              "INSERT INTO post VALUES (9, NULL)",
              "XA END 'a'",
              "XA PREPARE 'a'")) {
        early.execute(sql);
      }
      migrator.succeeds("copy --exclude club");
      early.execute("XA COMMIT 'a'");
    }
    execute(
        migrator.source(),
        """
        INSERT INTO post VALUES (1, 'Kim'), (2, 'kím '), (3, 'lee');
        DELETE FROM club;
        DELETE person, post FROM person STRAIGHT_JOIN post ON post.login = person.login;
        INSERT INTO post VALUES (4, 'MAX'), (5, 'Max');
        INSERT INTO vote VALUES ('ann', 3), ('ann', 3);
        DELETE person, vote FROM person STRAIGHT_JOIN vote ON vote.login = person.login;
        UPDATE person SET login = 'Max';
        # nightly
        /*!40000 TRUNCATE BASKET */;
        BEGIN;
        INSERT INTO basket VALUES (2);
        SAVEPOINT s;
        INSERT INTO basket VALUES (3);
        CREATE TEMPORARY TABLE x (a INT);
        ROLLBACK TO s;
        COMMIT\
        """);
    migrator.succeeds("verify", "5 rows, no differences");
  }

  @Test
  void statementsThatMayChangeRowsStopTheStepAndSayHowToGoOn() throws Exception {
    Migrator migrator =
        migrator(
            "statements",
            "CREATE TABLE t AS SELECT 1 AS id, 1 AS n;\nCREATE TABLE u AS SELECT 1 AS n;\nCREATE VIEW v AS SELECT n FROM t");
    migrator.succeeds("copy");
    execute(
        migrator.source(),
        "CREATE DATABASE other;\nUSE other;\nCREATE TABLE t (n INT);\nSET binlog_format = STATEMENT;\nINSERT INTO t VALUES (1);\nUSE statements;\nUPDATE v SET n = 2");
    String output = migrator.run(CATCH_UP.split(" ")).output();
    Matcher skip = Pattern.compile("UPDATE v SET.*(--skip \\d+)").matcher(output);
    assertTrue(skip.find(), output);
    migrator.fails("verify " + skip.group(1), "(1, 2): missing in the target");
    execute(migrator.source(), "ALTER TABLE t DROP n, ADD n INT NOT NULL;\nUPDATE u SET n = 5");
    migrator.fails(CATCH_UP, "table t was altered");
    migrator.succeeds("recopy --table t");
    assertEquals(2, PlainJdbc.assertEqualRows(migrator.source(), migrator.target()));
  }

  @Test
  void thePlanNamesWhatAUserLacksForTheCutover() throws Exception {
    Migrator root =
        migrator(
            "the_shop",
            """
            CREATE TABLE t (n INT);
            CREATE USER mover@localhost IDENTIFIED BY 'of-mover';
            GRANT ALL ON the_shop.* TO mover@localhost;
            GRANT REPLICATION SLAVE, REPLICATION CLIENT, RELOAD ON *.* TO mover@localhost\
            """);
    Migrator migrator =
        new Migrator(
            root.source().replace("root", "mover&password=of-mover&sslMode=PREFERRED"),
            root.target());
    migrator.succeeds("copy", "cutover is not: the user lacks the privilege SUPER");
    migrator.fails("cutover", "log_bin_trust_function_creators");
    execute(root.source(), "SET GLOBAL log_bin_trust_function_creators = ON");
    migrator.succeeds("cutover");
    migrator.succeeds("rollback");
  }

  @Test
  void allCharacterSetsAreDecodedAsTheServerDoes() throws Exception {
    List<String> sets;
    try (SqlConnection connection = Migrator.connect(server.url().apply("mysql"))) {
      sets =
          connection.texts(
              "SELECT character_set_name FROM information_schema.character_sets WHERE character_set_name <> 'binary'");
    }
    String text =
        IntStream.concat(
                IntStream.range('a', 0x2700), IntStream.of(0x4E02, 0x8868, 0xAC00, 0xFF5E, 0x1F600))
            .mapToObj(Character::toString)
            .collect(Collectors.joining());
    Migrator migrator =
        migrator(
            "sets",
            "SET sql_mode = '', @t = '"
                + text
                + "';\nCREATE TABLE t AS SELECT "
                + SqlText.join(sets, "CONVERT(@t USING %1$s) AS in_%1$s"::formatted, ", "));
    migrator.succeeds("", "no differences");
    assertEquals(1, PlainJdbc.assertEqualRows(migrator.source(), migrator.target()), kind.name());
  }

  @Test
  void writersOfATableWithoutSnapshotsWaitUntilItIsCopied() throws Exception {
    Migrator migrator = migrator("locked", "CREATE TABLE t ENGINE = MyISAM AS SELECT 1 AS n");
    String write = "SET lock_wait_timeout = 1;\nINSERT INTO t VALUES (2)";
    Migrator.Result copy =
        migrator.runWhen(
            "copying",
            () -> assertThrows(SQLException.class, () -> execute(migrator.source(), write)),
            "copy");
    assertEquals(0, copy.code(), copy.output());
    execute(migrator.source(), write);
    migrator.succeeds("verify", "2 rows, no differences");
  }
}

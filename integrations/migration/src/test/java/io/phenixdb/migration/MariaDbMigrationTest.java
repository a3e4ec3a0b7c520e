package io.phenixdb.migration;

import static io.phenixdb.migration.Migrator.execute;
import static io.phenixdb.migration.Migrator.query;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestMariaDb;
import io.phenixdb.migration.model.SqlConnection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class MariaDbMigrationTest extends LiveSourceSuite {
  private static TestMariaDb server;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(TestMariaDb.isInstalled());
    server = TestMariaDb.start();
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
    CREATE TABLE film (id INT PRIMARY KEY, title TEXT, rented INT DEFAULT 0);
    CREATE TABLE rental (id INT AUTO_INCREMENT PRIMARY KEY, film_id INT,
      FOREIGN KEY (film_id) REFERENCES film (id) ON DELETE CASCADE);
    CREATE TABLE visit (door INT);
    CREATE TABLE audit (film_id INT);
    CREATE TRIGGER note AFTER INSERT ON rental FOR EACH ROW INSERT INTO audit VALUES (NEW.film_id);
    INSERT INTO film SELECT seq, 'film', 0 FROM seq_1_to_2000;
    ANALYZE TABLE film\
    """;
  }

  @Override
  String leftovers() {
    return """
    SELECT (SELECT COUNT(*) FROM information_schema.triggers WHERE trigger_schema = DATABASE() AND trigger_name LIKE 'phenix%')
      + (SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name LIKE 'phenix%')\
    """;
  }

  @Override
  void discardLog(String url) throws SQLException {
    execute(url, "FLUSH LOGS");
    try (SqlConnection connection = Migrator.connect(url)) {
      // A file stays until the engine has flushed its commits and no reader has it open.
      for (List<String> files; (files = connection.texts("SHOW BINARY LOGS")).size() > 1; ) {
        connection.execute("FLUSH ENGINE LOGS");
        connection.execute("PURGE BINARY LOGS TO '" + files.getLast() + "'");
      }
    }
  }

  @Test
  void typesAndUnloggedCascadesMakeTheRoundTrip() throws Exception {
    Migrator migrator =
        migrator(
            "kinds",
            """
            CREATE TABLE kinds (t TINYINT UNSIGNED, m MEDIUMINT, z INT(5) ZEROFILL, b BIGINT UNSIGNED, f FLOAT, d DOUBLE,
              n DECIMAL(30, 5), one BIT(1) DEFAULT b'1', bits BIT(64), y YEAR, day DATE, tm TIME(3), dt DATETIME(6), ts TIMESTAMP(2) NULL,
              l VARCHAR(9) CHARACTER SET latin1, w VARCHAR(300) CHARACTER SET utf16, c CHAR(99), e ENUM('a', 'it''s'), s SET('x', 'y'),
              bin BINARY(4), bl BLOB, j JSON, u UUID, ip INET6, span TIME(2), zero DATETIME, twice INT AS (t * 2) STORED);
            INSERT INTO kinds VALUES (255, -8388608, 42, 18446744073709551615, 1.2345678, 1e23, -1234567890123456789012345.6789,
              0, 18446744073709551615, 2155, '1000-01-01', '23:59:59.12', '9999-12-31 23:59:59.999999', '2038-01-01 00:00:00.5',
              'é€', '😀', 'a\\0\\t\\\\', 'it''s', 'x,y', x'0100', x'00ff', '{"a":  1}', '123e4567-e89b-12d3-a456-426614174000',
              '2001:db8::1', '-838:59:58.25', '0000-00-00', DEFAULT);
            INSERT INTO kinds (t) VALUES (1), (1);
            CREATE TABLE `Odd ``T` (`a b` INT PRIMARY KEY, Note TEXT,
              at TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP);
            CREATE TABLE a (id INT PRIMARY KEY);
            CREATE TABLE b (id INT PRIMARY KEY, FOREIGN KEY (id) REFERENCES a (id) ON DELETE CASCADE ON UPDATE CASCADE);
            CREATE TABLE c (id INT, FOREIGN KEY (id) REFERENCES b (id) ON DELETE SET NULL ON UPDATE CASCADE);
            INSERT INTO a VALUES (1), (2), (3);
            INSERT INTO b SELECT * FROM a;
            INSERT INTO c VALUES (1), (2), (2), (3);
            INSERT INTO `Odd ``T` VALUES (1, 'x', '2001-01-01');
            CREATE VIEW v AS SELECT id FROM a\
            """);
    migrator.succeeds(
        "plan", "bigint(20) unsigned becomes numeric(20)", "view (1): v", "left out: nothing");
    roundTrip(
        migrator,
        "copy --as-text kinds.span --as-text kinds.zero",
        """
        UPDATE kinds SET t = t - 1;
        FLUSH LOGS;
        DELETE FROM a WHERE id = 1;
        UPDATE a SET id = 7 WHERE id = 2;
        SET foreign_key_checks = 0;
        DELETE FROM a WHERE id = 3;
        INSERT INTO a VALUES (3);
        TRUNCATE `Odd ``T`;
        INSERT INTO `Odd ``T` VALUES (2, 'y', '2001-01-01')\
        """,
        """
        UPDATE kinds SET t = t + 1;
        DELETE FROM a WHERE id = 7;
        UPDATE "Odd `T" SET note = 'z'\
        """);
    assertEquals(
        "[18446744073709551615, é€, -838:59:58.25]",
        query(migrator.target(), "SELECT b, l, span FROM kinds WHERE t = 255"));
    assertEquals("[1]", query(migrator.source(), "SELECT at > '2002-01-01' FROM `Odd ``T`"));
  }

  @Test
  void zeroDatesAreNamedInTheCopyAndInTheLog() throws Exception {
    Migrator migrator =
        migrator(
            "zero",
            "CREATE TABLE t (id INT PRIMARY KEY, day DATE);\nINSERT INTO t VALUES (7, '0000-00-00')");
    migrator.fails("copy", "table t, key (id) = (7), column day");
    execute(migrator.source(), "UPDATE t SET day = NULL");
    migrator.succeeds("copy");
    execute(migrator.source(), "INSERT INTO t VALUES (8, '2020-01-01'), (9, '2020-00-00')");
    migrator.fails("cutover", "table t, key (id) = (9), column day");
    execute(migrator.source(), "DELETE FROM t");
  }
}

package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.time.InsertHistory;
import io.phenixdb.parser.tree.Statement;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which statements of the grammar a connection with encrypted columns sends. */
@Tag("long")
@Tag("required")
class EncryptedStatementKindsTest {
  private static final String URL = "jdbc:phenix:mem:encrypted-statement-kinds";

  private static final String SENT =
      """
      SELECT id FROM payee WHERE iban = ?
      (VALUES (1))
      TABLE payee
      WITH gone AS (DELETE FROM note RETURNING id) SELECT id FROM gone
      INSERT INTO payee (id, iban) VALUES (?, ?)
      UPDATE payee SET iban = ?
      DELETE FROM payee
      MERGE INTO payee p USING note n ON p.id = n.id WHEN MATCHED THEN DELETE
      INSERT HISTORY INTO note VALUES (1, '2020-01-01', '2021-01-01')
      INSERT HISTORY INTO payee SELECT * FROM earlier WHERE id > 1
      INSERT HISTORY INTO payee TABLE earlier
      DELETE HISTORY FROM payee
      OBSERVE payee KEY 1
      CALL tidy()
      PREPARE p AS SELECT id FROM payee WHERE id = $1
      EXECUTE p(1)
      DEALLOCATE p
      EXPLAIN ANALYZE (FORMAT JSON) SELECT 1
      EXPLAIN PLAN WITH TYPE FOR SELECT 1
      EXPLAIN (SELECT 1)
      EXPLAIN TIER POLICY
      DESCRIBE payee
      DESC SELECT 1
      CREATE TABLE t (iban BYTEA)
      CREATE GLOBAL TEMPORARY TABLE t (n INT)
      CREATE UNLOGGED TABLE t (n INT)
      CREATE TABLE t PARTITION OF by_id FOR VALUES IN (1)
      ALTER TABLE by_id DETACH PARTITION t
      ALTER TABLE payee ADD COLUMN n INT
      ALTER TABLE payee OWNER TO ann
      CREATE OR REPLACE TEMP VIEW v AS SELECT 1
      CREATE RECURSIVE VIEW v (n) AS SELECT 1
      CREATE MATERIALIZED VIEW v AS SELECT 1
      REFRESH MATERIALIZED VIEW v
      CREATE UNIQUE INDEX ON payee (iban)
      CREATE VECTOR INDEX i ON t (v)
      CREATE FULLTEXT INDEX ON t (body)
      REINDEX TABLE payee
      CREATE SCHEMA s
      ALTER SCHEMA s RENAME TO t
      CREATE SEQUENCE s
      ALTER SEQUENCE s RESTART
      CREATE TYPE t AS ENUM ('a')
      CREATE TYPE t AS (n INT)
      ALTER TYPE t ADD VALUE 'b'
      ALTER TYPE t ADD ATTRIBUTE m INT
      CREATE DOMAIN d AS INT
      ALTER DOMAIN d SET NOT NULL
      CREATE COLLATION c (provider = icu, locale = 'de')
      CREATE TIER t WITH (location = 'folder')
      ALTER TIER t RESET (mirror)
      CREATE PROPERTY GRAPH g VERTEX TABLES (payee)
      ALTER PROPERTY GRAPH g RENAME TO h
      ALTER PROPERTY GRAPH g ALTER VERTEX TABLE payee DROP LABEL old
      CREATE FUNCTION f() RETURNS INT RETURN 1
      ALTER ROUTINE f RENAME TO g
      CREATE AGGREGATE a (INT) (SFUNC = f, STYPE = INT)
      CREATE CONSTRAINT TRIGGER t AFTER INSERT ON note FOR EACH ROW EXECUTE FUNCTION f()
      CREATE EXTENSION vector
      CREATE EXTENSION plpgsql
      CREATE SERVER s FOREIGN DATA WRAPPER jdbc OPTIONS (url 'none')
      ALTER SERVER s RENAME TO t
      CREATE USER MAPPING FOR PUBLIC SERVER s
      CREATE FOREIGN TABLE t (n INT) SERVER s
      IMPORT FOREIGN SCHEMA r FROM SERVER s INTO main
      DROP TABLE t
      TRUNCATE payee
      COMMENT ON TABLE payee IS 'text'
      CREATE ROLE ann
      DROP ROLE ann
      ALTER SCHEMA s OWNER TO ann
      GRANT SELECT ON payee TO ann
      ALTER ROLE ann SET work_mem = 1024
      ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO ann
      REASSIGN OWNED BY ann TO ben
      CREATE POLICY p ON payee USING (id > 0)
      DROP POLICY p ON payee
      CREATE TOKEN t
      REVOKE TOKEN t
      START TRANSACTION
      SET TRANSACTION READ ONLY
      SET TRANSACTION SNAPSHOT 's'
      SET CONSTRAINTS ALL DEFERRED
      SAVEPOINT s
      RELEASE s
      LOCK payee
      COMMIT
      ABORT
      SET statement_timeout = 0
      RESET ALL
      USE main
      DISCARD ALL
      SHOW statement_timeout
      SHOW TABLES
      SHOW CREATE TABLE payee
      NOTIFY c, 'text'
      ALTER SYSTEM RESET ALL
      CHECKPOINT
      CHECK DATABASE
      ANALYZE payee
      ANALYZE COMPRESSION payee
      CLUSTER payee BY (id)
      CREATE DATABASE d
      BACKUP DATABASE TO 'folder'
      BACKUP VERIFY 'folder'
      RESTORE DATABASE FROM 'folder' TO 'other'
      ALTER DATABASE ROTATE ENCRYPTION KEY
      ALTER DATABASE DESTROY ENCRYPTION KEY FOR SCHEMA s
      ALTER DATABASE ADD SHARDS 2
      ALTER DATABASE MOVE SHARD 1 LEADER TO 'a'
      ALTER DATABASE DROP NODE 'a'
      ALTER DATABASE SET audit = on
      ADVANCE CONSUMER 'c' ON payee TO 1
      CREATE PUBLICATION p FOR TABLE payee
      ALTER PUBLICATION p ADD TABLE note
      COMMIT PREPARED 'id'
      """;

  private static final String REFUSED =
      """
      INSERT HISTORY INTO payee VALUES (1, 'secret', '2020-01-01', '2021-01-01')
      INSERT HISTORY INTO main."payee" VALUES (?, ?, ?, ?)
      INSERT HISTORY INTO payee SELECT 1, 'secret', now(), now()
      INSERT HISTORY INTO payee SELECT * FROM (VALUES (1, 'secret', now(), now())) v
      INSERT HISTORY INTO payee TABLE earlier UNION VALUES (1, 'secret', now(), now())
      COPY payee FROM 'file'
      PREPARE TRANSACTION 'id'
      CALL pay('secret')
      DO $$ BEGIN PERFORM 1; END $$
      TRAVERSE g FROM 'secret' DEPTH 1
      PREPARE p AS INSERT INTO payee (id, iban) VALUES ($1, $2)
      CREATE TABLE t PARTITION OF by_iban FOR VALUES IN ('secret')
      ALTER TABLE by_iban ATTACH PARTITION t FOR VALUES IN ('secret')
      """;

  /** Texts that are refused whether or not the grammar has them. */
  private static final String UNKNOWN =
      """
      INSERT OVERWRITE payee VALUES (1, 'secret')
      INSERT IGNORE INTO payee VALUES (1, 'secret')
      WITH n AS (SELECT 1) INSERT HISTORY INTO payee VALUES (1, 'secret', now(), now())
      WITH n AS (INSERT HISTORY INTO payee VALUES (1, 'secret', now(), now())) SELECT 1
      PREPARE p AS INSERT HISTORY INTO payee VALUES ($1, $2, $3, $4)
      PREPARE p AS INSERT INTO payee (id, iban) VALUES (?, ?)
      EXPLAIN INSERT HISTORY INTO payee VALUES (1, 'secret', now(), now())
      SELECT 1; INSERT HISTORY INTO payee VALUES (1, 'secret', now(), now())
      EXPLAIN PLAN WITH TYPE FOR TRAVERSE g FROM 'secret' DEPTH 1
      EXPLAIN ANALYZE (FORMAT JSON) OBSERVE account KEY 'secret'
      CREATE PIPE p INTO payee AS 'secret'
      IMPORT INTO payee DATA ('secret')
      """;

  @TempDir private Path folder;

  @Test
  void everyStatementOfTheGrammarIsClassified() throws Exception {
    Set<String> unclassified = statementClasses();
    assertTrue(unclassified.contains(InsertHistory.class.getName()));
    Stream.concat(SENT.lines(), REFUSED.lines())
        .forEach(sql -> unclassified.remove(PhenixParser.parseStatement(sql).getClass().getName()));
    assertEquals(
        Set.of(),
        unclassified,
        "decide in StatementKind whether these can send plaintext, and add an example of each");
  }

  @Test
  void onlyStatementsThatCannotSendPlaintextAreSent() throws Exception {
    try (Connection plain = withTables();
        Connection encrypting = encrypting()) {
      assertTrue(plain.isValid(0));
      assertEquals(List.of(), filter(encrypting, SENT, true));
      assertEquals(List.of(), filter(encrypting, REFUSED + UNKNOWN, false));
    }
  }

  @Test
  void historyIsImportedThroughAnotherTable() throws Exception {
    try (Connection plain = withTables();
        Connection encrypting = encrypting()) {
      run(
          encrypting,
          "INSERT INTO earlier (id, iban, since, till) VALUES (1, ?, '2020-01-01', '2021-01-01')",
          "secret");
      run(encrypting, "INSERT HISTORY INTO payee SELECT * FROM earlier");
      String query = "SELECT iban FROM payee FOR SYSTEM_TIME ALL";
      assertEquals("secret", first(encrypting, query));
      assertEquals(
          "0",
          first(
              plain,
              "SELECT position('secret' IN encode(iban, 'escape')) FROM ("
                  + query
                  + ") AS stored"));
    }
  }

  /** The names of the parser's subclasses of {@link Statement}, from its folder or its jar. */
  private static Set<String> statementClasses() throws Exception {
    Path source =
        Path.of(Statement.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (FileSystem jar = Files.isDirectory(source) ? null : FileSystems.newFileSystem(source)) {
      Path root = jar == null ? source : jar.getPath("/");
      Set<String> names = new TreeSet<>();
      try (Stream<Path> files = Files.walk(root.resolve("io/phenixdb/parser"))) {
        for (Path file :
            files.filter(each -> each.toString().matches(".*/\\w+\\.class")).toList()) {
          String name = root.relativize(file).toString().replace(".class", "").replace('/', '.');
          Class<?> type = Class.forName(name, false, Statement.class.getClassLoader());
          if (!Modifier.isAbstract(type.getModifiers()) && Statement.class.isAssignableFrom(type)) {
            names.add(name);
          }
        }
      }
      return names;
    }
  }

  private static Connection withTables() throws SQLException {
    Connection plain = DriverManager.getConnection(URL);
    run(plain, "CREATE TABLE payee (id INT PRIMARY KEY, iban BYTEA) WITH SYSTEM VERSIONING");
    run(plain, "CREATE TABLE earlier (id INT, iban BYTEA, since TIMESTAMPTZ, till TIMESTAMPTZ)");
    run(plain, "CREATE TABLE note (id INT PRIMARY KEY) WITH SYSTEM VERSIONING");
    run(plain, "CREATE TABLE account (iban BYTEA PRIMARY KEY)");
    run(plain, "CREATE TABLE by_id (id INT, iban BYTEA) PARTITION BY LIST (id)");
    run(plain, "CREATE TABLE by_iban (id INT, iban BYTEA) PARTITION BY LIST (iban)");
    return plain;
  }

  private Connection encrypting() throws IOException, SQLException {
    Path key =
        Files.writeString(folder.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
    Properties properties = new Properties();
    properties.setProperty("columnKeyFile", key.toString());
    properties.setProperty("encryptedColumns", "iban:deterministic");
    return DriverManager.getConnection(URL, properties);
  }

  /** The statements that the driver refuses, or the others. None is executed. */
  private static List<String> filter(Connection connection, String statements, boolean refused) {
    List<String> found = new ArrayList<>();
    for (String sql : statements.lines().toList()) {
      if (isRefused(connection, sql) == refused) {
        found.add(sql);
      }
    }
    return found;
  }

  private static boolean isRefused(Connection connection, String sql) {
    try {
      connection.prepareStatement(sql).close();
      return false;
    } catch (SQLException e) {
      return "0A000".equals(e.getSQLState())
          && String.valueOf(e.getMessage()).matches("(?s).*(encryptedColumns|encrypted column).*");
    }
  }

  private static void run(Connection connection, String sql, String... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setString(i + 1, values[i]);
      }
      statement.execute();
    }
  }

  private static String first(Connection connection, String query) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query);
        ResultSet rows = statement.executeQuery()) {
      assertTrue(rows.next(), query);
      return rows.getString(1);
    }
  }
}

package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A name that begins with another database never means an object of the session's database. */
class OtherDatabaseNamesTest {
  private static final String STATEMENTS =
      """
      SELECT * FROM other.public.t
      SELECT other.public.t.id FROM t
      SELECT other.public.t.* FROM t
      SELECT * FROM other.pg_catalog.pg_class
      INSERT INTO other.public.t VALUES (3)
      UPDATE other.public.t SET id = id + 10
      DELETE FROM other.public.t
      MERGE INTO other.public.t USING (VALUES (1)) AS s (k) ON id = k WHEN MATCHED THEN DELETE
      TRUNCATE other.public.t
      SELECT setval('other.public.s', 5)
      SELECT nextval('other.public.' || name) FROM (VALUES ('s')) AS v (name)
      SELECT 'other.public.t'::regclass
      SELECT other.public.clear()
      SELECT * FROM clearing
      DO $$ BEGIN DELETE FROM other.public.t; END $$
      CREATE TABLE other.public.u (a INT)
      CREATE TABLE u (a INT REFERENCES other.public.t)
      CREATE VIEW v AS SELECT * FROM other.public.t
      ALTER TABLE IF EXISTS other.public.t RENAME TO u
      COMMENT ON COLUMN other.public.t.id IS 'a comment'
      GRANT SELECT ON other.public.t TO PUBLIC
      GRANT USAGE ON SCHEMA other.extra TO PUBLIC
      DROP SEQUENCE other.public.s
      DROP FUNCTION other.public.clear() CASCADE
      DROP TABLE IF EXISTS other.public.t CASCADE
      DROP SCHEMA other.extra CASCADE
      """;

  private final String place = "jdbc:phenix:mem:" + UUID.randomUUID();
  private final List<Connection> connections = new ArrayList<>();
  private Connection main;
  private Connection shop;

  @BeforeEach
  void fill() throws SQLException {
    main = open("postgres");
    Answers.run(main, "CREATE DATABASE shop", "CREATE DATABASE other");
    shop = open("shop");
    Answers.run(
        shop,
        "CREATE TABLE t (id INT PRIMARY KEY)",
        "INSERT INTO shop.public.t VALUES (1), (2)",
        "CREATE SEQUENCE s",
        "CREATE SCHEMA extra",
        "CREATE FUNCTION clear() RETURNS INT LANGUAGE plpgsql AS 'BEGIN DELETE FROM other.public.t; RETURN 0; END'",
        "CREATE VIEW clearing AS SELECT clear()",
        "CREATE VIEW counted AS SELECT count(shop.public.t.id) AS n FROM shop.public.t");
  }

  @AfterEach
  void close() throws SQLException {
    for (Connection connection : connections) {
      connection.close();
    }
  }

  private Connection open(String database) throws SQLException {
    connections.add(DriverManager.getConnection(place + ";database=" + database));
    return connections.getLast();
  }

  private static String answer(Connection connection, String sql) throws SQLException {
    return String.join("", Answers.rows(connection, sql)).replace("| ", "").strip();
  }

  private static void assertRefused(Connection connection, String sql) {
    SQLException refusal =
        assertThrows(SQLException.class, () -> Answers.run(connection, sql), sql);
    assertEquals("0A000", refusal.getSQLState(), sql);
  }

  @Test
  void everyKindOfStatementRefusesIt() throws SQLException {
    STATEMENTS.lines().forEach(sql -> assertRefused(shop, sql));
    assertEquals("2", answer(shop, "SELECT count(*) FROM shop.public.t"));
  }

  @Test
  void branchesShareNoPlanThatNamesOneOfThem() throws SQLException {
    Answers.run(main, "CREATE DATABASE one TEMPLATE shop", "CREATE DATABASE two TEMPLATE shop");
    Connection one = open("one");
    Connection two = open("two");
    for (String sql :
        List.of("DELETE FROM one.public.t WHERE id = 1", "DELETE FROM one.public.t")) {
      Answers.run(one, sql, sql, sql);
      assertRefused(two, sql);
    }
    assertEquals("2", answer(two, "SELECT count(*) FROM two.public.t"));
  }

  @Test
  void aViewThatNamesItsDatabaseReadsTheTablesOfABranch() throws SQLException {
    Answers.run(main, "CREATE DATABASE trial TEMPLATE shop");
    Connection trial = open("trial");
    Answers.run(trial, "DELETE FROM t WHERE id = 1");
    assertEquals("1", answer(trial, "SELECT n FROM counted"));
  }
}

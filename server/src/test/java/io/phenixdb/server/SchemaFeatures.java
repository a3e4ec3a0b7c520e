package io.phenixdb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** A schema with the features that a copy of a database must keep, and the checks that it has. */
public final class SchemaFeatures {
  private static final String DEFINITION =
      """
      CREATE TABLE city (name TEXT NOT NULL, people INT CHECK (people >= 0));
      CREATE TABLE capital (state TEXT) INHERITS (city);
      INSERT INTO city VALUES ('Lyon', 5);
      INSERT INTO capital VALUES ('Paris', 20, 'FR');
      CREATE TABLE sale (day INT, region TEXT, n INT) PARTITION BY RANGE (day);
      CREATE TABLE early PARTITION OF sale FOR VALUES FROM (0) TO (10) PARTITION BY LIST (region);
      CREATE TABLE early_north PARTITION OF early FOR VALUES IN ('north');
      CREATE TABLE late PARTITION OF sale FOR VALUES FROM (10) TO (20) PARTITION BY HASH (n);
      CREATE TABLE late_all PARTITION OF late FOR VALUES WITH (MODULUS 1, REMAINDER 0);
      INSERT INTO sale VALUES (1, 'north', 1), (11, 'south', 2);
      CREATE TABLE booking (room INT, during INT4RANGE,
        EXCLUDE USING gist (room WITH =, during WITH &&));
      INSERT INTO booking VALUES (1, '[1,5)');
      CREATE TABLE seat (id INT PRIMARY KEY, place INT UNIQUE DEFERRABLE INITIALLY DEFERRED,
        beside INT REFERENCES seat DEFERRABLE INITIALLY DEFERRED);
      INSERT INTO seat VALUES (1, 1, 2), (2, 2, 1);
      CREATE SCHEMA draft;
      CREATE TYPE draft.spot AS (x INT);
      CREATE TABLE draft.trip (id SERIAL PRIMARY KEY, home draft.spot);
      CREATE INDEX trip_home ON draft.trip (home);
      INSERT INTO draft.trip (home) VALUES ('(7)');
      ALTER TYPE draft.spot ADD ATTRIBUTE y INT;
      CREATE VIEW draft.crowd AS SELECT COUNT(*) AS cities FROM city;
      CREATE FUNCTION draft.found() RETURNS trigger LANGUAGE plpgsql
        AS 'BEGIN INSERT INTO city VALUES (''new'', NEW.cities); RETURN NEW; END';
      CREATE TRIGGER found INSTEAD OF INSERT ON draft.crowd FOR EACH ROW
        EXECUTE FUNCTION draft.found();
      ALTER SCHEMA draft RENAME TO kept\
      """;

  private SchemaFeatures() {}

  /** Creates the objects in the current schema and in a new one, {@code kept}. */
  public static void create(Connection connection) throws SQLException {
    run(connection, DEFINITION.split(";\n", -1));
  }

  /** Checks the rows, without writing. */
  public static void assertRows(Connection connection) throws SQLException {
    assertEquals("25", value(connection, "SELECT SUM(people) FROM city"));
    assertEquals("5", value(connection, "SELECT SUM(people) FROM ONLY city"));
    assertEquals("1", value(connection, "SELECT SUM(n) FROM early_north"));
    assertEquals("2", value(connection, "SELECT SUM(n) FROM late_all"));
    assertEquals(
        "1", value(connection, "SELECT id FROM kept.trip WHERE home = CAST('(7,)' AS kept.spot)"));
  }

  /** Checks that the constraints and triggers are in force. Leaves the rows as they are. */
  public static void assertRules(Connection connection) throws SQLException {
    assertEquals("23514", state(connection, "INSERT INTO capital VALUES ('x', -1, 'y')"));
    assertEquals("23514", state(connection, "INSERT INTO sale VALUES (2, 'south', 1)"));
    assertEquals("23P01", state(connection, "INSERT INTO booking VALUES (1, '[4,6)')"));
    run(connection, "BEGIN", "UPDATE seat SET place = 2 WHERE id = 1");
    assertEquals("23505", state(connection, "COMMIT"));
    run(connection, "BEGIN", "INSERT INTO seat VALUES (3, 3, 9)");
    assertEquals("23503", state(connection, "COMMIT"));
    run(
        connection,
        "BEGIN",
        "UPDATE seat SET place = 2 WHERE id = 1",
        "UPDATE seat SET place = 1 WHERE id = 2",
        "SET CONSTRAINTS ALL IMMEDIATE",
        "INSERT INTO kept.crowd VALUES (100)",
        "ALTER TABLE city ADD COLUMN founded INT DEFAULT 3");
    assertEquals("125", value(connection, "SELECT SUM(people) FROM city"));
    assertEquals("3", value(connection, "SELECT founded FROM capital"));
    run(connection, "ROLLBACK");
  }

  private static void run(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static String value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertTrue(rows.next(), sql);
      return rows.getString(1);
    }
  }

  private static String state(Connection connection, String sql) {
    return assertThrows(SQLException.class, () -> run(connection, sql), sql).getSQLState();
  }
}

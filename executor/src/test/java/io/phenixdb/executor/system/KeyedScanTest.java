package io.phenixdb.executor.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A scan that is given a key returns the rows with that key of a scan that is given none. */
@Tag("long")
class KeyedScanTest {
  private static final String OBJECTS =
      """
      SET catalog_names = 'postgresql'
      CREATE SCHEMA shop
      CREATE TYPE mood AS ENUM ('ok')
      CREATE TYPE shop.pair AS (a INT, m mood)
      CREATE DOMAIN positive AS INT CHECK (VALUE > 0)
      CREATE SEQUENCE counter
      CREATE TABLE item (id SERIAL PRIMARY KEY, n INT DEFAULT nextval('counter') CHECK (n > 0), m mood, t TEXT)
      CREATE TABLE shop.item (id INT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, item INT REFERENCES main.item, v VECTOR(2), u INT UNIQUE DEFERRABLE)
      CREATE INDEX lowered ON item (lower(t))
      CREATE INDEX nearest ON shop.item USING hnsw (v vector_l2_ops)
      CREATE TABLE vehicle (n positive)
      CREATE TABLE bus () INHERITS (vehicle)
      CREATE TABLE event (n INT PRIMARY KEY REFERENCES item, k INT CHECK (k > 0)) PARTITION BY RANGE (n)
      CREATE TABLE early PARTITION OF event FOR VALUES FROM (0) TO (9)
      CREATE TABLE shop.late PARTITION OF event (CHECK (k < 5)) FOR VALUES FROM (9) TO (99) PARTITION BY HASH (n)
      CREATE TABLE late_0 PARTITION OF shop.late FOR VALUES WITH (MODULUS 1, REMAINDER 0)
      CREATE INDEX of_late ON shop.late (k)
      CREATE TABLE audited (n INT PRIMARY KEY) WITH SYSTEM VERSIONING
      CREATE VIEW items AS SELECT id FROM item
      CREATE MATERIALIZED VIEW shop.kept AS SELECT id FROM items
      CREATE FUNCTION pass() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END'
      CREATE TRIGGER passing BEFORE INSERT ON early FOR EACH ROW EXECUTE FUNCTION pass()
      CREATE POLICY own ON item USING (n > 1)
      CREATE TEMPORARY TABLE scratch (n INT PRIMARY KEY)
      GRANT SELECT ON item TO PUBLIC
      COMMENT ON SCHEMA shop IS 'a'
      COMMENT ON POLICY own ON item IS 'b'
      COMMENT ON CONSTRAINT item_pkey ON item IS 'c'
      COMMENT ON INDEX lowered IS 'd'
      COMMENT ON COLUMN items.id IS 'e'
      COMMENT ON TYPE mood IS 'f'
      """;

  private static final String CHANGES =
      """
      ALTER TABLE item RENAME TO article
      ALTER TABLE vehicle SET SCHEMA shop
      ALTER TYPE mood RENAME TO state
      DROP INDEX lowered
      DROP TABLE bus
      ALTER TABLE early RENAME TO first
      CREATE TABLE item (k INT UNIQUE)
      """;

  private static final Pattern KEY =
      Pattern.compile(
          "oid|.*(relid|objid|objoid|indid|contypid|inhparent|namespace|ev_class|reltype|typelem|typarray|typtype|(rel|typ|con|pro|nsp|table|view|index|schema|sequence)name|(table|constraint|sequence|object)_(name|schema|table))");

  private static final String TABLES =
      """
      pg_class pg_attribute pg_attrdef pg_index pg_constraint pg_policy pg_trigger pg_rewrite pg_sequence
      pg_inherits pg_description pg_type pg_proc pg_namespace pg_depend pg_tables pg_views pg_matviews
      pg_indexes pg_sequences pg_policies pg_stat_user_tables pg_stat_user_indexes
      information_schema.tables information_schema.table_constraints information_schema.key_column_usage
      information_schema.referential_constraints information_schema.check_constraints
      information_schema.constraint_column_usage information_schema.constraint_table_usage
      information_schema.triggers information_schema.table_privileges information_schema.sequences
      """;

  @Test
  void keysLoseNoRowsAfterChangesAndRollbacks() throws SQLException {
    try (Connection connection =
            DriverManager.getConnection("jdbc:phenix:mem:" + UUID.randomUUID());
        Statement statement = connection.createStatement()) {
      run(statement, OBJECTS);
      for (int i = 0; i < 4; i++) {
        run(
            statement,
            "CREATE SCHEMA s#\nCREATE TABLE s#.item (id INT PRIMARY KEY)".replace("#", "" + i));
      }
      connection.setAutoCommit(false);
      run(statement, CHANGES);
      compareAll(connection);
      connection.rollback();
      compareAll(connection);
    }
  }

  /** Each version gets a directory, which is derived from the previous one. */
  private static void run(Statement statement, String script) throws SQLException {
    for (String sql : script.lines().toList()) {
      statement.execute(sql);
      rows(statement.executeQuery("SELECT oid FROM pg_class WHERE relname = 'item'"));
    }
  }

  private static void compareAll(Connection connection) throws SQLException {
    for (String table : TABLES.split("\\s+")) {
      try (Statement statement = connection.createStatement()) {
        List<Map<String, String>> all = rows(statement.executeQuery("SELECT * FROM " + table));
        for (String column : all.isEmpty() ? Set.<String>of() : all.getFirst().keySet()) {
          if (KEY.matcher(column).matches()) {
            compare(connection, table, column, all);
          }
        }
      }
    }
  }

  private static void compare(
      Connection connection, String table, String column, List<Map<String, String>> all)
      throws SQLException {
    var groups =
        all.stream()
            .filter(row -> row.get(column) != null)
            .collect(Collectors.groupingBy(row -> row.get(column)));
    try (PreparedStatement lookup =
        connection.prepareStatement("SELECT * FROM " + table + " WHERE " + column + " = ?")) {
      for (var group : groups.entrySet()) {
        lookup.setString(1, group.getKey());
        assertEquals(
            sorted(group.getValue()),
            sorted(rows(lookup.executeQuery())),
            table + "." + column + " = " + group.getKey());
      }
    }
  }

  private static List<String> sorted(List<Map<String, String>> rows) {
    return rows.stream().map(Object::toString).sorted().toList();
  }

  private static List<Map<String, String>> rows(ResultSet result) throws SQLException {
    try (result) {
      List<Map<String, String>> rows = new ArrayList<>();
      ResultSetMetaData columns = result.getMetaData();
      while (result.next()) {
        Map<String, String> row = new TreeMap<>();
        for (int i = 1; i <= columns.getColumnCount(); i++) {
          row.put(columns.getColumnLabel(i), result.getString(i));
        }
        rows.add(row);
      }
      return rows;
    }
  }
}

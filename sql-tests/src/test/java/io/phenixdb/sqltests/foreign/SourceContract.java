package io.phenixdb.sqltests.foreign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What foreign tables do over any source. Each test has an empty source, which is the server {@code
 * s}.
 */
@SuppressWarnings("NullAway.Init")
abstract class SourceContract {
  private static final AtomicInteger DATABASES = new AtomicInteger();

  /** The database that has the foreign tables. */
  Client local;

  /** The source, without PhenixDB. */
  Client source;

  String name;
  String url;

  /** Creates an empty source and returns its URL. */
  abstract String createSource() throws SQLException;

  /** The schema of the source's tables. */
  abstract String schema();

  /** What follows CREATE TABLE in the source. */
  String tableOptions() {
    return "";
  }

  @BeforeEach
  void connect() throws SQLException {
    name = "source_" + DATABASES.incrementAndGet();
    url = createSource();
    source = Client.of(url);
    local = Client.of("jdbc:phenix:mem:foreign-" + name);
    local.run(
        "CREATE SERVER s FOREIGN DATA WRAPPER jdbc OPTIONS (url '" + url + "', fetch_size '100')");
  }

  @AfterEach
  void disconnect() throws SQLException {
    local.close();
    source.close();
  }

  void importAll() throws SQLException {
    local.run("IMPORT FOREIGN SCHEMA " + schema() + " FROM SERVER s INTO main");
  }

  String textType() {
    return "VARCHAR(20)";
  }

  void items() throws SQLException {
    source.run(
        "CREATE TABLE item (id INTEGER PRIMARY KEY, name "
            + textType()
            + ", amount INTEGER)"
            + tableOptions(),
        "INSERT INTO item VALUES (1, 'a', 10), (2, 'A', 20), (3, 'a ', NULL), (4, NULL, 40), (5, 'B', 50)");
    importAll();
  }

  void manyItems(int count) throws SQLException {
    items();
    assertEquals(
        count,
        local.run(
            "INSERT INTO item SELECT g, 'n' || g, g FROM generate_series(6, %d) AS g"
                .formatted(count + 5)));
  }

  @Test
  void filtersJoinsAggregatesAndLimitsRunInTheSource() throws SQLException {
    items();
    String grouped =
        "SELECT a.amount, COUNT(*), MAX(b.id) FROM item a JOIN item b ON a.id = b.id WHERE b.amount > 10 GROUP BY a.amount ORDER BY a.amount DESC LIMIT 2";
    local.plans(grouped, "ForeignScan", " JOIN ", " > 10", "GROUP BY", "ORDER BY", "COUNT(*)");
    assertEquals("50, 1, 5 | 40, 1, 4", local.rows(grouped));
    assertFalse(local.rows("EXPLAIN " + grouped).contains("Aggregate"));
    assertEquals("3 | 5", local.rows("SELECT id FROM item ORDER BY amount DESC LIMIT 2"));
    local.run("ALTER FOREIGN TABLE item ALTER amount TYPE INT");
    local.plans("SELECT SUM(amount) FROM item", "SELECT SUM(");
    assertEquals("5 | 3", local.rows("SELECT id FROM item ORDER BY amount LIMIT ? OFFSET ?", 5, 3));
    assertEquals("2", local.rows("SELECT id FROM item WHERE amount = ? AND name = ?", 20, "A"));
    assertTrue(
        local.rows("EXPLAIN SELECT id FROM item WHERE amount = ?", 20).contains("parameters: "));
  }

  @Test
  void textsAreComparedByTheirCodePoints() throws SQLException {
    items();
    assertEquals("1", local.rows("SELECT id FROM item WHERE name = 'a'"));
    assertEquals(
        "1 | 5", local.rows("SELECT id FROM item WHERE name IN ('a', 'B', 'x', 'y') ORDER BY id"));
    assertEquals("1 | 3", local.rows("SELECT id FROM item WHERE name LIKE 'a%' ORDER BY id"));
    assertEquals("2 | 5 | 1 | 3 | 4", local.rows("SELECT id FROM item ORDER BY name LIMIT 5"));
    assertEquals(
        "4, A, a ", local.rows("SELECT COUNT(DISTINCT name), MIN(name), MAX(name) FROM item"));
    assertEquals(
        "A, 1 | B, 1 | a, 1 | a , 1 | null, 1",
        local.rows("SELECT name, COUNT(*) FROM item GROUP BY name ORDER BY name"));
    assertEquals("4", local.rows("SELECT COUNT(*) FROM item a JOIN item b ON a.name = b.name"));
  }

  @Test
  void rowsAreInsertedUpdatedAndDeleted() throws SQLException {
    items();
    assertEquals("6, f", local.rows("INSERT INTO item VALUES (6, 'f', 60) RETURNING id, name"));
    assertEquals(3, local.run("UPDATE item SET amount = amount + 1 WHERE amount > 30"));
    assertEquals(2, local.run("DELETE FROM item WHERE lower(name) = 'a'"));
    local.run(
        "CREATE TABLE raise (id INT, more INT)", "INSERT INTO raise VALUES (4, 100), (4, 100)");
    assertEquals(
        1,
        local.run(
            "UPDATE item SET amount = amount + more, id = 7 FROM raise WHERE raise.id = item.id"));
    assertEquals(
        1,
        local.run("DELETE FROM item i WHERE NOT EXISTS (SELECT 1 FROM item o WHERE o.id < i.id)"));
    assertEquals("5, 51 | 6, 61 | 7, 141", source.rows("SELECT id, amount FROM item ORDER BY id"));
    assertEquals(3, local.run("INSERT INTO item SELECT id + 10, name, amount FROM item"));
    try (PreparedStatement insert =
        local.connection().prepareStatement("INSERT INTO item (id, name) VALUES (?, ?)")) {
      for (int id = 100; id < 300; id++) {
        insert.setInt(1, id);
        insert.setString(2, "it's \\ " + id);
        insert.addBatch();
      }
      assertEquals(200, insert.executeBatch().length);
    }
    assertEquals("206", source.rows("SELECT COUNT(*) FROM item"));
    assertEquals("it's \\ 299", source.rows("SELECT name FROM item WHERE id = 299"));
  }

  @Test
  void theRemoteTransactionFollowsTheLocalOne() throws SQLException {
    items();
    local.run("BEGIN", "DELETE FROM item WHERE id > 1");
    assertEquals("1", local.rows("SELECT id FROM item"));
    local.run(
        "ROLLBACK",
        "BEGIN",
        "INSERT INTO item (id) VALUES (6)",
        "INSERT INTO item (id) VALUES (7)",
        "SAVEPOINT p");
    local.run(
        "INSERT INTO item (id) VALUES (8)",
        "INSERT INTO item (id) VALUES (9)",
        "DELETE FROM item WHERE id = 6");
    assertThrows(SQLException.class, () -> local.run("INSERT INTO item (id) VALUES (10), (1)"));
    assertEquals("7 | 8 | 9", local.rows("SELECT id FROM item WHERE id > 5 ORDER BY id"));
    local.run("ROLLBACK TO SAVEPOINT p", "INSERT INTO item (id) VALUES (11)");
    assertEquals("", source.rows("SELECT id FROM item WHERE id > 5"));
    local.run("COMMIT");
    assertEquals("6 | 7 | 11", source.rows("SELECT id FROM item WHERE id > 5 ORDER BY id"));
  }

  @Test
  void aFailedStatementOrBlockLeavesNothing() throws SQLException {
    items();
    local.fails(
        "22012",
        "INSERT INTO item (id, amount) SELECT g, 1 / (5000 - g) FROM generate_series(6, 5000) AS g");
    local.run(
        """
        DO $$ BEGIN
          INSERT INTO item (id) VALUES (6);
          BEGIN
            INSERT INTO item (id) VALUES (7);
            INSERT INTO item (id) VALUES (8);
            INSERT INTO item (id) VALUES (9);
            RAISE EXCEPTION 'no';
          EXCEPTION WHEN OTHERS THEN INSERT INTO item (id) VALUES (10);
          END;
        END $$\
        """);
    assertEquals("6 | 10", source.rows("SELECT id FROM item WHERE id > 5 ORDER BY id"));
  }

  @Test
  void aTransactionReadsOneSnapshot() throws SQLException {
    items();
    local.run("BEGIN");
    assertEquals("5", local.rows("SELECT COUNT(*) FROM item"));
    source.run("DELETE FROM item WHERE id = 1");
    assertEquals("5", local.rows("SELECT COUNT(*) FROM item"));
    local.run("COMMIT");
    assertEquals("4", local.rows("SELECT COUNT(*) FROM item"));
  }

  @Test
  void anOpenResultSurvivesOtherStatementsAndTheCommit() throws SQLException {
    manyItems(5_000);
    local.connection().setAutoCommit(false);
    try (Statement statement = local.connection().createStatement()) {
      statement.setFetchSize(10);
      ResultSet rows = statement.executeQuery("SELECT id FROM item");
      assertTrue(rows.next());
      assertEquals("5005", local.rows("SELECT COUNT(*) FROM item"));
      assertEquals(5, local.run("DELETE FROM item WHERE id > 5000"));
      local.connection().commit();
      int count = 1;
      while (rows.next()) {
        count++;
      }
      assertEquals(5_005, count);
    }
  }

  @Test
  void errorsAndClosedResultsGiveTheirConnectionBack() throws SQLException {
    manyItems(5_000);
    local.run("ALTER SERVER s OPTIONS (pool_size '1', connect_timeout '2')");
    for (int i = 0; i < 3; i++) {
      local.fails("22012", "SELECT 1 / (id - 3000) FROM item");
      try (Statement statement = local.connection().createStatement()) {
        statement.setFetchSize(10);
        assertTrue(statement.executeQuery("SELECT id FROM item").next());
      }
    }
    assertEquals("5005", local.rows("SELECT COUNT(*) FROM item"));
    source.run("DROP TABLE item"); // It would wait for an open transaction.
  }

  @Test
  void aSourceThatWasAlteredIsNamedInTheError() throws SQLException {
    items();
    assertEquals("10", local.rows("SELECT amount FROM item WHERE id = 1"));
    source.run("ALTER TABLE item DROP COLUMN amount");
    String message =
        assertThrows(SQLException.class, () -> local.rows("SELECT amount FROM item WHERE id = 1"))
            .getMessage();
    assertTrue(
        message.contains("main.item") && message.toLowerCase(Locale.ROOT).contains("amount"),
        message);
    local.fails("42703", "SELECT id, amount FROM item", "main.item", "\"amount\"");
    assertEquals("a", local.rows("SELECT name FROM item WHERE id = 1"));
    local.run("CREATE FOREIGN TABLE gone (id INT) SERVER s");
    local.fails("42P01", "SELECT * FROM gone", "main.gone");
  }

  @Test
  void aValueThatDoesNotFitIsAnErrorWithItsKey() throws SQLException {
    items();
    source.run("UPDATE item SET amount = 70000, name = '1.5' WHERE id = 3");
    local.run(
        "CREATE FOREIGN TABLE narrow (amount SMALLINT, name VARCHAR(2), n INT OPTIONS (column_name 'name')) SERVER s OPTIONS (table_name 'item')");
    local.fails("22003", "SELECT amount FROM narrow", "\"amount\"", "main.narrow", " = 3");
    local.fails("22001", "SELECT name FROM narrow", "\"name\"", " = 3");
    local.fails("22003", "SELECT n FROM narrow WHERE amount > 100", "\"n\"", "1.5");
    local.run(
        "ALTER FOREIGN TABLE narrow ALTER COLUMN name TYPE TEXT, ALTER COLUMN name SET NOT NULL");
    local.fails("23502", "SELECT name FROM narrow", "\"name\"", " = 4");
  }

  @Test
  void namesAreQuoted() throws SQLException {
    String quote = source.connection().getMetaData().getIdentifierQuoteString();
    source.run(
        "CREATE TABLE `Odd ``'? t` (`select` INTEGER PRIMARY KEY, `Ü %s?` INTEGER, `current_user` INTEGER, `c1` INTEGER)"
                .replace("`", quote)
            + tableOptions());
    importAll();
    String table = "\"Odd " + quote.replace("\"", "\"\"") + "'? t\"";
    local.run(
        "INSERT INTO " + table + " VALUES (1, 2, 3, 9), (4, 5, 6, 8)",
        "UPDATE " + table + " SET \"Ü %s?\" = 7 WHERE \"select\" = 4");
    assertEquals(
        "7, 6 | 2, 3",
        local.rows(
            "SELECT MAX(\"Ü %s?\"), \"current_user\" FROM "
                + table
                + " WHERE \"Ü %s?\" > ? GROUP BY c1, \"current_user\" ORDER BY c1",
            0));
  }

  @Test
  void aDeclaredKeyMustIdentifyOneRow() throws SQLException {
    source.run(
        "CREATE TABLE log (k INTEGER, v INTEGER)" + tableOptions(),
        "INSERT INTO log VALUES (1, 1), (2, 2), (2, 3)");
    importAll();
    local.run("ALTER FOREIGN TABLE log ALTER COLUMN k OPTIONS (key 'true')");
    assertEquals(1, local.run("UPDATE log SET v = 9 WHERE k = 1"));
    local.fails("21000", "DELETE FROM log WHERE v = 2", "main.log", " = 2");
    assertEquals("2 | 3 | 9", source.rows("SELECT v FROM log ORDER BY v"));
  }

  @Test
  void rowsThatTheSourceDeletesByCascadeAreNoError() throws SQLException {
    source.run(
        "CREATE TABLE tree (id INTEGER PRIMARY KEY, parent INTEGER, FOREIGN KEY (parent) REFERENCES tree (id) ON DELETE CASCADE)"
            + tableOptions(),
        "INSERT INTO tree VALUES (1, NULL)",
        "INSERT INTO tree VALUES (2, 1)");
    importAll();
    assertEquals(2, local.run("DELETE FROM tree"));
    assertEquals("", source.rows("SELECT id FROM tree"));
  }

  @Test
  void theSourceFillsTheColumnsThatAnInsertOmits() throws SQLException {
    source.run("CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER DEFAULT 7)" + tableOptions());
    importAll();
    local.run(
        "INSERT INTO t (id) VALUES (1)",
        "INSERT INTO t VALUES (2, NULL)",
        "INSERT INTO t VALUES (3, DEFAULT)");
    local.fails("0A000", "INSERT INTO t (id) VALUES (4) RETURNING n");
    local.fails("0A000", "INSERT INTO t VALUES (5, DEFAULT), (6, 1)");
    assertEquals("1, 7 | 2, null | 3, 7", local.rows("SELECT * FROM t ORDER BY id"));
  }

  @Test
  void policiesAndViewsHold() throws SQLException {
    items();
    local.run(
        "CREATE ROLE ann",
        "CREATE ROLE bob",
        "CREATE USER MAPPING FOR ann SERVER s",
        "GRANT ALL ON item TO ann, bob",
        "ALTER FOREIGN TABLE item ADD CHECK (id > 0)",
        "CREATE VIEW big AS SELECT id, amount FROM item WHERE amount > 30 WITH CHECK OPTION",
        "GRANT ALL ON big TO bob",
        "ALTER FOREIGN TABLE item ENABLE ROW LEVEL SECURITY",
        "CREATE POLICY p ON item USING (id < 4 AND lower(name) = 'a')",
        "SET ROLE ann");
    assertEquals("2, 30", local.rows("SELECT COUNT(*), SUM(amount) FROM item"));
    assertEquals(
        "1 | 2", local.rows("SELECT id FROM item WHERE 1 / (id - 3) < 5 ORDER BY id LIMIT 9"));
    assertEquals("2", local.rows("SELECT COUNT(*) FROM item a JOIN item b ON a.id = b.id"));
    assertEquals(2, local.run("UPDATE item SET amount = 0"));
    local.fails("42501", "UPDATE item SET name = 'z'");
    local.fails("42501", "INSERT INTO item VALUES (9, 'a', 0)");
    local.run("RESET ROLE", "SET ROLE bob");
    local.fails("42704", "SELECT * FROM item", "user mapping");
    local.run(
        "INSERT INTO big VALUES (6, 60)",
        "UPDATE big SET amount = amount + 1",
        "DELETE FROM big WHERE id = 5");
    local.fails("44000", "UPDATE big SET amount = 1");
    assertEquals("4, 41 | 6, 61", local.rows("SELECT * FROM big ORDER BY id"));
    assertEquals("0 | 0 | null | 41 | 61", source.rows("SELECT amount FROM item ORDER BY id"));
  }

  /**
   * Asserts that a query which would take minutes ends by its timeout, and that the transaction
   * goes on.
   */
  void timesOut(String sql) throws SQLException {
    local.run("BEGIN", "SET statement_timeout = 500");
    local.fails("57014", sql);
    local.run("SET statement_timeout = 0");
    assertEquals("a", local.rows("SELECT name FROM item WHERE id = 1"));
    local.run("COMMIT");
  }
}

package io.phenixdb.sqltests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.sqltests.Spelling;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the faults of release a6149935 have left in a database; see {@code faults-a6149935.sql}. */
class ReleasedFaultsTest {
  @TempDir Path folder;
  private String url;
  private Connection connection;

  @BeforeEach
  void open() throws Exception {
    url =
        "jdbc:phenix:"
            + ReleasedDataTest.unzipped("faults-a6149935.zip", folder).resolve("database");
    connection = DriverManager.getConnection(url);
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  /** Runs a statement, and returns its values row by row. */
  private List<String> run(String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        ResultSet rows = statement.getResultSet();
        while (rows.next()) {
          for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            values.add(Spelling.of(rows, i));
          }
        }
      }
    }
    return values;
  }

  @Test
  void storedDefinitionsKeepThePrecedenceOfTheirJsonOperators() throws SQLException {
    run("INSERT INTO track VALUES (2, '{\"name\": \"new\"}'), (3, '{\"name\": \"skipped\"}')");
    run("ALTER FUNCTION interpreted STABLE");
    run("CREATE FUNCTION later(doc JSONB) RETURNS TEXT LANGUAGE sql AS 'SELECT doc ->> 2 - 1'");
    connection.close();
    connection = DriverManager.getConnection(url);

    assertEquals(List.of("<old>", "<new>"), run("SELECT label FROM track ORDER BY id"));
    assertEquals(
        List.of("plpgsql new default", "bound new"),
        run("SELECT interpreted(doc), bound(doc) FROM track WHERE inlined(doc) = 'sql new'"));
    assertEquals(List.of("29", "20"), run("SELECT n::INT, later('[10,20,30]') FROM picked"));
  }

  @Test
  void storedDefinitionsKeepTheirReplacementsFlagsAndZones() throws SQLException {
    run("ALTER TABLE note RENAME COLUMN body TO words");
    run("INSERT INTO note (words, at) VALUES ('c d', TIMESTAMPTZ '2026-01-05 12:00Z')");
    run("CREATE VIEW later AS SELECT regexp_replace(words, '(.) (.)', '$2') AS swapped FROM note");

    assertEquals(List.of("b a $5", "d c $5"), run("SELECT swapped FROM note ORDER BY words"));
    assertEquals(
        List.of("17", "c"),
        run("SELECT extract(hour FROM local)::INT, initial FROM shown WHERE initial = 'c'"));
    assertEquals(List.of("$2", "$2"), run("SELECT swapped FROM later"));
    // The stored index holds other values than the same expression has in a query.
    assertEquals(
        List.of("2"),
        run("SELECT count(*) FROM note WHERE regexp_replace(words, '(.) (.)', '$1') = '$1'"));
  }

  @Test
  void theCheckFindsADuplicateKeyUntilOneRowIsDeleted() throws SQLException {
    String report = run("CHECK DATABASE").toString();
    assertTrue(report.contains("card_pkey of table main.card has duplicates, such as (1)"), report);

    // Plans rely on keys, so the repair hides the key in an expression.
    run("SET verification = off");
    run(
        "DELETE FROM card WHERE ctid IN (SELECT min(ctid) FROM card GROUP BY id::TEXT HAVING count(*) > 1)");
    assertEquals(List.of("1", "2"), run("SELECT id FROM card ORDER BY id + 0"));
    assertEquals(List.of("1"), run("SELECT id FROM card WHERE id = 1"));
    String repaired = run("CHECK DATABASE").toString();
    assertEquals(-1, repaired.indexOf("card"), repaired);
  }

  @Test
  void anIntervalColumnWhoseFieldsWereNotStoredRefusesANumberWithoutAUnit() throws SQLException {
    SQLException refusal =
        assertThrows(SQLException.class, () -> run("INSERT INTO lease VALUES ('15')"));
    assertEquals("22007", refusal.getSQLState());
    run("INSERT INTO lease VALUES ('15 minutes')");
    assertEquals(List.of("900"), run("SELECT extract(epoch FROM lifetime)::INT FROM lease"));
  }
}

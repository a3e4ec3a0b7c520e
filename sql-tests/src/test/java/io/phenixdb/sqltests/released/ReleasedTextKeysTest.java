package io.phenixdb.sqltests.released;

import static io.phenixdb.sqltests.released.ReleasedDataTest.answer;
import static io.phenixdb.sqltests.released.ReleasedDataTest.unzipped;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What release fa9bea57 stored by the statements of {@code released/text-keys-fa9bea57.sql}. Its
 * graph files lack all edges, because their ends differ from the keys in padding or in case.
 */
@Tag("long")
@Tag("required")
class ReleasedTextKeysTest {
  @TempDir Path folder;

  @Test
  void graphsFindTheirEdgesAndForeignKeysTheirRows() throws Exception {
    String url = "jdbc:phenix:" + unzipped("text-keys-fa9bea57.zip", folder).resolve("database");
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      checkEdges(statement, "4200");
      statement.execute("DELETE FROM airport WHERE code = 'a1'");
      statement.execute("DELETE FROM term WHERE name = 't1'");
      statement.execute("INSERT INTO airport VALUES ('b')");
      statement.execute("REFRESH MATERIALIZED VIEW kept");
      statement.execute("CHECKPOINT");
    }
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      checkEdges(statement, "3360");
      assertEquals("3360", answer(statement, "SELECT count(*) FROM flight"));
      for (String view : new String[] {"grouped", "kept"}) {
        String join = "SELECT count(*) FROM %s v JOIN airport a ON a.code = v.earlier";
        assertEquals("9", answer(statement, join.formatted(view)), view);
      }
      assertEquals(
          "1", answer(statement, "SELECT count(*) FROM airport WHERE coalesce(code, code) = 'a2'"));
      assertEquals(
          "1",
          answer(
              statement,
              "SELECT count(*) FROM airport WHERE array_append(ARRAY[code], code) = '{a2,a2}'"));
    }
  }

  private static void checkEdges(Statement statement, String edges) throws SQLException {
    for (String graph : new String[] {"air", "terms"}) {
      String degrees = "SELECT sum(degree) FROM TABLE(DEGREE(GRAPH => '%s'))".formatted(graph);
      assertEquals(edges, answer(statement, degrees), graph);
    }
  }
}

package io.phenixdb.benchmarks.analytics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Join filters, shared dictionaries and packed keys need more rows than other random tests have.
 */
@Tag("long")
class StarQueriesTest {
  private static final int QUERIES = 100 * Integer.getInteger("phenix.test.scale", 1);

  @Test
  void randomQueriesHaveTheAnswersOfDuckDb(@TempDir Path folder) throws SQLException {
    try (Connection phenix = DriverManager.getConnection("jdbc:phenix:" + folder);
        Connection duckDb = DriverManager.getConnection("jdbc:duckdb:");
        Statement ours = phenix.createStatement();
        Statement theirs = duckDb.createStatement()) {
      theirs.execute("SET integer_division = true");
      for (String table : StarQueries.TABLES) {
        ours.execute(table);
        theirs.execute(table);
      }
      ours.execute("CHECKPOINT");
      StarQueries queries = new StarQueries(Long.getLong("phenix.test.seed", 1));
      for (int i = 0; i < QUERIES; i++) {
        String sql = queries.next();
        ours.execute(i % 5 == 0 ? "SET work_mem = '256kB'" : "RESET work_mem");
        Answer expected = Answer.of(theirs.executeQuery(sql));
        assertEquals(Optional.empty(), expected.difference(Answer.of(ours.executeQuery(sql))), sql);
      }
    }
  }
}

package io.phenixdb.benchmarks.analytics;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.benchmarks.analytics.TimedQuery.OverLimitException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class TimedQueryTest {
  private static final int ROWS = 1000;

  /** Would take days: 10^12 combinations, and no minimum or maximum decides the condition. */
  private static final String ENDLESS =
      "SELECT COUNT(*) FROM n a, n b, n c, n d WHERE a.v * b.v + c.v * d.v <> a.v * d.v + b.v";

  @TempDir Path folder;

  @TestFactory
  List<DynamicTest> everyDatabaseIsStoppedAtTheLimit() throws Exception {
    List<AnalyticEngine> engines = new ArrayList<>(AnalyticEngines.rowStores("limit", folder));
    engines.add(AnalyticEngines.duckDb());
    engines.add(AnalyticEngines.phenix("limit"));
    return engines.stream()
        .map(engine -> DynamicTest.dynamicTest(engine.name(), () -> stopsAtTheLimit(engine)))
        .toList();
  }

  private static void stopsAtTheLimit(AnalyticEngine engine) throws Exception {
    try (Connection connection = engine.engine().connect();
        TimedQuery timed = new TimedQuery(1)) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("CREATE TABLE n (v BIGINT)");
        for (int row = 0; row < ROWS; row++) {
          statement.executeUpdate("INSERT INTO n VALUES (" + row + ")");
        }
      }
      assertThrows(OverLimitException.class, () -> timed.run(connection, ENDLESS));
    }
    engine.engine().end();
  }
}

package io.phenixdb.executor.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndexProgressTest {
  private static final String PROGRESS =
      "SELECT CAST(relid::regclass AS TEXT), phase, tuples_done BETWEEN 1 AND tuples_total - 1, tuples_done = rows_done FROM pg_stat_progress_create_index JOIN sys.statements ON session_id = pid";

  @ParameterizedTest
  @ValueSource(
      strings = {"INDEX ON t (s)", "UNIQUE INDEX ON t (lower(s))", "FULLTEXT INDEX ON t (s)"})
  void otherSessionsSeeHowFarABuildIs(String index) {
    try (HeldChanges held = new HeldChanges(DatabaseOptions.inMemory());
        Session session = held.database().connect("me");
        Session monitor = held.database().connect("me")) {
      Sessions.run(
          session, "CREATE TABLE t AS SELECT 'row' || i AS s FROM generate_series(1, 20000) g(i)");
      List<List<Object>> seen = new ArrayList<>();
      var _ = held.at(0.7, () -> seen.addAll(Sessions.rows(monitor, PROGRESS)));
      Sessions.run(session, "CREATE " + index);
      assertEquals(List.of(List.of("t", "building index", true, true)), seen);
      assertEquals(List.of(), Sessions.rows(monitor, PROGRESS));
    }
  }
}

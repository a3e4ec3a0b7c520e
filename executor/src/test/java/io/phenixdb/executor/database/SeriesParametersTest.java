package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class SeriesParametersTest {

  @Test
  void fractionsSizesSeasonsAndHorizonsCanBeParameters() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory())) {
      Session session = database.connect("me");
      run(
          session,
          "CREATE TABLE m AS SELECT DATE '2026-01-01' + i AS d, i AS v"
              + " FROM GENERATE_SERIES(1, 10) AS g (i)");
      assertEquals(9.0, value(session, "SELECT APPROX_QUANTILE(v, ?) FROM m", 0.9));
      assertEquals(10L, value(session, "SELECT DISTINCT_COUNT(HYPERLOGLOG(?, v)) FROM m", 128));
      assertEquals(5.0, value(session, "SELECT AVERAGE(TIME_WEIGHT(?, d, v)) FROM m", "LOCF"));
      String scores =
          "SELECT COUNT(s) FROM (SELECT ANOMALY_SCORE(v, ?) OVER (ORDER BY d) s FROM m)";
      assertEquals(0L, value(session, scores, Duration.ofDays(2)));
      String ahead =
          "SELECT COUNT(*) FROM FORECAST(TABLE m, DESCRIPTOR(d), DESCRIPTOR(v), ?, level => ?)";
      assertEquals(3L, value(session, ahead, 3, 0.8));
    }
  }
}

package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queries that need few rows of a series read few, and a large ASOF join needs little memory. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SeriesReadsTest {
  private static final Pattern ROWS_READ = Pattern.compile("(?:HOT|WARM|COLD): (\\d+) rows");

  private Database database;
  private Session session;

  @BeforeAll
  void fill(@TempDir Path folder) {
    database = EmbeddedDatabase.open(DatabaseOptions.at(folder));
    session = database.connect("me");
    List.of(
            "CREATE TABLE plain AS SELECT i % 20 AS device, TIMESTAMP '2026-01-01' + i / 20 * INTERVAL '1 minute' AS at, i AS v FROM generate_series(0, 59999) i",
            "CREATE TABLE keyed AS SELECT * FROM plain",
            "ALTER TABLE keyed ADD PRIMARY KEY (device, at)",
            "CREATE TABLE event AS SELECT device, at + INTERVAL '1 second' AS at, v FROM plain WHERE v % 9001 = 0",
            "CHECKPOINT",
            "SET max_parallel_workers = 1")
        .forEach(sql -> run(session, sql));
  }

  @AfterAll
  void close() {
    database.close();
  }

  private String analyzed(String query) {
    return String.valueOf(rows(session, "EXPLAIN ANALYZE " + query));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          20   | SELECT DISTINCT ON (device) * FROM keyed ORDER BY device, at DESC
          40   | SELECT device, first(v, at), last(v, at) FROM keyed GROUP BY device
          40   | SELECT device, last(v, at) FROM keyed WHERE at < '2026-01-02' GROUP BY device
          30   | SELECT v FROM keyed WHERE device IN (1, 5, 9) ORDER BY at DESC LIMIT 5
          67   | SELECT max(v) FROM keyed WHERE device IN (SELECT device FROM event WHERE v = 0) AND at >= '2026-01-02' AND at < '2026-01-02 01:00'
          14   | SELECT r.v FROM event e ASOF JOIN keyed r MATCH_CONDITION e.at >= r.at ON e.device = r.device AND e.at - r.at < INTERVAL '0' SECOND
          4096 | SELECT * FROM plain ORDER BY at DESC LIMIT 100
          4096 | SELECT * FROM plain WHERE v % 2 = 0 ORDER BY at LIMIT 100
          8192 | SELECT sum(v) FROM plain WHERE time_bucket('1 hour', at) = '2026-01-02 03:00'
          8192 | SELECT sum(v) FROM plain WHERE date_trunc('hour', at) < LOCALTIMESTAMP - (LOCALTIMESTAMP - TIMESTAMP '2026-01-01 02:00')
          """)
  void theRowsReadDoNotDependOnTheHistory(int most, String query) {
    String plan = analyzed(query);
    long read =
        ROWS_READ.matcher(plan).results().mapToLong(each -> Long.parseLong(each.group(1))).sum();
    assertTrue(read > 0 && read <= most, plan);
  }

  @ParameterizedTest
  @CsvSource({"LEFT, >=", "'', >", "'', <=", "LEFT, <"})
  void anAsofJoinTakesARightSideThatExceedsItsMemoryInBlocks(String kind, String match) {
    String query =
        "SELECT l.v, r.v FROM (SELECT * FROM plain WHERE v %% 499 = 0) l %s ASOF JOIN plain r MATCH_CONDITION l.at %s r.at ON l.device = r.device AND (l.v + r.v) %% 701 < 3 ORDER BY 1"
            .formatted(kind, match);
    var inMemory = rows(session, query);
    run(session, "SET work_mem = '512kB'");
    try {
      String plan = analyzed(query);
      assertTrue(plan.contains("spilled"), plan);
      assertEquals(inMemory, rows(session, query));
    } finally {
      run(session, "RESET work_mem");
    }
  }
}

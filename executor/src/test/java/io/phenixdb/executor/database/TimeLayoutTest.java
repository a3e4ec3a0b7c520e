package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What ranges of time read, and what retention writes. */
class TimeLayoutTest {
  private static final String SEGMENTS = "SELECT segment_id FROM sys.segments";

  @TempDir Path folder;
  private final TurnedClock clock = new TurnedClock();
  private Database database;
  private Session session;

  @BeforeEach
  void open() {
    database =
        EmbeddedDatabase.open(
            new DatabaseOptions(
                new StorageOptions(folder, true, Durability.OFF, 10, 32_768, null, false, clock),
                256L << 20));
    session = database.connect("me");
    run(
        session,
        "CREATE TABLE reading (at TIMESTAMP WITH TIME ZONE, v INT) TIERING ON (at)"
            + " (HOT, DELETE AFTER INTERVAL '100' DAY)");
  }

  @AfterEach
  void close() {
    database.close();
  }

  /** Eight segments of rows, whose seconds an expression gives. */
  private void load(String seconds) {
    run(
        session,
        "INSERT INTO reading SELECT CURRENT_TIMESTAMP + (%s) * INTERVAL '1' SECOND, 1"
                .formatted(seconds)
            + " FROM generate_series(0, 262143) AS g (x)");
    run(session, "CHECKPOINT");
  }

  @Test
  void rowsThatComeLateDoNotMakeARangeReadTheBlocksAroundThem() {
    load("CASE WHEN x % 20 = 0 THEN -x ELSE x END");
    String range =
        "SELECT COUNT(*) FROM reading WHERE at >= NOW() + INTERVAL '1000' SECOND"
            + " AND at < NOW() + INTERVAL '2000' SECOND";
    assertEquals(950L, value(session, range));
    String plan = rows(session, "EXPLAIN ANALYZE " + range).toString();
    Matcher read = Pattern.compile("(\\d+) blocks read").matcher(plan);
    assertTrue(read.find() && Integer.parseInt(read.group(1)) <= 9, plan);
    assertEquals(262_144L, value(session, "SELECT COUNT(*) FROM reading"));
    assertEquals(List.of(), rows(session, "CHECK DATABASE"));
  }

  @Test
  void theLatestBucketsReadOnlyTheirBlocks() {
    load("x");
    String plan =
        rows(
                session,
                "EXPLAIN ANALYZE SELECT time_bucket('1 minute', at), avg(v) FROM reading"
                    + " GROUP BY 1 ORDER BY 1 DESC LIMIT 5")
            .toString();
    Matcher read = Pattern.compile("(\\d+) blocks read").matcher(plan);
    assertTrue(read.find() && Integer.parseInt(read.group(1)) <= 4, plan);
  }

  @Test
  void theFirstGroupsAreThoseOfTheWholeResult() {
    run(session, "CREATE TABLE late (at TIMESTAMP, n INT, v INT)");
    run(
        session,
        """
        INSERT INTO late SELECT TIMESTAMP '2026-01-01' + n * INTERVAL '1 s', n, x % 3
        FROM (SELECT x, CASE WHEN x % 9000 > 0 THEN x / 60 + x * 7 % 200 END AS n
          FROM generate_series(0, 59999) AS g (x)) AS t
        """);
    run(session, "CHECKPOINT");
    run(session, "INSERT INTO late SELECT * FROM late WHERE n % 100 = 7");
    for (String groups :
        List.of(
            "time_bucket('1 minute', at), sum(v), count(*) FROM late GROUP BY 1",
            "date_trunc('minute', at), v, count(*) FROM late WHERE v > 0 GROUP BY 1, 2",
            "time_bucket(50, n), 1, count(*) FROM late GROUP BY 1 HAVING count(*) > 2500",
            "n, v, count(*) FROM late GROUP BY n, ROLLUP (v)",
            "n, v, count(*) FROM late GROUP BY CUBE (n, v)",
            "at, max(n), avg(v) FROM late WHERE n BETWEEN 300 AND 999 GROUP BY 1",
            "DISTINCT n, 1, 2 FROM late")) {
      for (String order : List.of("DESC", "DESC NULLS LAST", "ASC", "ASC NULLS FIRST")) {
        String query = "SELECT %s ORDER BY 1 %s, 2, 3".formatted(groups, order);
        assertEquals(
            rows(session, query).subList(1, 5), rows(session, query + " LIMIT 4 OFFSET 1"), query);
      }
    }
  }

  @Test
  void segmentsWhoseTimeIsOverGoWithoutARowBeingWritten() {
    load("x");
    List<List<Object>> before = rows(session, SEGMENTS);
    long logged = logBytes();
    clock.now = clock.now.plus(Duration.ofDays(100)).plusSeconds(3 * 32_768 - 1);
    run(session, "CHECKPOINT");
    assertEquals(5L * 32_768, value(session, "SELECT COUNT(*) FROM reading"));
    assertTrue(logBytes() - logged < 500, "bytes in the log: " + (logBytes() - logged));
    for (int i = 0; i < 3; i++) {
      run(session, "CHECKPOINT");
    }
    assertEquals(before.subList(3, 8), rows(session, SEGMENTS));
  }

  private long logBytes() {
    return database.engine().metrics().walBytes();
  }
}

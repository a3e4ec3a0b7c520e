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
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a table whose segments store labels once for each series with one that has no key. */
class SeriesStorageTest {
  private static final List<String> QUERIES =
      List.of(
          "SELECT * FROM %s WHERE device = 'device 17' ORDER BY at",
          "SELECT * FROM %s WHERE device = 'device 299' AND at = '2026-01-01 00:00:20'",
          "SELECT rack, count(*), count(DISTINCT device), sum(v) FROM %s GROUP BY 1 ORDER BY 1",
          "SELECT DISTINCT device FROM %s WHERE rack IS NULL AND v < 100 ORDER BY 1",
          "SELECT min(device), max(rack), sum(length(rack)) FROM %s WHERE at > '2026-01-01 00:00:30'");

  @TempDir Path folder;
  private Database database;
  private Session session;

  @BeforeEach
  void load() {
    open();
    change("CREATE TABLE %s (device TEXT, at TIMESTAMP, rack TEXT, firmware TEXT, v INT)");
    run(session, "ALTER TABLE keyed ADD PRIMARY KEY (device, at)");
    change(
        """
        INSERT INTO %s SELECT 'device ' || mod(n, 300), TIMESTAMP '2026-01-01' + n / 300 * INTERVAL '1 s',
          'rack ' || nullif(mod(n * n, 300), 0), 'version ' || n / 9000, n
        FROM generate_series(0, 14999) n
        """);
  }

  private void open() {
    database = EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve("db")));
    session = database.connect("me");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void change(String statement) {
    run(session, statement.formatted("keyed"));
    run(session, statement.formatted("plain"));
    run(session, "CHECKPOINT");
  }

  private void assertSameAnswers() {
    for (String query : QUERIES) {
      assertEquals(
          rows(session, query.formatted("plain")), rows(session, query.formatted("keyed")), query);
    }
  }

  @Test
  void labelsTakeLittleSpace() {
    String size = "SELECT CAST(sum(bytes) AS BIGINT) FROM sys.segments WHERE table_name = '%s'";
    long keyed = (Long) value(session, size.formatted("keyed"));
    long plain = (Long) value(session, size.formatted("plain"));
    assertTrue(3 * keyed < plain, keyed + " and " + plain + " bytes");
  }

  @Test
  void answersStayTheSameThroughChangesTiersAndRestarts() {
    for (String statement :
        List.of(
            "UPDATE %s SET rack = 'moved' WHERE device = 'device 17' AND v > 7000",
            "DELETE FROM %s WHERE device LIKE '%%5'",
            "ALTER TABLE %s SET TIER COLD",
            "ALTER TABLE %s DROP COLUMN firmware",
            "ALTER TABLE %s ADD COLUMN site TEXT DEFAULT 'north'",
            "ALTER TABLE %s SET TIER WARM")) {
      change(statement);
      assertSameAnswers();
      close();
      open();
      assertSameAnswers();
    }
    assertEquals(List.of(), rows(session, "CHECK DATABASE"));
  }
}

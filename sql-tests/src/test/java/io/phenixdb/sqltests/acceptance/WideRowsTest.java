package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.column.batch.Batch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A table of 200 kB rows is larger than the server's heap, although it has less than one batch of
 * rows.
 */
@Tag("long")
class WideRowsTest {
  private static final String HEAP = "192m";
  private static final String TABLE = "CREATE TABLE doc (id INT PRIMARY KEY, k INT, body TEXT)";
  private static final String ROWS =
      "INSERT INTO doc SELECT i, i / 950, repeat(md5(i::text), 6250) FROM generate_series(1, 1000) g(i)";
  private static final String INTACT =
      "SELECT count(*) FILTER (WHERE octet_length(body) = 200000 AND starts_with(body, md5(doc.id::text))) ";

  @TempDir Path folder;

  @Test
  void singleCommitsAreCheckpointedCompactedAndBackedUp() throws Exception {
    try (ServerProcess server = start(HEAP);
        Connection connection = server.connect()) {
      run(connection, TABLE, "SET synchronous_commit = off");
      for (int id = 1; id <= 1000; id++) {
        run(connection, "INSERT INTO doc VALUES (%d, 0, repeat(md5('%<d'), 6250))".formatted(id));
        if (id % 100 == 0) {
          run(connection, "CHECKPOINT");
        }
      }
      run(connection, "BACKUP DATABASE TO '" + folder.resolve("backup") + "'", "CHECK DATABASE");
      assertEquals(1000, number(connection, INTACT + "FROM doc"));
      run(connection, "ALTER TABLE doc SET TIER COLD");
      assertEquals(990, number(connection, INTACT + "FROM doc WHERE id > 10"));
    }
  }

  @Test
  void aLongValueIsNotCopiedIntoAWholeBatch() throws Exception {
    try (ServerProcess server = start(HEAP);
        Connection connection = server.connect()) {
      run(connection, TABLE, "INSERT INTO doc SELECT i, i FROM generate_series(1, 3000) g(i)");
      String constant = "'" + "ab".repeat(50_000) + "'";
      run(connection, "CREATE TABLE one AS SELECT " + constant + " AS s");
      for (String key : List.of("", " AND sign(k) = sign(ascii(s))")) {
        assertEquals(
            3000,
            number(
                connection,
                "SELECT count(*) FROM one JOIN doc ON s || k > CAST(id AS TEXT)" + key));
      }
      for (String value : List.of("coalesce(body, %s)", "CASE WHEN k > 0 THEN %s END", "%s || k")) {
        assertEquals(
            3000,
            number(
                connection,
                "SELECT count(*) FROM doc WHERE "
                    + value.formatted(constant)
                    + " > CAST(id AS TEXT)"));
      }
    }
  }

  @Test
  void lookupsJoinsAndWritesWorkInSmallBatches() throws Exception {
    try (ServerProcess server = start(HEAP);
        Connection connection = server.connect()) {
      run(
          connection,
          TABLE,
          ROWS,
          "CREATE INDEX ON doc (k)",
          "CHECKPOINT",
          "ANALYZE doc",
          "CREATE TABLE kind (n INT PRIMARY KEY)",
          "INSERT INTO kind VALUES (-1), (0), (5), (1), (7)");
      assertEquals(949, number(connection, INTACT + "FROM doc WHERE k = 0"));
      assertEquals(
          990, number(connection, INTACT + "FROM (SELECT * FROM doc ORDER BY id LIMIT 990) doc"));
      assertEquals(1000, number(connection, INTACT + "FROM kind JOIN doc ON k = n"));
      assertEquals(
          3000, number(connection, INTACT + "FROM doc, generate_series(1, 3000) g WHERE id = 1"));
      run(
          connection,
          "INSERT INTO doc SELECT i, 0, '' FROM generate_series(1, 1000) g(i) ON CONFLICT (id) DO UPDATE SET k = 5",
          "ALTER TABLE doc ADD FOREIGN KEY (k) REFERENCES kind ON UPDATE CASCADE",
          "UPDATE kind SET n = 6 WHERE n = 5");
      assertEquals(1000, number(connection, INTACT + "FROM doc WHERE k = 6"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          JOIN doc ON k = n;                                                   90
          LEFT JOIN doc ON k = n;                                              93
          LEFT JOIN doc ON k = n AND ascii(body) > 95 + n;                     34
          LEFT JOIN doc ON k = n AND ascii(body) < n;                          5
          WHERE EXISTS (SELECT FROM doc WHERE k = n AND ascii(body) > 108 + n);     1
          WHERE NOT EXISTS (SELECT FROM doc WHERE k = n AND ascii(body) > 108 + n); 4
          """)
  void theMatchesOfOneRowSpanSeveralBatches(String join, long rows) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:wide-joins")) {
      run(
          connection,
          TABLE,
          "CREATE INDEX ON doc (k)",
          "INSERT INTO doc SELECT i, i / 46, repeat(chr(36 + i), "
              + Batch.TARGET_BYTES / 20
              + ") FROM generate_series(1, 90) g(i)",
          "INSERT INTO doc SELECT i, i, '' FROM generate_series(100, 50000) g(i)",
          "CREATE TABLE kind (n INT)",
          "INSERT INTO kind VALUES (-1), (0), (5), (1), (7)");
      String count = join.contains("JOIN") ? "sum(sign(coalesce(ascii(body), 1)))" : "count(*)";
      assertEquals(rows, number(connection, "SELECT " + count + " FROM kind " + join));
    }
  }

  @Test
  void valuesOfManyMegabytesAreCheckpointedAndFed() throws Exception {
    Files.createDirectories(folder.resolve("data"));
    Files.writeString(folder.resolve("data/settings.properties"), "change_feed = on");
    try (ServerProcess server = start(HEAP);
        Connection connection = server.connect()) {
      run(
          connection,
          TABLE,
          "INSERT INTO doc SELECT i, 0, repeat(md5(i::text), 200000) FROM generate_series(1, 32) g(i)",
          "CHECKPOINT",
          "DELETE FROM doc WHERE id > 1",
          "CHECKPOINT");
      assertEquals(6_400_000, number(connection, "SELECT sum(octet_length(body)) FROM doc"));
    }
  }

  @Test
  void aCommitLargerThanTheHeapIsFedAndReadWithShards() throws Exception {
    Files.createDirectories(folder.resolve("data"));
    Files.writeString(folder.resolve("data/settings.properties"), "change_feed = on");
    try (ServerProcess server = start(HEAP);
        Connection connection = server.connect()) {
      run(
          connection,
          TABLE,
          "ALTER DATABASE ADD SHARDS 2",
          "ALTER TABLE doc SET DISTRIBUTED BY (id)",
          ROWS);
      assertEquals(1000, number(connection, INTACT + "FROM TABLE(CHANGES('doc')) doc"));
    }
  }

  @Test
  void blocksAndLogRecordsOfALargerHeapAreReadInParts() throws Exception {
    try (ServerProcess server = start("4g");
        Connection connection = server.connect()) {
      run(connection, TABLE, ROWS, "CHECKPOINT", "UPDATE doc SET k = 3 WHERE id % 10 = 0");
    }
    try (ServerProcess server = start(HEAP);
        Connection connection = server.connect()) {
      assertEquals(1000, number(connection, INTACT + "FROM doc"));
      run(
          connection,
          "DELETE FROM doc WHERE id % 3 > 0",
          "CHECKPOINT",
          "ALTER TABLE doc SET TIER COLD");
      assertEquals(333, number(connection, INTACT + "FROM doc"));
    }
  }

  private ServerProcess start(String heap) throws IOException {
    return ServerProcess.start(folder.resolve("data"), heap);
  }

  private static void run(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static long number(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      assertTrue(rows.next());
      return rows.getLong(1);
    }
  }
}

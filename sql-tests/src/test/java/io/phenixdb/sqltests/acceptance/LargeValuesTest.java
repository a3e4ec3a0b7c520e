package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Updates of a counter beside a megabyte of text. */
class LargeValuesTest {
  private static final String TABLE =
      "CREATE TABLE page AS SELECT i AS id, 0 AS hits, i || text AS text"
          + " FROM generate_series(1, 4) AS a (i), (SELECT string_agg(md5(CAST(k AS TEXT)), '')"
          + " AS text FROM generate_series(1, 32768) AS b (k)) AS c";
  private static final String DIGEST = "SELECT md5(string_agg(text, '' ORDER BY id)) FROM page";

  @TempDir private Path folder;

  @Test
  void tenThousandUpdatesNeitherWriteNorReadTheText() throws Exception {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    String digest;
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(TABLE);
      statement.execute("ALTER TABLE page ADD PRIMARY KEY (id)");
      statement.execute("CHECKPOINT");
      statement.execute("SET synchronous_commit = off");
      digest = value(statement, DIGEST);
      long stored = folderBytes();
      long allocated = threads.getCurrentThreadAllocatedBytes();
      for (int i = 0; i < 10_000; i++) {
        statement.execute(
            "UPDATE page SET hits = hits + 1 WHERE id " + (i % 100 == 0 ? "> 0" : "= 1"));
      }
      long bytesPerUpdate = (threads.getCurrentThreadAllocatedBytes() - allocated) / 10_000;
      assertTrue(bytesPerUpdate < 100_000, bytesPerUpdate + " bytes allocated for each update");
      assertTrue(folderBytes() - stored < 20_000_000, folderBytes() - stored + " bytes");
    }
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      assertEquals("10300", value(statement, "SELECT SUM(hits) FROM page"));
      assertEquals(digest, value(statement, DIGEST));
    }
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder.resolve("db"));
  }

  private long folderBytes() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  private static String value(Statement statement, String query) throws SQLException {
    try (ResultSet rows = statement.executeQuery(query)) {
      assertTrue(rows.next());
      return rows.getString(1);
    }
  }
}

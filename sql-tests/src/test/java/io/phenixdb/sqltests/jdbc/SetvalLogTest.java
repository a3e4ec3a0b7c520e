package io.phenixdb.sqltests.jdbc;

import static io.phenixdb.sqltests.jdbc.BothUrls.connect;
import static io.phenixdb.sqltests.jdbc.BothUrls.query;
import static io.phenixdb.sqltests.jdbc.BothUrls.run;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code setval} writes to the log. */
class SetvalLogTest {
  @Test
  void aBatchOfCallsSharesOneRecord(@TempDir Path folder) throws SQLException {
    try (Connection connection = connect("jdbc:phenix:" + folder.resolve("db"))) {
      run(connection, "CREATE SEQUENCE s");
      long one = logged(connection, "SELECT setval('s', 5)");
      long many =
          logged(connection, "SELECT setval('s', n) FROM generate_series(1, 500) n OFFSET 1");
      assertTrue(many > 0 && many < 10 * one, many + " bytes, and " + one + " for one call");
    }
  }

  private static long logged(Connection connection, String sql) throws SQLException {
    long before = logBytes(connection);
    run(connection, sql);
    return logBytes(connection) - before;
  }

  private static long logBytes(Connection connection) throws SQLException {
    return Long.parseLong(query(connection, "SELECT wal_bytes FROM pg_stat_wal").getFirst());
  }
}

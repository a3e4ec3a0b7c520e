package io.phenixdb.server.http;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.shard.replication.ClusterProvider;
import java.io.IOException;
import java.lang.System.Logger;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;

/**
 * Prepares a node for leading shards. The first request of a process takes seconds to load classes,
 * and drivers route writes to a node as soon as it leads a shard. So keyed statements are run on a
 * temporary server in memory, which listens on the loopback interface and has a random password.
 */
final class WarmUp {
  private static final Logger LOG = System.getLogger(WarmUp.class.getName());
  private static final String USER = "warm_up";
  private static final List<String> KEYED_STATEMENTS =
      List.of(
          "INSERT INTO item VALUES (?, 1)",
          "UPDATE item SET n = n + 1 WHERE id = ?",
          "SELECT n FROM item WHERE id = ?",
          "SELECT SUM(n) FROM item WHERE n > ?",
          "DELETE FROM item WHERE id = ?");

  /** They have literals, and write both shards. */
  private static final List<String> WIDE_STATEMENTS =
      List.of(
          "INSERT INTO item VALUES (1, 1), (2, 2), (3, 3), (4, 4), (5, 5), (6, 6)",
          "UPDATE item SET n = n + 1 WHERE id IN (1, 2, 3, 4, 5)",
          "DELETE FROM item WHERE n > 0");

  private WarmUp() {}

  /** A failure is only logged. */
  static void run() {
    try {
      runStatements();
      ClusterProvider.load().warmUp();
    } catch (IOException | SQLException | RuntimeException e) {
      LOG.log(
          Logger.Level.WARNING,
          "the warm-up failed, so the first requests may be slow: {0}",
          e.toString());
    }
  }

  private static void runStatements() throws SQLException {
    String password = UUID.randomUUID().toString();
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory())) {
      try (Session session = database.connect(USER);
          var create =
              session.prepare("CREATE USER %s PASSWORD '%s' SUPERUSER".formatted(USER, password))) {
        create.execute(List.of(), 0, 0).close();
      }
      try (PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
          Connection connection = DriverManager.getConnection(server.jdbcUrl(), USER, password)) {
        runStatements(connection);
      }
    }
  }

  private static void runStatements(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("ALTER DATABASE ADD SHARDS 2");
      statement.execute("CREATE TABLE item (id INT PRIMARY KEY, n BIGINT) DISTRIBUTED BY (id)");
    }
    for (String sql : KEYED_STATEMENTS) {
      try (PreparedStatement statement = connection.prepareStatement(sql)) {
        statement.setInt(1, 1);
        statement.execute();
      }
    }
    try (Statement statement = connection.createStatement()) {
      for (String sql : WIDE_STATEMENTS) {
        statement.execute(sql);
      }
    }
  }
}

package io.phenixdb.server.http;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import java.util.List;

/**
 * Runs keyed statements on a small database in memory. The first statement of a process takes
 * seconds to load classes, and drivers route writes to a node as soon as it leads a shard.
 */
final class WarmUp {
  private static final List<String> STATEMENTS =
      List.of(
          "ALTER DATABASE ADD SHARDS 1",
          "CREATE TABLE item (id INT PRIMARY KEY, n BIGINT) DISTRIBUTED BY (id)",
          "INSERT INTO item VALUES (1, 1)",
          "UPDATE item SET n = n + 1 WHERE id = 1",
          "SELECT n FROM item WHERE id = 1",
          "SELECT SUM(n) FROM item WHERE n > 0",
          "DELETE FROM item WHERE id = 1");

  private WarmUp() {}

  static void run() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("warm-up")) {
      for (String sql : STATEMENTS) {
        try (PreparedStatement statement = session.prepare(sql);
            Result result = statement.execute(List.of(), 0, 0)) {
          var unused = result.next();
        }
      }
    }
  }
}

package io.phenixdb.torture.cluster;

import io.phenixdb.torture.campaign.Tally;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Definitions that the earlier release stores, and whose values no later leader or node may change.
 * All rows have the same operands, so a view of their distinct results has one row.
 */
final class StoredDefinitions {
  private static final String RESULTS = "SELECT stored || ' ' || computed FROM defined_results";

  private final Trial trial;
  private final List<String> expected;
  private int rounds;

  StoredDefinitions(Trial trial) throws SQLException, InterruptedException {
    this.trial = trial;
    execute(
        """
        CREATE TABLE IF NOT EXISTS defined (
          id INT PRIMARY KEY, n INT DEFAULT 7, f DOUBLE DEFAULT 100, d DATE DEFAULT '2024-01-31',
          stored TEXT GENERATED ALWAYS AS (f || ' ' || round(n) / 2) STORED,
          CHECK (round(n) / 2 * 2 <> n))
        """,
        """
        CREATE OR REPLACE VIEW defined_results AS
        SELECT DISTINCT stored, (d + INTERVAL '1' MONTH) || ' ' || (n + 1 & 3) AS computed FROM defined
        """,
        "INSERT INTO defined (id) VALUES (0) ON CONFLICT DO NOTHING");
    this.expected = trial.client().atLeader(RESULTS, statement -> rows(statement, RESULTS));
  }

  /** Has the leader alter the table, add a view and add a row, and then asks every node. */
  void changeAndVerify(Tally tally) throws SQLException, InterruptedException {
    rounds++;
    String view = "defined_" + rounds;
    execute(
        "ALTER TABLE defined ADD COLUMN IF NOT EXISTS extra_" + rounds + " INT",
        "CREATE OR REPLACE VIEW "
            + view
            + " AS SELECT DISTINCT f || ' ' || round(n) / 2 FROM defined",
        "INSERT INTO defined (id) VALUES (" + rounds + ") ON CONFLICT DO NOTHING");
    trial.client().awaitAll();
    for (int round = 1; round <= rounds; round++) {
      String query = "SELECT * FROM defined_" + round;
      verify(query, trial.client().atLeader(query, statement -> rows(statement, query)), tally);
    }
    verify(RESULTS, expected, tally);
  }

  private void verify(String query, List<String> wanted, Tally tally)
      throws SQLException, InterruptedException {
    for (int node = 0; node < Laboratory.NODES; node++) {
      List<String> found =
          Client.at(
              trial.laboratory().node(node).url(), query, statement -> rows(statement, query));
      if (!found.equals(wanted)) {
        tally.fail(
            "CHANGED", "%s gives %s on node %s, not %s".formatted(query, found, node + 1, wanted));
      }
    }
  }

  private void execute(String... statements) throws SQLException, InterruptedException {
    for (String sql : statements) {
      trial.client().atLeader(sql, statement -> statement.execute(sql));
    }
  }

  private static List<String> rows(Statement statement, String query) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (ResultSet result = statement.executeQuery(query)) {
      while (result.next()) {
        rows.add(result.getString(1));
      }
    }
    return rows;
  }
}

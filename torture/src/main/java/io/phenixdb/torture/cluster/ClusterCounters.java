package io.phenixdb.torture.cluster;

import io.phenixdb.torture.campaign.Tally;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A counter for each client of a crowd. They never conflict, so their commits fill the batches
 * between nodes and the entries of the logs. Each increment checks the one before it. Thread-safe.
 */
final class ClusterCounters {
  private final Tally tally;
  private final List<Counter> counters;

  ClusterCounters(Tally tally, int clients) {
    this.tally = tally;
    this.counters = IntStream.range(0, clients).mapToObj(Counter::new).toList();
  }

  /** Statements that create the table. They may be repeated. */
  String[] schema() {
    return new String[] {
      "CREATE TABLE IF NOT EXISTS counter (id INT PRIMARY KEY, n BIGINT) DISTRIBUTED BY (id)",
      "INSERT INTO counter SELECT x, 0 FROM generate_series(0, %s) AS g (x) ON CONFLICT DO NOTHING"
          .formatted(counters.size() - 1)
    };
  }

  List<Counter> all() {
    return counters;
  }

  /** Increments each counter once more, after the clients have ended, and returns their number. */
  int check(String url) throws SQLException {
    try (SqlClient client = new SqlClient(url)) {
      for (Counter counter : counters) {
        counter.increment(client);
      }
    }
    return counters.size();
  }

  /** Used by one thread at a time. */
  final class Counter {
    private final int id;
    private long last;

    /** The increments without a known outcome that were not seen yet. They may still commit. */
    private long inDoubt;

    private Counter(int id) {
      this.id = id;
    }

    void increment(SqlClient client) throws SQLException {
      long value;
      try {
        value = client.number("UPDATE counter SET n = n + 1 WHERE id = ? RETURNING n", id);
      } catch (SQLException e) {
        inDoubt += SqlClient.isConflict(e) ? 0 : 1;
        throw e;
      }
      long others = value - last - 1;
      if (others < 0 || others > inDoubt) {
        tally.fail(
            others < 0 ? "LOST" : "APPLIED TWICE",
            "counter %s went from %s to %s, with %s in doubt".formatted(id, last, value, inDoubt));
      }
      inDoubt -= Math.clamp(others, 0, inDoubt);
      last = value;
      tally.count("increments");
    }
  }
}

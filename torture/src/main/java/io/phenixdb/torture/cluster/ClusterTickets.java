package io.phenixdb.torture.cluster;

import io.phenixdb.torture.campaign.Tally;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes that have no foreign key, and so take the short ways of a cluster with shards: inserts in
 * auto-commit that compete for a second unique key, increments in auto-commit, and transfers that
 * each shard validates by itself. Thread-safe.
 */
final class ClusterTickets {
  private static final int TILLS = 20;

  /** So many consecutive tickets try to get the same seat. */
  private static final int RIVALS = 3;

  /** Each query returns no row in a consistent snapshot. */
  private static final List<String> VIOLATIONS =
      List.of(
          "SELECT 'seat sold twice', seat FROM ticket GROUP BY seat HAVING COUNT(*) > 1",
          "SELECT 'cash', SUM(cash), COUNT(*) FROM till HAVING SUM(cash) <> 0 OR COUNT(*) <> "
              + TILLS);

  private final Tally tally;
  private final AtomicLong tickets = new AtomicLong();
  private final Set<String> sold = ConcurrentHashMap.newKeySet();
  private final Set<String> refused = ConcurrentHashMap.newKeySet();
  private final AtomicLong acknowledgedVisits = new AtomicLong();

  /** Those that were sent, and not answered with a conflict. */
  private final AtomicLong possibleVisits = new AtomicLong();

  ClusterTickets(Tally tally) {
    this.tally = tally;
  }

  /** Statements that create the tables. They may be repeated. */
  static String[] schema() {
    return new String[] {
      "CREATE TABLE IF NOT EXISTS ticket (id BIGINT PRIMARY KEY, seat BIGINT UNIQUE) DISTRIBUTED BY (id)",
      "CREATE TABLE IF NOT EXISTS till (id INT PRIMARY KEY, cash BIGINT, visits BIGINT) DISTRIBUTED BY (id)",
      "INSERT INTO till SELECT x, 0, 0 FROM generate_series(1, %s) AS g (x) ON CONFLICT DO NOTHING"
          .formatted(TILLS)
    };
  }

  /** Runs one transaction. After an error the caller rolls back. */
  void use(SqlClient client, Random random) throws SQLException {
    switch (random.nextInt(3)) {
      case 0 -> sell(client);
      case 1 -> visit(client, random);
      default -> transfer(client, random);
    }
  }

  private void sell(SqlClient client) throws SQLException {
    long id = tickets.incrementAndGet();
    try {
      client.run("INSERT INTO ticket VALUES (%s, %s)".formatted(id, id / RIVALS));
      sold.add(Long.toString(id));
      tally.count("tickets sold");
    } catch (SQLException e) {
      boolean isTaken = "23505".equals(e.getSQLState());
      if (isTaken || SqlClient.isConflict(e)) {
        refused.add(Long.toString(id));
      }
      if (!isTaken) {
        throw e;
      }
      tally.count("tickets refused");
    }
  }

  private void visit(SqlClient client, Random random) throws SQLException {
    possibleVisits.incrementAndGet();
    try {
      client.run("UPDATE till SET visits = visits + 1 WHERE id = " + random.nextInt(1, TILLS + 1));
    } catch (SQLException e) {
      if (SqlClient.isConflict(e)) {
        possibleVisits.decrementAndGet();
      }
      throw e;
    }
    acknowledgedVisits.incrementAndGet();
    tally.count("visits");
  }

  private void transfer(SqlClient client, Random random) throws SQLException {
    String add = "UPDATE till SET cash = cash + %d WHERE id = %d";
    int amount = random.nextInt(1, 100);
    client.run(
        "BEGIN ISOLATION LEVEL " + (random.nextBoolean() ? "READ COMMITTED" : "REPEATABLE READ"),
        add.formatted(-amount, random.nextInt(1, TILLS + 1)),
        add.formatted(amount, random.nextInt(1, TILLS + 1)),
        "COMMIT");
    tally.count("cash transfers");
  }

  /** Checks the invariants, and compares the latest rows with what the clients were told. */
  List<String> check(String url) throws SQLException {
    Set<String> lost = new TreeSet<>(sold);
    long leastVisits = acknowledgedVisits.get();
    try (SqlClient client = new SqlClient(url)) {
      client.run("SET read_consistency = 'linearizable'");
      for (String query : VIOLATIONS) {
        report("INCONSISTENT", client.run(query));
      }
      List<String> stored = client.run("SELECT id FROM ticket");
      stored.forEach(lost::remove);
      report("LOST", List.copyOf(lost));
      report("ABORTED BUT APPLIED", stored.stream().filter(refused::contains).toList());
      long visits = Long.parseLong(client.run("SELECT SUM(visits) FROM till").getFirst());
      if (visits < leastVisits) {
        tally.fail("LOST", visits + " of " + leastVisits + " visits are stored");
      } else if (visits > possibleVisits.get()) {
        tally.fail("INCONSISTENT", visits + " visits are stored, of " + possibleVisits + " sent");
      }
      return stored;
    }
  }

  private void report(String outcome, List<String> findings) {
    if (!findings.isEmpty()) {
      tally.fail(outcome, "tickets: " + findings);
    }
  }
}

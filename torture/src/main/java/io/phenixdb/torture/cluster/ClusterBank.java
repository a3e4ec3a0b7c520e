package io.phenixdb.torture.cluster;

import io.phenixdb.torture.campaign.Tally;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Transfers between accounts on different shards, and audits of them. Thread-safe.
 *
 * <p>A transfer changes two balances and adds a ledger row. Its receipt is used for one attempt
 * only and has no unique key, so a commit that is applied twice shows as a duplicate.
 */
final class ClusterBank {
  private static final int ACCOUNTS = 40;
  private static final String LATEST = "SET read_consistency = 'linearizable'";

  /** Each query returns no row in a consistent snapshot. Accounts open with a balance of 0. */
  private static final List<String> VIOLATIONS =
      List.of(
          "SELECT 'total', SUM(balance), COUNT(*) FROM account HAVING SUM(balance) <> 0 OR COUNT(*) <> "
              + ACCOUNTS,
          "SELECT 'account on two shards', id FROM account GROUP BY id HAVING COUNT(*) > 1",
          "SELECT 'applied twice', receipt FROM ledger GROUP BY receipt HAVING COUNT(*) > 1",
"""
SELECT 'balance differs from ledger', id FROM account a WHERE balance <>
  (SELECT COALESCE(SUM(amount), 0) FROM ledger WHERE payee = a.id)
  - (SELECT COALESCE(SUM(amount), 0) FROM ledger WHERE payer = a.id)
""");

  private final Tally tally;
  private final AtomicLong receipts = new AtomicLong();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

  /** The transfers whose COMMIT was sent, and not answered with a conflict. */
  private final Set<String> possible = ConcurrentHashMap.newKeySet();

  ClusterBank(Tally tally) {
    this.tally = tally;
  }

  /** Statements that create the tables. They may be repeated. */
  static String[] schema() {
    return new String[] {
      "CREATE TABLE IF NOT EXISTS currency (id INT PRIMARY KEY, rate INT) DISTRIBUTED REPLICATED",
      "CREATE TABLE IF NOT EXISTS account (id INT PRIMARY KEY, balance BIGINT NOT NULL, currency INT REFERENCES currency) DISTRIBUTED BY (id)",
      "CREATE TABLE IF NOT EXISTS ledger (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, receipt BIGINT, payer INT REFERENCES account, payee INT, amount INT) DISTRIBUTED BY (id)",
      "INSERT INTO currency VALUES (1, 0) ON CONFLICT DO NOTHING",
      "INSERT INTO account SELECT x, 0, 1 FROM generate_series(1, %s) AS g (x) ON CONFLICT DO NOTHING"
          .formatted(ACCOUNTS)
    };
  }

  /** Commits a transfer. After an error the caller rolls back. */
  void transfer(SqlClient client, Random random) throws SQLException {
    int payer = random.nextInt(1, ACCOUNTS + 1);
    int payee = random.nextInt(1, ACCOUNTS + 1);
    int amount = random.nextInt(1, 100);
    String receipt = Long.toString(receipts.incrementAndGet());
    String level =
        List.of("READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE").get(random.nextInt(3));
    client.run(
        "BEGIN ISOLATION LEVEL " + level,
        "UPDATE account SET balance = balance - %s WHERE id = %s".formatted(amount, payer),
        "UPDATE account SET balance = balance + %s WHERE id = %s".formatted(amount, payee),
        "INSERT INTO ledger (receipt, payer, payee, amount) VALUES (%s, %s, %s, %s)"
            .formatted(receipt, payer, payee, amount));
    possible.add(receipt);
    try {
      client.run("COMMIT");
    } catch (SQLException e) {
      if (SqlClient.isConflict(e)) {
        possible.remove(receipt);
      }
      throw e;
    }
    acknowledged.add(receipt);
    tally.count("transfers");
  }

  /** Checks the invariants, each in a snapshot of its own. */
  void audit(SqlClient client) throws SQLException {
    for (String query : VIOLATIONS) {
      report("INCONSISTENT", client.run(query));
    }
    report(
        "INCONSISTENT",
        client.run(
            "SELECT 'copies of a replicated row differ' FROM account a JOIN currency c ON c.id = a.currency HAVING MIN(rate) <> MAX(rate) OR COUNT(*) <> "
                + ACCOUNTS));
    tally.count("audits");
  }

  /** Checks that a second session reads the same balances under an exported snapshot. */
  void auditExported(SqlClient exporter) throws SQLException {
    String begin = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY";
    String query = "SELECT id, balance FROM account ORDER BY id";
    String id = exporter.run(begin, "SELECT pg_export_snapshot()").getFirst();
    List<String> exported = exporter.run(query);
    List<String> imported;
    try {
      imported =
          SqlClient.runAt(exporter.url(), begin, "SET TRANSACTION SNAPSHOT '" + id + "'", query);
    } finally {
      exporter.run("COMMIT"); // If the exporter is gone, its error explains that of the importer.
    }
    if (!imported.equals(exported)) {
      tally.fail("INCONSISTENT", "exported " + exported + ", imported " + imported);
    }
    tally.count("exported snapshots");
  }

  /**
   * Has a node write every account, which needs all shards and finds any lock that was left behind.
   */
  static List<String> touchAll(String url) throws SQLException {
    return SqlClient.runAt(url, "UPDATE account SET balance = balance");
  }

  /**
   * Compares the latest ledger at a node with what the clients were told, and returns its receipts.
   */
  Set<String> checkLedger(String url) throws SQLException {
    Set<String> lost = new TreeSet<>(acknowledged);
    Set<String> stored = Set.copyOf(SqlClient.runAt(url, LATEST, "SELECT receipt FROM ledger"));
    lost.removeAll(stored);
    report("LOST", lost);
    report(
        "ABORTED BUT APPLIED",
        stored.stream().filter(receipt -> !possible.contains(receipt)).toList());
    return stored;
  }

  /**
   * Checks that routing by key finds exactly the rows that a scan finds, and returns their number.
   */
  int checkOwners(String url) throws SQLException {
    try (SqlClient client = new SqlClient(url)) {
      client.run(LATEST, "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
      audit(client);
      return checkOwners(client, "account", "id")
          + checkOwners(client, "ledger", "id")
          + checkOwners(client, "ledger", "payer");
    }
  }

  private int checkOwners(SqlClient client, String table, String key) throws SQLException {
    String rows = "SELECT id, SHARD_OF(t) FROM " + table + " t";
    List<String> unmatched = new ArrayList<>(client.run(rows));
    int count = unmatched.size();
    for (String value : client.run("SELECT DISTINCT " + key + " FROM " + table)) {
      for (String row : client.run(rows + " WHERE " + key + " = " + value)) {
        if (!unmatched.remove(row)) {
          unmatched.add("only by key: " + row);
        }
      }
    }
    report("WRONG OWNER", unmatched.stream().map(row -> table + " " + row).toList());
    return count;
  }

  private void report(String outcome, Collection<String> findings) {
    if (!findings.isEmpty()) {
      tally.fail(outcome, findings.toString());
    }
  }
}

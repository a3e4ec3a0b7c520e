package io.phenixdb.torture.sql;

import io.phenixdb.executor.session.Session;
import io.phenixdb.torture.campaign.SessionRows;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Accounts and transfers on different shards, with constraints across them. Each transfer changes
 * two balances and adds a row to the ledger. Thread-safe.
 */
final class Bank {
  private static final int ACCOUNTS = 40;
  private static final int OPENING_BALANCE = 1_000;
  private static final int RECEIPTS = 4_000;

  /** Each query returns no row in a consistent snapshot. */
  private static final List<String> VIOLATIONS =
      List.of(
          "SELECT 'total', SUM(balance), COUNT(*) FROM account HAVING SUM(balance) <> %s OR COUNT(*) <> %s"
              .formatted(ACCOUNTS * OPENING_BALANCE, ACCOUNTS),
          """
          SELECT 'balance', id FROM account a WHERE balance <> %s
            + (SELECT COALESCE(SUM(amount), 0) FROM ledger WHERE payee = a.id)
            - (SELECT COALESCE(SUM(amount), 0) FROM ledger WHERE payer = a.id)\
          """
              .formatted(OPENING_BALANCE),
          "SELECT 'id twice', id FROM ledger GROUP BY id HAVING COUNT(*) > 1",
          "SELECT 'receipt twice', receipt FROM ledger GROUP BY receipt HAVING COUNT(*) > 1",
          "SELECT 'orphan', id FROM note WHERE topic NOT IN (SELECT id FROM topic) OR tag NOT IN (SELECT id FROM tag)",
          "SELECT 'not found by key', COUNT(*) FROM account WHERE id IN (1, 7, 20, 33) HAVING COUNT(*) <> 4");

  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

  /** Creates the tables, without shards. */
  static void create(Session session) {
    Stream.of(
            "CREATE TABLE account (id INT PRIMARY KEY, balance BIGINT NOT NULL)",
            "CREATE TABLE ledger (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, receipt INT UNIQUE, payer INT REFERENCES account, payee INT REFERENCES account, amount INT)",
            "CREATE TABLE topic (id INT PRIMARY KEY)",
            "CREATE TABLE tag (id INT PRIMARY KEY)",
            "CREATE TABLE note (id INT PRIMARY KEY, topic INT REFERENCES topic ON DELETE CASCADE, tag INT REFERENCES tag)",
            "INSERT INTO account SELECT x, %s FROM generate_series(1, %s) AS g (x)"
                .formatted(OPENING_BALANCE, ACCOUNTS))
        .forEach(sql -> SessionRows.of(session, sql));
  }

  /** A statement that changes the shards or a distribution, or makes a checkpoint. */
  static String administration(Random random, int[] owners) {
    int shards = owners.length;
    return switch (shards == 0 ? 0 : random.nextInt(shards > 1 ? 12 : 9)) {
      case 0 -> "ALTER DATABASE ADD SHARDS " + (shards == 0 ? 2 : 1);
      case 1 -> "ALTER DATABASE SPLIT SHARD " + owners[random.nextInt(shards)];
      case 2, 3 ->
          "ALTER TABLE account SET DISTRIBUTED BY "
              + (random.nextInt(4) == 0 ? "(balance)" : "(id)");
      case 4 ->
          "ALTER TABLE ledger SET DISTRIBUTED BY "
              + List.of("(id)", "(payer)", "(receipt)").get(random.nextInt(3));
      case 5 -> "ALTER TABLE topic SET DISTRIBUTED BY (id)";
      case 6 ->
          "ALTER TABLE note SET DISTRIBUTED BY " + (random.nextBoolean() ? "(id)" : "(topic)");
      case 7 -> "ALTER TABLE tag SET DISTRIBUTED REPLICATED";
      case 8 -> "CHECKPOINT";
      case 9, 10 -> "ALTER DATABASE SET shard_groups = " + random.nextInt(1, shards + 1);
      default ->
          "ALTER DATABASE MERGE SHARDS %s, %s"
              .formatted(owners[0], owners[random.nextInt(1, shards)]);
    };
  }

  /** Commits a transfer. Receipts are drawn from few enough that some are taken already. */
  void transfer(Session session, Random random) {
    int payer = random.nextInt(1, ACCOUNTS + 1);
    int payee = random.nextInt(1, ACCOUNTS + 1);
    int amount = random.nextInt(100);
    SessionRows.of(
        session,
        random.nextBoolean()
            ? "BEGIN ISOLATION LEVEL REPEATABLE READ"
            : "BEGIN ISOLATION LEVEL READ COMMITTED");
    SessionRows.of(
        session,
        "UPDATE account SET balance = balance - %s WHERE id = %s".formatted(amount, payer));
    SessionRows.of(
        session,
        "UPDATE account SET balance = balance + %s WHERE id = %s".formatted(amount, payee));
    List<String> row =
        SessionRows.of(
            session,
            "INSERT INTO ledger (receipt, payer, payee, amount) VALUES (%s, %s, %s, %s) RETURNING id, receipt"
                .formatted(random.nextInt(RECEIPTS), payer, payee, amount));
    SessionRows.of(session, "COMMIT");
    acknowledged.addAll(row);
  }

  /** Inserts or deletes a parent or a child, racing with other sessions. */
  static void annotate(Session session, Random random) {
    int key = random.nextInt(3);
    SessionRows.of(
        session,
        switch (random.nextInt(8)) {
          case 0 -> "INSERT INTO topic VALUES (" + key + ")";
          case 1 -> "DELETE FROM topic WHERE id = " + key;
          case 2 -> "INSERT INTO tag VALUES (" + key + ")";
          case 3 -> "DELETE FROM tag WHERE id = " + key;
          case 4 -> "DELETE FROM note WHERE tag = " + key;
          default ->
              "INSERT INTO note VALUES (%s, %s, %s)"
                  .formatted(random.nextInt(20), key, random.nextInt(3));
        });
  }

  /** The transfers that were acknowledged so far, as rows of their id and receipt. */
  Set<String> acknowledged() {
    return Set.copyOf(acknowledged);
  }

  /** Continues from a recovered ledger. */
  void reset(Collection<String> ledger) {
    acknowledged.clear();
    acknowledged.addAll(ledger);
  }

  static List<String> ledger(Session session) {
    return SessionRows.of(session, "SELECT id, receipt FROM ledger");
  }

  /** What is inconsistent. Each query has a snapshot of its own. */
  static List<String> violations(Session session) {
    return VIOLATIONS.stream().flatMap(sql -> SessionRows.of(session, sql).stream()).toList();
  }
}

package io.phenixdb.torture.soak;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * Transfers under row security, and a job queue. No tenant's sum changes, and each job is done
 * once.
 */
final class Ledger {
  static final int TENANTS = 100;
  private static final int ACCOUNTS = 1_000;
  private static final int WAITING_JOBS = 1_000;

  private Ledger() {}

  static void create(Request request, boolean shards) throws SQLException {
    request.runLines(
        """
        CREATE TABLE account (tenant INT, id INT, balance BIGINT NOT NULL, PRIMARY KEY (tenant, id)) %1$s
        INSERT INTO account SELECT t, n, 0 FROM generate_series(0, %2$s - 1) a(t), generate_series(0, %3$s - 1) b(n)
        CREATE ROLE member
        GRANT SELECT, UPDATE ON account TO member
        ALTER TABLE account ENABLE ROW LEVEL SECURITY
        CREATE POLICY own ON account USING (tenant = CAST(current_setting('app.tenant') AS INT))
        CREATE TABLE job (id BIGSERIAL PRIMARY KEY, tenant INT NOT NULL)
        INSERT INTO job (tenant) SELECT n %% %2$s FROM generate_series(1, %4$s) g(n)
        """
            .formatted(shards ? "DISTRIBUTED BY (tenant)" : "", TENANTS, ACCOUNTS, WAITING_JOBS));
  }

  static List<Task> tasks() {
    return List.of(
        new Task("transfer", 2, Duration.ZERO, Ledger::transfer),
        new Task("job", 2, Duration.ZERO, Ledger::work),
        new Task("audit", 1, Duration.ofSeconds(1), Ledger::audit));
  }

  private static void beginAsTenant(Request request) throws SQLException {
    request.begin();
    request.run("SET LOCAL ROLE member");
    request.run(
        "SELECT set_config('app.tenant', ?, true)",
        Integer.toString(request.random().nextInt(TENANTS)));
  }

  /** The rows are locked in ascending order, so there is no deadlock to retry. */
  private static void transfer(Request request) throws SQLException {
    int first = request.random().nextInt(ACCOUNTS - 1);
    int amount = request.random().nextInt(-100, 100);
    String update = "UPDATE account SET balance = balance + ? WHERE id = ?";
    beginAsTenant(request);
    request.expect(1, update, amount, first);
    request.expect(1, update, -amount, request.random().nextInt(first + 1, ACCOUNTS));
    request.commit();
  }

  /** Each job queues its tenant's next one. */
  private static void work(Request request) throws SQLException {
    request.begin();
    List<String> job =
        request.run("SELECT id, tenant FROM job ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED");
    // All jobs of the statement's snapshot may have been done since.
    if (!job.isEmpty()) {
      request.expect(1, "DELETE FROM job WHERE id = ?", Long.parseLong(job.getFirst()));
      request.expect(1, "INSERT INTO job (tenant) VALUES (?)", Integer.parseInt(job.getLast()));
    }
    request.commit();
  }

  private static void audit(Request request) throws SQLException {
    request.expect(
        "",
        "SELECT tenant FROM account GROUP BY tenant HAVING sum(balance) <> 0 OR count(*) <> ?",
        ACCOUNTS);
    request.expect(
        TENANTS,
        "SELECT count(*) FROM (SELECT 1 FROM job GROUP BY tenant HAVING count(*) = ?) whole",
        WAITING_JOBS / TENANTS);
    beginAsTenant(request);
    request.expect(ACCOUNTS + " 0", "SELECT count(*), sum(balance) FROM account");
    request.commit();
  }
}

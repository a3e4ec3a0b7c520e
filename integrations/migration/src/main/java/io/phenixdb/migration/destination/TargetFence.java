package io.phenixdb.migration.destination;

import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** Makes the migrated tables of the target read-only, except for replica sessions. */
public record TargetFence(SqlConnection session, List<Table> tables) {
  private static final String FUNCTION = MigrationState.SCHEMA + ".fence()";
  private static final String SERIALIZATION_FAILURE = "40001";
  private static final int ATTEMPTS = 100;
  private static final int GRACE_POLLS = 30;
  private static final Duration POLL = Duration.ofMillis(100);

  /** On return, no transaction that writes to the tables can commit. */
  public void raise() throws SQLException {
    lower();
    retry(() -> {
      session.execute(
          """
          CREATE FUNCTION %s RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            RAISE EXCEPTION 'the migration was rolled back, and this database is read-only' USING ERRCODE = '25006';
          END $$\
          """
              .formatted(FUNCTION));
      for (Table table : tables) {
        String trigger =
            "CREATE TRIGGER %s BEFORE %s ON "
                + table.target().sql().replace("%", "%%")
                + " FOR EACH %s EXECUTE FUNCTION "
                + FUNCTION;
        session.execute(
            trigger.formatted("phenix_migration_rows", "INSERT OR UPDATE OR DELETE", "ROW"));
        session.execute(trigger.formatted("phenix_migration_truncate", "TRUNCATE", "STATEMENT"));
      }
    });
    endOlderTransactions();
    // A writer that is about to commit conflicts with this lock.
    for (Table table : tables) {
      retry(() -> {
        session.execute("SELECT n FROM phenix_migration.marker"); // opens the transaction
        session.execute("LOCK TABLE " + table.target().sql() + " IN EXCLUSIVE MODE");
      });
    }
  }

  /** Transactions with older snapshots do not see the triggers. They get a short time to end. */
  private void endOlderTransactions() throws SQLException {
    String open =
        "SELECT session_id, transaction_started_at FROM sys.sessions WHERE in_transaction AND COALESCE(application_name, '') <> 'phenix migrate'";
    Set<Row> older = new HashSet<>(session.rows(open));
    for (int poll = 0; poll < GRACE_POLLS && !older.isEmpty(); poll++) {
      LockSupport.parkNanos(POLL.toNanos());
      older.retainAll(session.rows(open));
    }
    for (Row transaction : older) {
      session.rows("SELECT pg_terminate_backend(" + transaction.number(0) + ")");
    }
  }

  public void lower() throws SQLException {
    retry(() -> session.execute("DROP FUNCTION IF EXISTS " + FUNCTION + " CASCADE"));
  }

  private void retry(SqlConnection.Work work) throws SQLException {
    for (int attempt = 1; ; attempt++) {
      try {
        session.transaction(work);
        return;
      } catch (SQLException e) {
        if (!SERIALIZATION_FAILURE.equals(e.getSQLState()) || attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }
}

package io.phenixdb.migration.destination;

import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import java.sql.SQLException;
import java.util.List;

/** Makes the migrated tables of the target read-only, except for replica sessions. */
public record TargetFence(SqlConnection session, List<Table> tables) {
  private static final String FUNCTION = MigrationState.SCHEMA + ".fence()";
  private static final String SERIALIZATION_FAILURE = "40001";
  private static final int ATTEMPTS = 100;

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
    // Transactions with older snapshots do not see the triggers. They conflict with this lock.
    for (Table table : tables) {
      retry(() -> {
        session.execute("SELECT n FROM phenix_migration.marker"); // opens the transaction
        session.execute("LOCK TABLE " + table.target().sql() + " IN EXCLUSIVE MODE");
      });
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

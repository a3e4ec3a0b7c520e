package io.phenixdb.tests.script;

import io.phenixdb.tests.script.Outcomes.Outcome;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.postgresql.copy.CopyOut;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/** Runs the blocks of a script through pgjdbc. Stateless. */
final class PostgresOutcomes {
  private PostgresOutcomes() {}

  /** A script goes on after an expected error, which on this port takes a savepoint. */
  static Outcome run(Connection connection, SqlScript.Block block) throws SQLException {
    BaseConnection driver = connection.unwrap(BaseConnection.class);
    boolean guarded =
        block.kind() == SqlScript.Kind.ERROR
            && driver.getTransactionState() == TransactionState.OPEN;
    if (guarded) {
      driver.execSQLUpdate("SAVEPOINT expected_error");
    }
    Outcome outcome = run(connection, block.sql());
    if (guarded && driver.getTransactionState() == TransactionState.FAILED) {
      driver.execSQLUpdate("ROLLBACK TO expected_error");
    }
    return outcome;
  }

  static Outcome run(Connection connection, String sql) throws SQLException {
    return sql.matches("(?s)COPY .* TO STDOUT.*")
        ? copyOut(connection.unwrap(BaseConnection.class), sql)
        : Outcomes.run(connection, sql);
  }

  private static Outcome copyOut(BaseConnection driver, String sql) {
    try {
      CopyOut copy = driver.getCopyAPI().copyOut(sql);
      List<String> records = new ArrayList<>();
      for (byte[] record = copy.readFromCopy(); record != null; record = copy.readFromCopy()) {
        records.add(new String(record, 0, record.length - 1, StandardCharsets.UTF_8));
      }
      return new Outcome("", "", -1, "", records);
    } catch (SQLException e) {
      return new Outcome(e.getSQLState(), e.getMessage(), -1, "", List.of());
    }
  }
}

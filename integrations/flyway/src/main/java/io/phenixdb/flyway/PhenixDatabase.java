package io.phenixdb.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.base.Database;
import org.flywaydb.core.internal.database.base.Table;
import org.flywaydb.core.internal.exception.FlywaySqlException;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;

/** Flyway's database adapter. A migration and its history entry are one transaction. */
final class PhenixDatabase extends Database<PhenixConnection> {
  /** The connections that were switched from the default level to READ COMMITTED. */
  private final List<Connection> switched = new ArrayList<>();

  PhenixDatabase(
      Configuration configuration,
      JdbcConnectionFactory connections,
      StatementInterceptor interceptor) {
    super(configuration, connections, interceptor);
  }

  /**
   * At READ COMMITTED, a migration that updates rows waits for the application instead of failing.
   */
  @Override
  protected PhenixConnection doGetConnection(Connection connection) {
    PhenixConnection opened = new PhenixConnection(this, connection);
    try {
      if (connection.getTransactionIsolation() == Connection.TRANSACTION_REPEATABLE_READ) {
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        switched.add(connection);
      }
    } catch (SQLException e) {
      throw new FlywaySqlException("Unable to set the isolation level", e);
    }
    return opened;
  }

  /** The connections may return to the application's pool. */
  @Override
  public void close() {
    try {
      for (Connection connection : switched) {
        if (!connection.isClosed()) {
          connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        }
      }
    } catch (SQLException e) {
      throw new FlywaySqlException("Unable to restore the isolation level", e);
    } finally {
      super.close();
    }
  }

  @Override
  public void ensureSupported(Configuration configuration) {
    // Every version is.
  }

  @Override
  public boolean supportsDdlTransactions() {
    return true;
  }

  @Override
  public String getBooleanTrue() {
    return "TRUE";
  }

  @Override
  public String getBooleanFalse() {
    return "FALSE";
  }

  @Override
  public boolean catalogIsSchema() {
    return false;
  }

  @Override
  public String getRawCreateScript(Table table, boolean baseline) {
    String first = baseline ? getBaselineStatement(table) + ";\n" : "";
    return """
    CREATE TABLE %1$s (
      "installed_rank" INT NOT NULL PRIMARY KEY,
      "version" VARCHAR(50),
      "description" VARCHAR(200) NOT NULL,
      "type" VARCHAR(20) NOT NULL,
      "script" VARCHAR(1000) NOT NULL,
      "checksum" INT,
      "installed_by" VARCHAR(100) NOT NULL,
      "installed_on" TIMESTAMP NOT NULL DEFAULT LOCALTIMESTAMP,
      "execution_time" INT NOT NULL,
      "success" BOOLEAN NOT NULL
    );
    %2$s\
    """
        .formatted(table, first);
  }
}

package io.phenixdb.documents;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Joins the thread's Spring transaction on a data source, if there is one. Only this class needs
 * {@code spring-jdbc}. Thread-safe.
 */
public final class SpringConnections implements Connections {
  private final DataSource source;
  private final Connections own;

  public SpringConnections(DataSource given) {
    // Transaction managers bind their connection to the proxy's target.
    this.source =
        given instanceof TransactionAwareDataSourceProxy proxy
            ? Objects.requireNonNull(proxy.getTargetDataSource())
            : given;
    this.own = new SourceConnections(source);
  }

  @Override
  public <T> T read(Work<T> work) throws SQLException {
    if (!inTransaction()) {
      return own.read(work);
    }
    Connection connection = DataSourceUtils.doGetConnection(source);
    try {
      return work.run(connection);
    } finally {
      DataSourceUtils.doReleaseConnection(connection, source);
    }
  }

  @Override
  public void write(Change change) throws SQLException {
    if (inTransaction()) {
      read(connection -> {
        change.run(connection);
        return connection;
      });
    } else {
      own.write(change);
    }
  }

  private boolean inTransaction() {
    return TransactionSynchronizationManager.isActualTransactionActive()
        && TransactionSynchronizationManager.hasResource(source);
  }
}

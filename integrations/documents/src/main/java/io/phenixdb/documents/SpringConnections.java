package io.phenixdb.documents;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * The connections of Spring's {@code TransactionAwareDataSourceProxy}, which join the thread's
 * transaction if there is one. Only Spring can tell that. It is asked by reflection, because
 * programs that use LangChain4j may lack it. Thread-safe.
 */
final class SpringConnections implements Connections {
  private static final String PROXY =
      "org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy";
  private static final String TRANSACTIONS =
      "org.springframework.transaction.support.TransactionSynchronizationManager";

  private final DataSource proxy;
  private final DataSource target;
  private final Connections own;
  private final Method isActive;
  private final Method isBound;

  SpringConnections(DataSource proxy) {
    this.proxy = proxy;
    try {
      Class<?> type = proxy.getClass();
      Class<?> transactions = Class.forName(TRANSACTIONS, true, type.getClassLoader());
      this.target = (DataSource) type.getMethod("getTargetDataSource").invoke(proxy);
      this.isActive = transactions.getMethod("isActualTransactionActive");
      this.isBound = transactions.getMethod("hasResource", Object.class);
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
    this.own = new SourceConnections(target);
  }

  static boolean isProxy(DataSource source) {
    for (Class<?> type = source.getClass(); type != null; type = type.getSuperclass()) {
      if (type.getName().equals(PROXY)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public <T> T read(Work<T> work) throws SQLException {
    if (!inTransaction()) {
      return own.read(work);
    }
    try (Connection connection = proxy.getConnection()) {
      return work.run(connection);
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

  /** Transaction managers bind their connection to the proxy's target. */
  private boolean inTransaction() {
    try {
      return (Boolean) isActive.invoke(null) && (Boolean) isBound.invoke(null, target);
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  private static LinkageError unsupported(ReflectiveOperationException cause) {
    return new LinkageError("this version of Spring is not supported", cause);
  }
}

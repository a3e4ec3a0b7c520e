package io.phenixdb.spring.ai;

import io.phenixdb.documents.Connections;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/** A database call. */
@FunctionalInterface
interface DatabaseWork<T> {
  T run() throws SQLException;

  /** Does it; an error is an {@link IllegalStateException} with the {@link SQLException}. */
  static <T> T run(DatabaseWork<T> work) {
    try {
      return work.run();
    } catch (SQLException e) {
      throw new IllegalStateException(e.getMessage() + " (SQLSTATE " + e.getSQLState() + ")", e);
    }
  }

  /** The connections of a data source, which join the thread's Spring transaction. */
  static Connections connections(DataSource source) {
    return Connections.of(
        source instanceof TransactionAwareDataSourceProxy
            ? source
            : new TransactionAwareDataSourceProxy(source));
  }
}

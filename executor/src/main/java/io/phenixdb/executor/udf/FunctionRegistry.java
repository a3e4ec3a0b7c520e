package io.phenixdb.executor.udf;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;

/**
 * The Java functions of one open database. All of its sessions may call them, in every schema.
 * Changes are not transactional, apply to the statements that start afterwards, and last until the
 * database closes. Thread-safe. The database implements it, and may add methods.
 */
public interface FunctionRegistry {
  /**
   * The registry of an embedded database.
   *
   * @throws SQLException 0A000 for a connection to a server
   */
  static FunctionRegistry of(Connection connection) throws SQLException {
    if (!connection.isWrapperFor(FunctionRegistry.class)) {
      throw new SQLFeatureNotSupportedException(
          "only an embedded database takes Java functions from a connection; for a server, put a"
              + " jar with a FunctionProvider into its folder extensions/",
          "0A000");
    }
    return connection.unwrap(FunctionRegistry.class);
  }

  /**
   * Adds all of some functions, or none. Each replaces the one with the same name and parameter
   * types. Those with the same name and other types are overloads.
   *
   * @throws SQLException 42602 for a name that is no plain identifier; 42723 for the name of a
   *     built-in function, or of a Java function of another kind; 42704 for an unknown type; 0A000
   *     on a node of a cluster; 08003 if the database is closed
   */
  void register(JavaFunction... functions) throws SQLException;

  /**
   * Removes all overloads of a name, even if views or indexes call them.
   *
   * @return whether there were any
   * @throws SQLException 0A000 on a node of a cluster; 08003 if the database is closed
   */
  boolean unregister(String name) throws SQLException;
}

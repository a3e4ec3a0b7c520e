package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.SQLClientInfoException;
import java.sql.SQLException;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** The client info properties of a connection. The database learns only the application's name. */
final class ClientInfo {
  private final PhenixConnection connection;
  private final Properties values = new Properties();

  ClientInfo(PhenixConnection connection) {
    this.connection = connection;
  }

  /** Sets a property, or clears it with null. */
  void set(String name, @Nullable String value) throws SQLClientInfoException {
    if (!PhenixDatabaseMetaData.CLIENT_INFO.contains(name)) {
      connection.warn("there is no client info property '" + name + "'");
      return;
    }
    if (name.equals(PhenixDatabaseMetaData.APPLICATION_NAME)) {
      try {
        connection.run(
            "SET application_name = '" + (value == null ? "" : value).replace("'", "''") + "'");
      } catch (SQLException e) {
        throw SqlErrors.clientInfo(e, name);
      }
    }
    if (value == null) {
      values.remove(name);
    } else {
      values.setProperty(name, value);
    }
  }

  /** Replaces all properties: those that are not given are cleared. */
  void replace(Properties properties) throws SQLClientInfoException {
    for (String name : values.stringPropertyNames()) {
      if (properties.getProperty(name) == null) {
        set(name, null);
      }
    }
    for (String name : properties.stringPropertyNames()) {
      set(name, properties.getProperty(name));
    }
  }

  Properties copy() throws SQLException {
    Properties copy = new Properties();
    copy.putAll(values);
    if (connection.getAutoCommit()) {
      // SET may have changed it. Without auto-commit, asking would begin a transaction.
      copy.setProperty(
          PhenixDatabaseMetaData.APPLICATION_NAME,
          String.valueOf(connection.query("SHOW application_name").get(0)[0]));
    }
    return copy;
  }
}

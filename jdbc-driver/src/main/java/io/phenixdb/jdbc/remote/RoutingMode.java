package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.url.ConnectionProperty;
import java.sql.SQLException;
import java.util.Properties;

/** The values of the connection property {@code routing}. */
public enum RoutingMode {
  /** Everything runs on the node that the connection was opened to. */
  OFF,
  /** Keyed statements in auto-commit mode are routed. */
  STATEMENTS,
  /** Also, a transaction runs on the node of its first statement. */
  TRANSACTIONS;

  /** The mode that some properties select; 08001 for an unknown one. */
  public static RoutingMode of(Properties properties) throws SQLException {
    String text = ConnectionProperty.ROUTING.in(properties).strip();
    for (RoutingMode mode : values()) {
      if (mode.name().equalsIgnoreCase(text)) {
        return mode;
      }
    }
    throw SqlErrors.of("08001", "routing is '" + text + "', not statements, transactions or off");
  }
}

package io.phenixdb.jdbc.rollout;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one of the databases. It opens on first use and again after a failure, and it
 * catches up with the application's session before each use. Confined to one thread, except for
 * {@link #current}.
 */
final class Link {
  private final Endpoint endpoint;
  private final CircuitBreaker breaker;
  private final Report report;
  private final int timeoutMillis;
  private volatile @Nullable Connection connection;
  private List<SessionSetting> applied = List.of();
  private boolean autoCommit = true;
  private boolean secondary;
  private boolean inTransaction;

  Link(Endpoint endpoint, CircuitBreaker breaker, Report report, int timeoutMillis) {
    this.endpoint = endpoint;
    this.breaker = breaker;
    this.report = report;
    this.timeoutMillis = timeoutMillis;
  }

  Endpoint endpoint() {
    return endpoint;
  }

  List<SessionSetting> applied() {
    return applied;
  }

  /** The connection, if it is open. */
  @Nullable Connection current() {
    return connection;
  }

  /** The connection as the primary, whose errors and delays the application sees. */
  Connection connection() throws SQLException {
    Connection open = connection;
    if (open == null) {
      open = opened(endpoint.connect());
    }
    if (secondary) {
      secondary = false;
      limitWaits(open, 0);
    }
    return open;
  }

  /** The connection as the secondary, or null if the database is unavailable. */
  @Nullable Connection tryConnection() {
    Connection open = connection;
    if (open != null && breaker.isOpen() && !inTransaction) {
      close();
      open = null;
    }
    if (open == null) {
      if (!breaker.admits(timeoutMillis)) {
        return null;
      }
      try {
        open = opened(endpoint.connect(timeoutMillis));
        breaker.reset();
      } catch (SQLException e) {
        breaker.trip();
        report.add("connection", "", describe(e, SqlTraits.write("")));
        return null;
      }
    }
    if (!secondary) {
      secondary = true;
      limitWaits(open, timeoutMillis);
    }
    return open;
  }

  private Connection opened(Connection open) {
    connection = open;
    applied = List.of();
    autoCommit = true;
    secondary = false;
    inTransaction = false;
    return open;
  }

  private void limitWaits(Connection open, int millis) {
    try {
      open.setNetworkTimeout(Runnable::run, millis);
    } catch (SQLException | AbstractMethodError e) {
      report.log(Level.FINE, "the " + endpoint + " has no network timeout");
    }
  }

  /** The query timeout for work whose result the application does not get. */
  int timeoutSeconds() {
    return (timeoutMillis + 999) / 1000;
  }

  /** Replays the settings that the connection lacks, and sets its commit mode. */
  @SuppressWarnings("ReferenceEquality") // Sessions are immutable, and most calls change nothing.
  void catchUp(Connection open, List<SessionSetting> session, boolean wantsAutoCommit)
      throws SQLException {
    if (session != applied) {
      // Outside a transaction, a later rollback cannot undo the settings.
      setAutoCommit(open, autoCommit || !inTransaction);
      for (SessionSetting setting : session) {
        if (!applied.contains(setting)) {
          setting.change().apply(open);
        }
      }
      applied = session;
    }
    setAutoCommit(open, wantsAutoCommit);
  }

  private void setAutoCommit(Connection open, boolean wanted) throws SQLException {
    if (autoCommit != wanted) {
      open.setAutoCommit(wanted);
      autoCommit = wanted;
    }
  }

  /** Notes that the application itself has brought the connection to this session. */
  void markApplied(List<SessionSetting> session) {
    applied = session;
  }

  /** Notes whether the connection takes part in the application's transaction. */
  void markInTransaction(boolean takesPart) {
    inTransaction = takesPart;
  }

  /** Ends the transaction, if the connection takes part in it. */
  void finish(boolean commit) throws SQLException {
    Connection open = connection;
    if (open == null || !inTransaction) {
      return;
    }
    inTransaction = false;
    if (autoCommit) {
      try (Statement statement = open.createStatement()) {
        statement.execute(commit ? "COMMIT" : "ROLLBACK");
      }
    } else if (commit) {
      open.commit();
    } else {
      open.rollback();
    }
  }

  /** Rolls back, or closes the connection if that fails. */
  void abandon() {
    try {
      finish(false);
    } catch (SQLException | RuntimeException e) {
      close();
    }
  }

  /** Recovers from a failure of the secondary, and returns its description for the report. */
  String failed(Exception failure, SqlTraits statement) {
    if (isBroken(failure)) {
      breaker.trip();
      close();
    }
    abandon();
    return describe(failure, statement);
  }

  private boolean isBroken(Exception failure) {
    String state = stateOf(failure);
    Connection open = connection;
    try {
      return state.startsWith("08") || state.startsWith("57P") || open == null || open.isClosed();
    } catch (SQLException e) {
      return true;
    }
  }

  static String stateOf(Exception failure) {
    return failure instanceof SQLException e && e.getSQLState() != null ? e.getSQLState() : "XX000";
  }

  private String describe(Exception failure, SqlTraits statement) {
    String summary = "the " + endpoint + " failed with SQLSTATE " + stateOf(failure);
    if (statement.mayHavePassword()) {
      return summary;
    }
    String line =
        endpoint.redact(String.valueOf(failure.getMessage())).lines().findFirst().orElse("");
    return summary + " (" + line.substring(0, Math.min(line.length(), 300)) + ")";
  }

  /** Closes the connection. Its database rolls back an open transaction. */
  void close() {
    Connection open = connection;
    connection = null;
    inTransaction = false;
    applied = List.of();
    try {
      if (open != null) {
        open.close();
      }
    } catch (SQLException | RuntimeException e) {
      report.log(Level.FINE, "cannot close a connection to the " + endpoint);
    }
  }
}

package io.phenixdb.migration.destination;

import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.RowConsumer;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The PhenixDB database of a migration. It keeps an embedded database open until it is closed.
 * {@link #connect} is thread-safe; everything else is confined to one thread.
 */
public final class Target implements AutoCloseable {
  private static final String PREFIX = "jdbc:phenix:";
  private static final String IN_USE = "55006";

  private final String url;
  private SqlConnection control;

  /** Opens a JDBC URL or a directory, which is created if it does not exist. */
  public Target(String urlOrDirectory) throws SQLException {
    this.url = url(urlOrDirectory);
    this.control = connect();
  }

  private static String url(String given) {
    if (given.startsWith("jdbc:") ? !given.startsWith(PREFIX) : given.contains("://")) {
      throw new MigrationException(
          "the target must be a directory, or a URL that starts with " + PREFIX);
    }
    return given.startsWith(PREFIX) ? given : PREFIX + given;
  }

  /** Whether the target is a server or a directory with files, so that opening it creates none. */
  public static boolean exists(String urlOrDirectory) {
    String place = url(urlOrDirectory).substring(PREFIX.length()).split(";", 2)[0];
    if (place.startsWith("//") || place.startsWith("mem:")) {
      return true;
    }
    String[] files = Path.of(place).toFile().list();
    return files != null && files.length > 0;
  }

  /** A new session that reads and prints values as PostgreSQL does. */
  public SqlConnection connect() throws SQLException {
    try {
      return new SqlConnection(
          DriverManager.getConnection(url),
          "SET catalog_names = 'postgresql'",
          "SET search_path = 'public'",
          "SET timezone = 'UTC'",
          "SET intervalstyle = 'postgres'",
          "SET datestyle = 'ISO, YMD'",
          "SET bytea_output = 'hex'",
          "SET statement_timeout = 0",
          "SET idle_in_transaction_session_timeout = 0",
          "SET synchronous_commit = 'on'",
          "SET application_name = 'phenix migrate'");
    } catch (SQLException e) {
      String hint =
          IN_USE.equals(e.getSQLState())
              ? ". Stop the other step or program, or use a server as the target, which steps can share."
              : "";
      throw new MigrationException(
          "cannot open the target: " + MigrationException.reason(e) + hint, e);
    }
  }

  /** A new session in which triggers do not fire and foreign keys do nothing. */
  public SqlConnection connectAsReplica() throws SQLException {
    return new SqlConnection(connect().jdbc(), "SET session_replication_role = 'replica'");
  }

  /** The session for definitions and the migration's state. */
  public SqlConnection control() {
    return control;
  }

  /** Replaces the control session. An embedded database without other sessions is reopened. */
  public void reconnect() throws SQLException {
    control.close();
    control = connect();
  }

  public boolean hasChangeFeed() throws SQLException {
    return control.row("SHOW change_feed").flag(0);
  }

  /** Enables the change feed, which needs a restart that only an embedded database gets here. */
  public void enableChangeFeed() throws SQLException {
    if (hasChangeFeed()) {
      return;
    }
    control.execute("ALTER SYSTEM SET change_feed = 'on'");
    if (!url.startsWith(PREFIX + "mem:")) {
      reconnect();
    }
    if (!hasChangeFeed()) {
      throw new MigrationException(
          "a rollback needs the target's change feed. It is enabled for the next start: restart the target, and run the step again.");
    }
  }

  public boolean has(TableName table) throws SQLException {
    return control
        .row("SELECT to_regclass(" + SqlText.literal(table.sql()) + ") IS NOT NULL")
        .flag(0);
  }

  /** The query for all rows of a table. */
  public static String allRows(Table table) {
    return "SELECT %s FROM %s%s"
        .formatted(SqlText.identifiers(table.columnNames()), table.only(), table.target().sql());
  }

  /** Streams the rows of a query in PostgreSQL's text form. */
  public static void read(SqlConnection session, String query, RowConsumer rows)
      throws SQLException {
    try (Statement statement = session.jdbc().createStatement()) {
      statement.setEscapeProcessing(false);
      ResultSet result = statement.executeQuery("COPY (" + query + ") TO STDOUT");
      while (result.next()) {
        rows.accept(Row.ofCopyLine(result.getString(1)));
      }
    }
  }

  @Override
  public void close() {
    control.close();
  }
}

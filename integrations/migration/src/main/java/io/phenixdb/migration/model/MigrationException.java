package io.phenixdb.migration.model;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** A failure whose message tells the user what happened and what to do. */
public final class MigrationException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The remedy when source and target cannot be brought into step again. */
  public static final String START_AGAIN = "Run the step abort, and copy into an empty target.";

  public MigrationException(String message) {
    super(message);
  }

  public MigrationException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** A value that cannot be migrated unchanged. The row needs only its key. */
  public static MigrationException ofValue(Table table, Column column, Row row, String reason) {
    return new MigrationException(
        "%s, column %s: %s".formatted(table.describe(row), column.sourceName(), reason));
  }

  /** A change of a table's definition while the migration runs. */
  public static MigrationException altered(TableName table, String how) {
    return new MigrationException(
        "table %s was altered on the source during the migration: %s. %s"
            .formatted(table, how, recopy(table)));
  }

  /** The remedy when one table is out of step. */
  public static String recopy(TableName table) {
    return "Run the step recopy with --table " + table + ".";
  }

  /** This failure of a change in the log, which only a new copy of its table gets past. */
  public MigrationException inLogOf(Table table) {
    return new MigrationException(
        getMessage()
            + ". Correct the row on the source if it is still there. "
            + recopy(table.source()),
        getCause());
  }

  /** The first line of a database's message, without the position in the statement. */
  public static String reason(Throwable failure) {
    return String.valueOf(failure.getMessage())
        .lines()
        .findFirst()
        .orElse("")
        .replaceFirst(" \\(line \\d+, column \\d+\\)", "");
  }

  /** Whether a failure, or its cause, is a lost or refused connection. */
  public static boolean isConnectionFailure(@Nullable Throwable failure) {
    if (failure == null) {
      return false;
    }
    String state = failure instanceof SQLException e ? String.valueOf(e.getSQLState()) : "";
    return state.startsWith("08")
        || state.startsWith("57P0")
        || isConnectionFailure(failure.getCause());
  }
}

package io.phenixdb.planner.statement.ddl.session;

import io.phenixdb.parser.statement.BackupDatabase;
import io.phenixdb.parser.statement.RestoreDatabase;
import io.phenixdb.parser.statement.VerifyBackup;
import io.phenixdb.parser.tree.OptionEntry;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.tier.RemoteStores;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.runtime.CalciteException;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlTimestampLiteral;
import org.apache.calcite.sql.SqlUnknownLiteral;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.TimestampString;

/** Plans BACKUP and RESTORE. Stateless. */
public final class BackupPlanner {
  private BackupPlanner() {}

  /** Plans BACKUP. */
  public static Command backup(BackupDatabase statement) {
    return new Command.BackupDatabase(place(statement.uri));
  }

  /** Plans VERIFY BACKUP. */
  public static Command verify(VerifyBackup statement) {
    return new Command.VerifyBackup(place(statement.uri));
  }

  /** Plans RESTORE. */
  public static Command restore(RestoreDatabase statement) {
    SqlNode directory = statement.directory;
    if (directory == null) {
      throw StatementErrors.unsupported(
          statement,
          "the open database cannot be replaced",
          "write RESTORE DATABASE FROM 'backup' TO 'new directory', then open that directory");
    }
    List<String> logFolders = new ArrayList<>();
    boolean skipsDestroyed = false;
    for (SqlNode node : statement.options) {
      OptionEntry option = (OptionEntry) node;
      String name = Options.name(option);
      if (name.equals("log") || name.equals("log_archive")) {
        logFolders.add(path(option, Options.text(option)));
      } else if (name.equals("destroyed_schemas") && Options.text(option).equals("empty")) {
        skipsDestroyed = true;
      } else {
        throw StatementErrors.at(
            option,
            SqlState.INVALID_ARGUMENT,
            "RESTORE has no option " + name + " = '" + Options.text(option) + "'",
            "the options are log and log_archive, which name folders with more of the log, and destroyed_schemas = 'empty'");
      }
    }
    SqlNode until = statement.until;
    return new Command.RestoreDatabase(
        place(statement.uri),
        folder(directory),
        logFolders,
        until == null ? null : millis(until),
        skipsDestroyed);
  }

  /** A folder, or the address of an object store, which the engine knows or does not. */
  private static String place(SqlNode node) {
    return node instanceof SqlCharStringLiteral literal
            && RemoteStores.isRemote(literal.getValueAs(String.class))
        ? literal.getValueAs(String.class)
        : folder(node);
  }

  private static String folder(SqlNode node) {
    if (node instanceof SqlCharStringLiteral literal) {
      return path(node, literal.getValueAs(String.class));
    }
    throw StatementErrors.unsupported(node, "a folder must be a string literal", null);
  }

  /** A path as it is, or of a file: URI; other schemes are object stores. */
  private static String path(SqlNode node, String text) {
    if (text.isBlank()) {
      throw StatementErrors.at(node, SqlState.INVALID_ARGUMENT, "the path of a folder is empty");
    }
    if (text.startsWith("file://")) {
      return text.substring("file://".length());
    }
    if (text.matches("[a-zA-Z][a-zA-Z0-9+.-]+://.*")) {
      throw StatementErrors.unsupported(
          node, "this cannot be in an object store", "give the path of a folder");
    }
    return text;
  }

  private static long millis(SqlNode node) {
    SqlLiteral literal = null;
    try {
      if (node instanceof SqlTimestampLiteral timestamp) {
        literal = timestamp;
      } else if (node instanceof SqlUnknownLiteral unknown) {
        literal = unknown.resolve(SqlTypeName.TIMESTAMP);
      }
    } catch (CalciteException | IllegalArgumentException e) {
      throw StatementErrors.at(
          node, SqlState.INVALID_DATETIME_FORMAT, node + " is no valid timestamp");
    }
    if (literal == null) {
      throw StatementErrors.at(
          node,
          SqlState.DATATYPE_MISMATCH,
          "UNTIL takes a timestamp",
          "write UNTIL TIMESTAMP '2026-01-31 12:00:00' (UTC)");
    }
    return Objects.requireNonNull(literal.getValueAs(TimestampString.class)).getMillisSinceEpoch();
  }
}

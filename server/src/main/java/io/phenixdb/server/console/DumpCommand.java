package io.phenixdb.server.console;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The command {@code .dump}: writes the steps of {@code sys.dump} and the rows that they ask for,
 * all from one snapshot. Rows are written as they arrive. Confined to the console's thread.
 */
final class DumpCommand {
  private final Console console;
  private final PrintWriter err;

  private record Step(
      @Nullable String statement, @Nullable String rowsQuery, @Nullable String warning) {}

  DumpCommand(Console console, PrintWriter err) {
    this.console = console;
    this.err = err;
  }

  /** Writes to the console's output, or with {@code > FILE} to a file. */
  void run(String argument) throws SQLException {
    if (argument.isEmpty()) {
      dump(console.out());
    } else if (argument.startsWith(">") && !argument.substring(1).isBlank()) {
      String name = argument.substring(1).strip();
      boolean quoted = name.length() > 1 && name.startsWith("'") && name.endsWith("'");
      toFile(quoted ? name.substring(1, name.length() - 1) : name);
    } else {
      throw new SQLException(
          "a dump is of the whole database; write .dump or .dump > FILE", "0A000");
    }
  }

  /** The file is replaced only by a complete dump, which only its owner may read. */
  private void toFile(String name) throws SQLException {
    try {
      Path file = Path.of(name).toAbsolutePath();
      Path partial =
          Files.createTempFile(
              Objects.requireNonNullElse(file.getParent(), file), ".dump", ".partial");
      try {
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(partial))) {
          dump(out);
        }
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(partial);
      }
    } catch (IOException | InvalidPathException e) {
      throw new SQLException("cannot write " + name + ": " + e.getMessage(), "58030", e);
    }
  }

  private void dump(PrintWriter out) throws SQLException {
    if (console.inTransaction()) {
      throw new SQLException(
          "a dump takes a snapshot of its own; end the transaction and turn auto-commit on",
          "25001");
    }
    try (Statement statement = console.connection().createStatement()) {
      statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
      try {
        List<Step> steps = steps(statement);
        out.print(
            "-- PhenixDB dump, format 2. Load it into an empty database: ./phenix sql DATABASE -f FILE\n");
        for (Step step : steps) {
          write(step, out);
        }
        out.print("-- End of the dump.\n");
      } finally {
        statement.execute("ROLLBACK");
      }
    }
    if (out.checkError()) {
      throw new SQLException("the dump could not be written completely", "58030");
    }
  }

  private static List<Step> steps(Statement statement) throws SQLException {
    List<Step> steps = new ArrayList<>();
    try (ResultSet rows =
        statement.executeQuery(
            "SELECT statement, rows_query, warning FROM sys.dump ORDER BY step")) {
      while (rows.next()) {
        steps.add(new Step(rows.getString(1), rows.getString(2), rows.getString(3)));
      }
    }
    return steps;
  }

  private void write(Step step, PrintWriter out) throws SQLException {
    if (step.warning() != null) {
      out.print("-- WARNING: " + step.warning() + "\n");
      err.println("warning: " + step.warning());
      err.flush();
    }
    if (step.statement() != null) {
      out.print(step.statement() + ";\n");
    }
    if (step.rowsQuery() != null) {
      var unused = console.copyTo(step.rowsQuery(), out);
      out.print("\\.\n");
    }
  }
}

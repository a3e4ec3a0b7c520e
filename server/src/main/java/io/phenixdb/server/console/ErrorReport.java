package io.phenixdb.server.console;

import io.phenixdb.jdbc.error.ErrorPosition;
import io.phenixdb.parser.text.SecretMasking;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Shows an error: SQLSTATE, message, and the line of the statement with a caret at the place. */
final class ErrorReport {
  /** Characters of a long line that are shown on each side of the place. */
  private static final int SHOWN_AROUND = 100;

  private ErrorReport() {}

  /**
   * Prints an error.
   *
   * @param source the script's name for the message, or empty at a terminal
   * @param firstLine line of the script on which the statement begins
   */
  static void print(
      PrintWriter err, SQLException failure, String statement, String source, int firstLine) {
    String state = failure.getSQLState() == null ? "HY000" : failure.getSQLState();
    Optional<ErrorPosition> position = ErrorPosition.of(failure.getMessage());
    if (!source.isEmpty()) {
      int line = firstLine + position.map(known -> known.line() - 1).orElse(0);
      err.print(source + ":" + line + ": ");
    }
    err.println("ERROR " + state + ": " + failure.getMessage());
    // The output of scripts ends up in logs.
    position
        .filter(_ -> SecretMasking.of(statement).equals(statement))
        .ifPresent(known -> printCaret(err, statement, known));
    err.flush();
  }

  private static void printCaret(PrintWriter err, String statement, ErrorPosition position) {
    List<String> lines = statement.lines().toList();
    if (position.line() > lines.size()) {
      return;
    }
    String line = lines.get(position.line() - 1);
    int column = Math.min(position.column() - 1, line.length());
    int from = line.length() <= 2 * SHOWN_AROUND ? 0 : Math.max(0, column - SHOWN_AROUND);
    int to = Math.min(line.length(), from + 2 * SHOWN_AROUND);
    String start = from > 0 ? "..." : "";
    line = start + line.substring(from, to) + (to < line.length() ? "..." : "");
    column += start.length() - from;
    String before = TextWidth.visible(line.substring(0, column)).replace("\\t", " ");
    err.println("  " + TextWidth.visible(line).replace("\\t", " "));
    err.println("  " + " ".repeat(TextWidth.of(before)) + "^");
  }
}

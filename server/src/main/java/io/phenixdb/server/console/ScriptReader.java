package io.phenixdb.server.console;

import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.parser.text.StatementEnds;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Splits a script into statements. Lines are fed one after the other, so that a terminal can tell
 * whether a statement is complete. Confined to a thread.
 *
 * <p>A line that begins with {@code !}, a backslash or a dot between statements is a command of the
 * console, as are the words help, exit and quit. The lines after a COPY FROM STDIN are its rows, up
 * to a line {@code \.}, even if the statement fails.
 */
final class ScriptReader {

  /** What a statement is. */
  enum Kind {
    SQL,
    COMMAND,
    /** A COPY with some of its rows; more follow. */
    ROWS,
    /** A COPY with the last of its rows. */
    LAST_ROWS
  }

  /**
   * A statement or a console command.
   *
   * @param text without the semicolon and without surrounding space
   * @param line one-based line of the script on which it begins
   * @param rows the next rows of a COPY; empty for other statements
   */
  record Statement(String text, int line, Kind kind, String rows) {
    Statement(String text, int line, Kind kind) {
      this(text, line, kind, "");
    }
  }

  private static final Pattern COMMAND =
      Pattern.compile("[!\\\\].*|\\.[a-z].*|(?i:help|exit|quit)\\s*;?", Pattern.DOTALL);

  private final StringBuilder pending = new StringBuilder();
  private StatementEnds ends = new StatementEnds();

  /** The opening of the string, name or comment that the last line left open; or empty. */
  private String unclosed = "";

  private boolean started;
  private int startLine;
  private int quoteLine;
  private int lineNumber;
  private @Nullable CopyRows rows;

  /** Statements that the line completes. */
  List<Statement> feed(String line) {
    lineNumber++;
    List<Statement> complete = new ArrayList<>();
    if (rows != null) {
      feedRow(rows, line, complete);
    } else if (!isOpen() && COMMAND.matcher(line.strip()).matches()) {
      complete.add(new Statement(line.strip(), lineNumber, Kind.COMMAND));
    } else {
      feedSql(line, complete);
    }
    return complete;
  }

  private void feedSql(String line, List<Statement> complete) {
    int lineStart = unclosed.length();
    String text = unclosed + line + '\n';
    SqlTokens token = new SqlTokens(text);
    while (rows == null && token.next()) {
      unclosed = token.unclosed();
      if (token.start() >= lineStart) {
        quoteLine = lineNumber;
      }
      if (ends.at(token)) {
        take(complete);
        continue;
      }
      if (!started && !token.isBlank()) {
        started = true;
        startLine = lineNumber;
      }
      if (started) {
        pending.append(text, Math.max(lineStart, token.start()), token.end());
      }
    }
  }

  private void feedRow(CopyRows copy, String line, List<Statement> complete) {
    if (copy.add(line) instanceof Statement part) {
      complete.add(part);
      rows = part.kind() == Kind.LAST_ROWS ? null : copy;
    }
  }

  private void take(List<Statement> complete) {
    String text = pending.toString().strip();
    pending.setLength(0);
    started = false;
    if (!text.isEmpty()) {
      rows = CopyRows.of(text, lineNumber);
      if (rows == null) {
        complete.add(new Statement(text, startLine, Kind.SQL));
      }
    }
  }

  /**
   * The statement that the end of the script completes, or null.
   *
   * @throws UnfinishedScriptException when the script ends inside quotes or a comment, or before
   *     the rows of a COPY have ended
   */
  @Nullable Statement end() throws UnfinishedScriptException {
    if (rows != null) {
      throw new UnfinishedScriptException(
          "the script ends before a line \\. ends the rows of COPY", rows.line());
    }
    if (!unclosed.isEmpty()) {
      throw new UnfinishedScriptException("the script ends inside " + openToken(), quoteLine);
    }
    List<Statement> last = new ArrayList<>();
    take(last);
    reset();
    return last.isEmpty() ? null : last.getFirst();
  }

  private String openToken() {
    return switch (unclosed.charAt(0)) {
      case '"' -> "a quoted name";
      case '$' -> "a text in dollar signs";
      case '/' -> "a comment";
      default -> "a text";
    };
  }

  /** Whether a statement has begun and not ended. */
  boolean isOpen() {
    return started || !unclosed.isEmpty() || rows != null;
  }

  /** Forgets what has begun. */
  void reset() {
    pending.setLength(0);
    ends = new StatementEnds();
    started = false;
    unclosed = "";
    rows = null;
  }
}

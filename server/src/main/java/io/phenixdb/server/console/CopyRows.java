package io.phenixdb.server.console;

import io.phenixdb.jdbc.spi.CopyPart;
import io.phenixdb.parser.text.TokenCursor;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the end of the rows of a COPY FROM STDIN in a script, and collects them in parts. Confined
 * to a thread.
 */
public final class CopyRows {
  /** A character has at most three bytes. */
  private static final int PART_CHARACTERS = CopyPart.BYTES / 3;

  private final String statement;
  private final boolean csv;
  private final int line;

  /** The byte-order mark says that the script has been decoded, whatever client_encoding is. */
  private final StringBuilder rows = new StringBuilder("\uFEFF");

  private boolean inQuotes;

  private CopyRows(String statement, TokenCursor options, int line) {
    this.statement = statement;
    this.csv = options.holdsAny(Set.of("csv"));
    this.line = line;
  }

  /** For a statement whose rows follow it; null for any other. */
  public static @Nullable CopyRows of(String statement, int line) {
    TokenCursor cursor = new TokenCursor(statement);
    return cursor.take("COPY") && cursor.skipPast("FROM", "STDIN")
        ? new CopyRows(statement, cursor, line)
        : null;
  }

  /** Adds a line; returns a part when there is enough for one, or the rows have ended. */
  ScriptReader.@Nullable Statement add(String text) {
    boolean ended = endsRows(text);
    if (!ended) {
      rows.append(text).append('\n');
    }
    if (!ended && rows.length() < PART_CHARACTERS) {
      return null;
    }
    ScriptReader.Kind kind = ended ? ScriptReader.Kind.LAST_ROWS : ScriptReader.Kind.ROWS;
    ScriptReader.Statement part =
        new ScriptReader.Statement(statement, line, kind, rows.toString());
    rows.setLength(0);
    return part;
  }

  /**
   * The offset behind the line that ends the rows in a whole script, or else the script's length.
   *
   * @param from the offset behind the statement's semicolon
   */
  public int endIn(String script, int from) {
    for (int start = script.indexOf('\n', from) + 1, end; start > 0; start = end + 1) {
      end = script.indexOf('\n', start);
      if (end >= 0 && endsRows(script.substring(start, end))) {
        return end;
      }
    }
    return script.length();
  }

  /** Takes the next line, and returns whether it is the end marker. */
  private boolean endsRows(String text) {
    boolean ended = text.strip().equals("\\.") && !inQuotes;
    boolean odd = (csv ? quotes(text) : backslashes(text)) % 2 == 1;
    inQuotes = csv ? inQuotes ^ odd : odd;
    return ended;
  }

  private static long quotes(String text) {
    return text.chars().filter(c -> c == '"').count();
  }

  /** Those at the end: an odd number hides the line end. */
  private static long backslashes(String text) {
    int end = text.length();
    while (end > 0 && text.charAt(end - 1) == '\\') {
      end--;
    }
    return text.length() - end;
  }

  /** The line of the statement. */
  int line() {
    return line;
  }
}

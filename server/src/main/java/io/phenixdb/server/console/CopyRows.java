package io.phenixdb.server.console;

import io.phenixdb.parser.text.TokenCursor;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Splits the rows of a COPY FROM STDIN into COPY statements of bounded size. Confined to a thread.
 */
final class CopyRows {
  /** A statement may have 16 MiB, of at most three bytes a character. */
  private static final int MOST_CHARACTERS = 4 << 20;

  private final String statement;
  private final boolean csv;
  private final boolean header;
  private final StringBuilder rows = new StringBuilder();
  private String firstRecord = "";
  private int line;
  private boolean inQuotes;
  private boolean ended;
  private boolean taken;

  private CopyRows(String statement, TokenCursor options, int line) {
    this.statement = statement;
    this.csv = options.holdsAny(Set.of("csv"));
    this.header = csv && options.holdsAny(Set.of("header"));
    this.line = line;
  }

  /** For a statement whose rows follow it; null for any other. */
  static @Nullable CopyRows of(String statement, int line) {
    TokenCursor cursor = new TokenCursor(statement);
    return cursor.take("COPY") && cursor.skipPast("FROM", "STDIN")
        ? new CopyRows(statement, cursor, line)
        : null;
  }

  /** Adds a line; returns a statement to run when there is enough, or the rows have ended. */
  @Nullable String add(String text, int lineNumber) {
    if (taken) {
      taken = false;
      line = lineNumber;
      rows.setLength(0);
      rows.append(firstRecord);
    }
    ended = text.strip().equals("\\.") && !inQuotes;
    if (!ended) {
      rows.append(text).append('\n');
      boolean odd = (csv ? quotes(text) : backslashes(text)) % 2 == 1;
      inQuotes = csv ? inQuotes ^ odd : odd;
      if (header && firstRecord.isEmpty() && !inQuotes) {
        firstRecord = rows.toString();
      }
    }
    taken = ended || !inQuotes && rows.length() > MOST_CHARACTERS;
    return taken ? statement + ";\n" + rows : null;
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

  /** Whether the end-of-data marker was read. */
  boolean ended() {
    return ended;
  }

  /** The line before the rows that were taken last. */
  int line() {
    return line;
  }
}

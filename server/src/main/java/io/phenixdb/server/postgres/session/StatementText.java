package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.parser.PhenixParser;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;

/**
 * A statement out of a client's text. The engine's parameters are question marks: each one stands
 * where the client had {@code $1} and so on, and all other characters stay where they were.
 *
 * @param sql as the engine takes it
 * @param parameters the number of the parameter at each question mark, from 1
 * @param offset how many characters of the client's text stand before it
 */
record StatementText(String sql, List<Integer> parameters, int offset) {
  StatementText {
    parameters = List.copyOf(parameters);
  }

  /** How many parameters the client has to give: the highest number. */
  int parameterCount() {
    return parameters.stream().mapToInt(Integer::intValue).max().orElse(0);
  }

  /**
   * A part that is a statement, too.
   *
   * @param start how many characters stand before it
   */
  StatementText part(String part, int start) {
    return new StatementText(part, parameters, offset + start);
  }

  /**
   * The statements of a text; none when it holds nothing but blanks and comments.
   *
   * @param numbered whether {@code $1} is a parameter
   */
  static List<StatementText> of(String text, boolean numbered) {
    if (text.indexOf(';') < 0 && (!numbered || text.indexOf('$') < 0) && startsPlainly(text)) {
      return List.of(new StatementText(text, List.of(), 0));
    }
    return new Cutter(text, numbered).cut();
  }

  private static boolean startsPlainly(String text) {
    return !text.isEmpty() && Character.isLetter(text.charAt(0));
  }

  /** Goes over a text once. */
  private static final class Cutter {
    private final String text;
    private final boolean numbered;
    private final SqlScanner scanner;
    private final List<StatementText> statements = new ArrayList<>();
    private final StringBuilder sql = new StringBuilder();
    private final List<Integer> parameters = new ArrayList<>();
    private int start;
    private int offset;
    private boolean filled;

    Cutter(String text, boolean numbered) {
      this.text = text;
      this.numbered = numbered;
      this.scanner = new SqlScanner(text);
    }

    List<StatementText> cut() {
      for (int at = 0; at < text.length(); ) {
        int end = scanner.next(at);
        SqlScanner.Part part = scanner.part();
        if (part == SqlScanner.Part.END && !scanner.inAtomicBody()) {
          finish(end);
        } else if (part == SqlScanner.Part.PARAMETER && numbered) {
          HeapLimits.requireFew(parameters.size(), "parameters in the statement");
          parameters.add(Integer.parseInt(text.substring(at + 1, end)));
          sql.append('?').repeat(' ', end - at - 1);
          filled = true;
        } else {
          requireShort(sql.length() + end - at);
          sql.append(text, at, end);
          filled |= part != SqlScanner.Part.SPACE;
        }
        at = end;
      }
      finish(text.length());
      return statements;
    }

    /** Before the text is copied. */
    private static void requireShort(int characters) {
      if (characters > PhenixParser.MAX_LENGTH_BYTES) {
        throw new DatabaseException(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "a statement is longer than "
                + PhenixParser.MAX_LENGTH_BYTES
                + " bytes; split it, use parameters, or load data with COPY");
      }
    }

    private void finish(int next) {
      if (filled) {
        HeapLimits.requireFew(statements.size(), "statements in the message");
        statements.add(new StatementText(sql.toString(), parameters, offset));
      }
      offset += text.codePointCount(start, next);
      sql.setLength(0);
      parameters.clear();
      filled = false;
      start = next;
    }
  }
}

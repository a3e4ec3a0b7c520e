package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.parser.text.StatementEnds;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;

/**
 * One statement of a client's text, with {@code $1} and so on replaced by question marks. All other
 * characters keep their positions.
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
   * The statements of a text; none when it holds nothing but blanks and comments.
   *
   * @param numbered whether {@code $1} is a parameter
   */
  static List<StatementText> of(String text, boolean numbered) {
    if (text.indexOf(';') < 0 && (!numbered || text.indexOf('$') < 0) && startsPlainly(text)) {
      return List.of(new StatementText(text, List.of(), 0));
    }
    return new Cutter(text, numbered && !definesParameters(text)).cut();
  }

  /** Whether {@code $1} belongs to the statement or routine that the text defines. */
  private static boolean definesParameters(String text) {
    return "SsIiUuDd".indexOf(text.isEmpty() ? ' ' : text.charAt(0)) < 0
        && new TokenCursor(text)
                .takeAny(
                    "PREPARE",
                    "CREATE FUNCTION",
                    "CREATE PROCEDURE",
                    "CREATE OR REPLACE FUNCTION",
                    "CREATE OR REPLACE PROCEDURE")
            != null;
  }

  private static boolean startsPlainly(String text) {
    return !text.isEmpty() && Character.isLetter(text.charAt(0));
  }

  /** Goes over a text once. */
  private static final class Cutter {
    private static final int MAX_PARAMETER_DIGITS = 5;

    private final String text;
    private final boolean numbered;

    private final List<StatementText> statements = new ArrayList<>();
    private final StringBuilder sql = new StringBuilder();
    private final List<Integer> parameters = new ArrayList<>();
    private int start;
    private int offset;
    private boolean filled;

    Cutter(String text, boolean numbered) {
      this.text = text;
      this.numbered = numbered;
    }

    List<StatementText> cut() {
      StatementEnds ends = new StatementEnds();
      for (SqlTokens token = new SqlTokens(text); token.next(); ) {
        int length = token.end() - token.start();
        if (ends.at(token)) {
          finish(token.end());
        } else if (numbered
            && token.kind() == SqlTokens.Kind.PARAMETER
            && length - 1 <= MAX_PARAMETER_DIGITS) {
          HeapLimits.requireFew(parameters.size(), "parameters in the statement");
          parameters.add(Integer.parseInt(text, token.start() + 1, token.end(), 10));
          sql.append('?').repeat(' ', length - 1);
          filled = true;
        } else {
          requireShort(sql.length() + length);
          sql.append(text, token.start(), token.end());
          filled |= !token.isBlank();
        }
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

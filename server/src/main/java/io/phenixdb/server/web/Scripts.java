package io.phenixdb.server.web;

import io.phenixdb.jdbc.error.ErrorPosition;
import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.parser.text.StatementEnds;
import io.phenixdb.server.console.CopyRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads the editor's text with the engine's lexer. Stateless. */
final class Scripts {
  private static final Set<String> QUERY_WORDS =
      Set.of("select", "with", "values", "table", "from");

  private Scripts() {}

  /** The offsets of a statement's first character, and behind its last. */
  record Span(int start, int end) {}

  /**
   * The text that runs in the place of a statement.
   *
   * @param shift how much further behind the statement's tokens stand in it
   */
  record Text(String sql, int shift) {
    /** The offset in the original statement of a position in this text. */
    int offsetOf(ErrorPosition position) {
      int offset = 0;
      for (int line = 1; line < position.line(); line++) {
        offset = sql.indexOf('\n', offset) + 1;
      }
      return Math.max(0, offset + position.column() - 1 - shift);
    }
  }

  /**
   * The statements of a script, without their semicolons. A COPY FROM STDIN includes its rows. What
   * is not closed extends to the end, where running it reports the error.
   */
  static List<Span> split(String script) {
    List<Span> spans = new ArrayList<>();
    for (int from = 0; from < script.length(); ) {
      from = splitUpToRows(script, from, spans);
    }
    return spans;
  }

  /** Adds statements up to the first one with rows, and returns the offset behind those. */
  private static int splitUpToRows(String script, int from, List<Span> spans) {
    SqlTokens token = new SqlTokens(script.substring(from));
    StatementEnds ends = new StatementEnds();
    int start = -1;
    int end = 0;
    while (token.next()) {
      if (!ends.at(token)) {
        if (!token.isBlank() || !token.unclosed().isEmpty()) {
          start = start < 0 ? from + token.start() : start;
          end = from + token.end();
        }
      } else if (start >= 0) {
        if (CopyRows.of(script.substring(start, end), 0) instanceof CopyRows rows) {
          spans.add(new Span(start, rows.endIn(script, from + token.end())));
          return spans.getLast().end();
        }
        spans.add(new Span(start, end));
        start = -1;
      }
    }
    if (start >= 0) {
      spans.add(new Span(start, end));
    }
    return script.length();
  }

  /** Shows the plan of a statement and runs nothing, even if it begins with EXPLAIN ANALYZE. */
  static Text planOf(String statement) {
    SqlTokens token = new SqlTokens(statement);
    token.nextSignificant();
    while (token.is("EXPLAIN") || isAnalyze(token) || token.is("VERBOSE")) {
      token.nextSignificant();
      if (token.is('(') && !beginsQuery(token.copy())) {
        while (!token.is(')') && token.nextSignificant()) {}
        token.nextSignificant();
      }
    }
    return replaceStart(statement, token.start(), "EXPLAIN (FORMAT NATIVE) ");
  }

  /** The statement itself, except that a plain EXPLAIN ANALYZE gives a tree that can be drawn. */
  static Text toRun(String statement) {
    SqlTokens token = new SqlTokens(statement);
    boolean analyzes =
        token.nextSignificant()
            && token.is("EXPLAIN")
            && token.nextSignificant()
            && isAnalyze(token)
            && token.nextSignificant()
            && !token.is("VERBOSE");
    return analyzes
        ? replaceStart(statement, token.start(), "EXPLAIN (ANALYZE, FORMAT NATIVE) ")
        : new Text(statement, 0);
  }

  private static boolean isAnalyze(SqlTokens token) {
    return token.is("ANALYZE") || token.is("ANALYSE");
  }

  private static boolean beginsQuery(SqlTokens parenthesis) {
    parenthesis.nextSignificant();
    return parenthesis.is('(') || QUERY_WORDS.contains(parenthesis.identifier());
  }

  private static Text replaceStart(String statement, int length, String start) {
    return new Text(start + statement.substring(length), start.length() - length);
  }
}

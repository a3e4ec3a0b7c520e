package io.phenixdb.parser;

import io.phenixdb.parser.text.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * The text of a COPY FROM STDIN, whose rows begin on the line after its semicolon. The rows are not
 * SQL, so the grammar must not see them.
 *
 * @param statement with what goes before it, so that positions count from the text's beginning
 * @param data the rows
 */
record CopyText(String statement, String data) {

  /** The parts of a text that is such a statement and has rows; null for any other. */
  static @Nullable CopyText of(String sql) {
    SqlTokens token = new SqlTokens(sql);
    if (!token.nextSignificant() || !token.is("COPY")) {
      return null;
    }
    boolean afterFrom = false;
    boolean fromStdin = false;
    while (token.nextSignificant() && !token.is(';')) {
      fromStdin |= afterFrom && token.is("STDIN");
      afterFrom = token.is("FROM");
    }
    if (!fromStdin || !token.is(';')) {
      return null;
    }
    int lineEnd = sql.indexOf('\n', token.end());
    return new CopyText(
        sql.substring(0, token.start()), lineEnd < 0 ? "" : sql.substring(lineEnd + 1));
  }
}

package io.phenixdb.planner.printer.dump;

import io.phenixdb.parser.text.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * One step of a dump.
 *
 * @param statement without its semicolon; null for a step that is only a warning
 * @param rowsQuery for a COPY FROM STDIN, the COPY TO STDOUT that returns its rows; else null
 * @param warning what the dump leaves out, or null
 */
public record DumpStep(
    @Nullable String statement, @Nullable String rowsQuery, @Nullable String warning) {

  static DumpStep of(String statement) {
    return new DumpStep(withText(statement), null, null);
  }

  /** A stored cast to TEXT says VARCHAR, which a client's statement would take literally. */
  private static String withText(String statement) {
    StringBuilder text = new StringBuilder();
    for (SqlTokens token = new SqlTokens(statement); token.next(); ) {
      text.append(statement.startsWith(" AS VARCHAR)", token.start() - 4) ? "TEXT" : token.text());
    }
    return text.toString();
  }

  static DumpStep warning(String sentence) {
    return new DumpStep(null, null, sentence.replace('\n', ' ').replace('\r', ' '));
  }
}

package io.phenixdb.planner.printer.dump;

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
    return new DumpStep(statement, null, null);
  }

  static DumpStep warning(String sentence) {
    return new DumpStep(null, null, sentence.replace('\n', ' ').replace('\r', ' '));
  }
}

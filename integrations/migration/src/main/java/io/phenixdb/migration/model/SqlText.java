package io.phenixdb.migration.model;

import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Names and strings in the SQL of PhenixDB and PostgreSQL. */
public final class SqlText {
  private SqlText() {}

  public static String identifier(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  public static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  /** The quoted names, separated by commas. */
  public static String identifiers(List<String> names) {
    return join(names, SqlText::identifier, ", ");
  }

  public static <T> String join(List<T> items, Function<T, String> text, String separator) {
    return items.stream().map(text).collect(Collectors.joining(separator));
  }

  /** A list of parameter markers. */
  public static String markers(int count) {
    return String.join(", ", Collections.nCopies(count, "?"));
  }
}

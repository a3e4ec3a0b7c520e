package io.phenixdb.parser.routine;

import io.phenixdb.parser.text.TokenCursor;
import java.util.ArrayList;
import java.util.List;

/**
 * A statement within the body of a routine, as text: it is planned when it first runs. An
 * expression is the query {@code SELECT expression}.
 *
 * @param line where it begins in the body, from 1
 */
public record Sql(String text, int line) {
  /** The query that computes an expression. */
  public static Sql ofExpression(String expression, int line) {
    return new Sql("SELECT " + expression, line);
  }

  /** The parts of the name that an expression consists of; empty for any other expression. */
  public List<String> name() {
    TokenCursor reader = new TokenCursor(text);
    if (!reader.take("SELECT") || !reader.seesAnyName()) {
      return List.of();
    }
    List<String> names = new ArrayList<>(List.of(reader.name()));
    while (reader.take(".") && reader.seesAnyName()) {
      names.add(reader.name());
    }
    return reader.atEnd() ? names : List.of();
  }
}

package io.phenixdb.planner.plan.command;

import java.util.List;

/**
 * A statement that PREPARE has named.
 *
 * @param sql its canonical text, in which the parameters are the names {@code $1}, {@code $2}, ...
 * @param types types of the first parameters, in SQL
 * @param parameters how many there are
 */
public record NamedStatement(String sql, List<String> types, int parameters) {
  public NamedStatement {
    types = List.copyOf(types);
  }
}

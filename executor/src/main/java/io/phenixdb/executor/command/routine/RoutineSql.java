package io.phenixdb.executor.command.routine;

import io.phenixdb.parser.routine.Sql;

/**
 * A text that a routine runs.
 *
 * @param limit after how many rows a query stops making calls and taking locks, or {@link
 *     #ALL_ROWS}
 */
record RoutineSql(Sql sql, Origin origin, int limit) {
  /** The limit of a statement that runs to its end. */
  static final int ALL_ROWS = 0;

  /** Where a text comes from. */
  enum Origin {
    EXPRESSION,
    STATEMENT,
    EXECUTE
  }

  static RoutineSql ofExpression(Sql sql) {
    return new RoutineSql(sql, Origin.EXPRESSION, ALL_ROWS);
  }

  /** The same text on any line. */
  RoutineSql anywhere() {
    return new RoutineSql(new Sql(sql.text(), 0), origin, limit);
  }
}

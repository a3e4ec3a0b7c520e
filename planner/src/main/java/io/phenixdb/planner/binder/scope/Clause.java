package io.phenixdb.planner.binder.scope;

import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import org.apache.calcite.sql.SqlNode;

/** The clause that contains an expression. This decides which kinds of functions it may call. */
public enum Clause {
  SELECT("the select list", true, true, true),
  ORDER_BY("ORDER BY", true, true, true),
  QUALIFY("QUALIFY", true, true, false),
  HAVING("HAVING", true, false, false),
  GROUP_BY("GROUP BY", false, false, true),
  WHERE("WHERE", false, false, false),
  JOIN("a join condition", false, false, false),
  FROM("FROM", false, false, false),
  LIMIT("LIMIT and OFFSET", false, false, false),
  VALUES("VALUES", false, false, false),
  AGGREGATE("the arguments of an aggregate", false, false, false),
  WINDOW("a window function or its window", true, false, false),
  CONDITIONAL("CASE and COALESCE", true, true, false),
  ROW("an expression over one row", false, false, false);

  private final String description;
  private final boolean aggregates;
  private final boolean windows;
  private final boolean setFunctions;

  Clause(String description, boolean aggregates, boolean windows, boolean setFunctions) {
    this.description = description;
    this.aggregates = aggregates;
    this.windows = windows;
    this.setFunctions = setFunctions;
  }

  /** Raises 42803 unless an aggregate may stand here. */
  public void requireAggregates(SqlNode call) {
    require(aggregates, call, SqlState.GROUPING_ERROR, "aggregate functions");
  }

  /** Raises 42P20 unless a window function may stand here. */
  public void requireWindows(SqlNode call) {
    require(
        windows,
        call,
        this == AGGREGATE ? SqlState.GROUPING_ERROR : SqlState.WINDOWING_ERROR,
        "window functions");
  }

  /** Raises 0A000 unless a set-returning function may stand here. */
  public void requireSetFunctions(SqlNode call) {
    require(setFunctions, call, SqlState.FEATURE_NOT_SUPPORTED, "set-returning functions");
  }

  private void require(boolean allowed, SqlNode call, SqlState state, String functions) {
    if (!allowed) {
      throw StatementErrors.at(call, state, functions + " are not allowed in " + description);
    }
  }

  /** Whether expressions here are computed for groups if the query has any. */
  public boolean followsGrouping() {
    return aggregates;
  }

  /** The same place in a part that is only evaluated under a condition. */
  Clause conditional() {
    return setFunctions && aggregates ? CONDITIONAL : this;
  }
}

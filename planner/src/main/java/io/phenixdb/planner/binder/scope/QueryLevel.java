package io.phenixdb.planner.binder.scope;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWindow;
import org.jspecify.annotations.Nullable;

/**
 * The calls that are computed below the select list of one SELECT: aggregates, window functions and
 * set-returning functions. Each result is a column with an id of its own, and equal calls share it.
 * Confined to one thread.
 */
public final class QueryLevel {
  private final Map<AggregateUse, RexInputRef> aggregates = new LinkedHashMap<>();
  private final Map<RexNode, RexInputRef> windows = new LinkedHashMap<>();
  private final Map<RexNode, RexInputRef> arrays = new LinkedHashMap<>();
  private final Map<Integer, SqlNode> uses = new HashMap<>();
  private final Map<String, SqlWindow> namedWindows = new HashMap<>();
  private @Nullable Gaps gaps;

  /** The gap filling of the query, or null. */
  public @Nullable Gaps gaps() {
    return gaps;
  }

  /** Makes the query one that fills gaps, before its expressions are bound. */
  public void setGaps(Gaps gaps) {
    this.gaps = gaps;
  }

  /** The aggregates and their results. */
  public Map<AggregateUse, RexInputRef> aggregates() {
    return aggregates;
  }

  /** The calls with OVER and their results. */
  public Map<RexNode, RexInputRef> windows() {
    return windows;
  }

  /** The arrays that set-returning functions make, and the columns of their elements. */
  public Map<RexNode, RexInputRef> arrays() {
    return arrays;
  }

  /** The windows of the WINDOW clause by their names. */
  public Map<String, SqlWindow> namedWindows() {
    return namedWindows;
  }

  /** Where columns are first named outside of aggregates, by their ids. */
  public Map<Integer, SqlNode> uses() {
    return uses;
  }
}

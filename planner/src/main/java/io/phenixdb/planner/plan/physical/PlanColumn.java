package io.phenixdb.planner.plan.physical;

import io.phenixdb.storage.column.type.DataType;

/** A column of an operator's output. Its type has no collation: operators compare bytes. */
public record PlanColumn(String name, DataType type, boolean nullable) {
  public PlanColumn {
    type = type.uncollated();
  }

  /** The column as an outer join returns it. */
  public PlanColumn orNull() {
    return new PlanColumn(name, type, true);
  }
}

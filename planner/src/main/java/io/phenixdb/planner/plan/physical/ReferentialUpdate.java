package io.phenixdb.planner.plan.physical;

import java.util.List;

/**
 * The follow-up work for the rows that a referential action changes. All expressions are over the
 * columns of the table.
 *
 * @param row the whole row to store, with defaults and generated columns computed
 * @param checks conditions on that row
 */
public record ReferentialUpdate(List<Expression> row, List<ModifyPlan.Check> checks) {
  public ReferentialUpdate {
    row = List.copyOf(row);
    checks = List.copyOf(checks);
  }
}

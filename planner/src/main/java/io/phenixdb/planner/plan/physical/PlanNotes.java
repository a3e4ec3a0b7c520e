package io.phenixdb.planner.plan.physical;

import java.util.List;

/**
 * What EXPLAIN shows of an operator beside its own fields.
 *
 * @param estimatedRows the planner's estimate of the output
 * @param cost the planner's estimate of the cost of the operator with its inputs, in abstract units
 * @param remarks sentences: why an index is used, or why one is not
 * @param signatures identify the table filter or the join equalities that the operator applies,
 *     whatever their values
 */
public record PlanNotes(
    double estimatedRows, double cost, List<String> remarks, List<Long> signatures) {
  public PlanNotes {
    signatures = List.copyOf(signatures);
    remarks = List.copyOf(remarks);
  }

  /** The notes of an operator without signatures. */
  public PlanNotes(double estimatedRows, double cost, List<String> remarks) {
    this(estimatedRows, cost, remarks, List.of());
  }
}

package io.phenixdb.planner.physical;

import java.util.List;

/**
 * What EXPLAIN shows of an operator beside its own fields.
 *
 * @param estimatedRows the planner's estimate of the output
 * @param cost the planner's estimate of the cost of the operator with its inputs, in abstract units
 * @param remarks sentences: why an index is used, or why one is not
 * @param signature identifies the filter of a table that the operator applies, whatever its values;
 *     0 for none
 */
public record PlanNotes(double estimatedRows, double cost, List<String> remarks, long signature) {
  public PlanNotes {
    remarks = List.copyOf(remarks);
  }

  /** The notes of an operator that filters no table. */
  public PlanNotes(double estimatedRows, double cost, List<String> remarks) {
    this(estimatedRows, cost, remarks, 0);
  }
}

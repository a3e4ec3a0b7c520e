package io.phenixdb.planner.optimizer.selectivity;

import java.util.List;
import java.util.function.ToDoubleFunction;

/** The estimates of a plan that depend on the values of its parameters. Immutable. */
public final class ValueEstimates {
  /** For a plan that suits all values. */
  public static final ValueEstimates NONE = new ValueEstimates(List.of());

  /** An estimate that changes by more than this factor may call for another plan. */
  private static final double TOLERANCE = 8;

  /** All estimates of fewer rows count as equal. */
  private static final double FEW_ROWS = 16;

  private final List<Estimate> estimates;

  /**
   * The share of a table's rows that pass a condition.
   *
   * @param planned the share for the values that the plan was chosen for
   */
  record Estimate(ToDoubleFunction<List<Object>> share, double tableRows, double planned) {}

  ValueEstimates(List<Estimate> estimates) {
    this.estimates = estimates;
  }

  /** Whether other values select about as many rows. */
  public boolean holdFor(List<Object> values) {
    for (Estimate estimate : estimates) {
      double planned = Math.max(FEW_ROWS, estimate.planned * estimate.tableRows);
      double now = Math.max(FEW_ROWS, estimate.share.applyAsDouble(values) * estimate.tableRows);
      if (now > planned * TOLERANCE || planned > now * TOLERANCE) {
        return false;
      }
    }
    return true;
  }
}

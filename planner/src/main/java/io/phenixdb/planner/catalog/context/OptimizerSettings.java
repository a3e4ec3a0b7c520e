package io.phenixdb.planner.catalog.context;

import io.phenixdb.planner.catalog.statistics.Perturbation;

/**
 * The settings that decide which rules run, and whether their results are checked.
 *
 * @param rewrites whether optional rules run
 * @param verification whether plans and batches are checked; always with a perturbation
 */
public record OptimizerSettings(boolean rewrites, boolean verification, Perturbation perturbation) {
  /** All rules, and no checks. */
  public static final OptimizerSettings DEFAULT =
      new OptimizerSettings(true, false, Perturbation.NONE);

  public OptimizerSettings {
    verification |= perturbation.isActive();
  }

  /** Whether a statement gets the plan that is estimated to be the best. */
  public boolean choosesBestPlans() {
    return rewrites && !perturbation.isActive();
  }
}

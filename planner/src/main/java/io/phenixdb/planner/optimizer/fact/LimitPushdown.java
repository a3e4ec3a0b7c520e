package io.phenixdb.planner.optimizer.fact;

import org.apache.calcite.rel.core.Project;

/**
 * Decides whether a limit may move below a projection. Every rule that turns a limit into a search,
 * an ordered scan or a remote limit asks here. Stateless.
 */
public final class LimitPushdown {

  private LimitPushdown() {}

  /**
   * Whether a projection gives the same values for a row when other rows are left out of its input.
   * A window function does not. A volatile expression does: as in PostgreSQL, it need not be
   * computed for rows that the limit discards. Set-returning functions are joins, not projections.
   */
  public static boolean passes(Project project) {
    return !project.containsOver();
  }
}

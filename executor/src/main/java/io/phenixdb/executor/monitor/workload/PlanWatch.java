package io.phenixdb.executor.monitor.workload;

import io.phenixdb.executor.operator.explain.QueryProfile;
import io.phenixdb.planner.catalog.statistics.Corrections;
import io.phenixdb.planner.catalog.statistics.TableStatistics;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import org.jspecify.annotations.Nullable;

/** Reports one execution to the learner of its statement. Confined to the session. */
public final class PlanWatch {
  private final PlanLearner learner;
  private final PhysicalPlan plan;
  private final Corrections used;
  private final @Nullable QueryProfile profile;
  private final TableStatistics tables;

  PlanWatch(
      PlanLearner learner,
      PhysicalPlan plan,
      Corrections used,
      boolean profiled,
      TableStatistics tables) {
    this.learner = learner;
    this.plan = plan;
    this.used = used;
    this.profile = profiled ? new QueryProfile() : null;
    this.tables = tables;
  }

  /** Where the operators are to count; null if only the time matters. */
  public @Nullable QueryProfile profile() {
    return profile;
  }

  /**
   * Reports the end of the execution.
   *
   * @param counters get the reads that were counted in the profile
   * @param complete whether all rows of the result were read
   */
  public void succeeded(SessionCounters counters, long nanos, boolean complete, long nowMillis) {
    if (profile == null) {
      learner.timed(used, nanos, nowMillis);
    } else {
      profile.forEachScan(counters::add);
      learner.profiled(used, PlanObservation.of(plan, profile, complete, tables), nanos, nowMillis);
    }
  }

  /** Reports that the execution has failed. */
  public void failed(long nanos, long nowMillis) {
    learner.failed(used, nanos, nowMillis);
  }
}

package io.phenixdb.executor.connection;

import io.phenixdb.executor.explain.QueryProfile;
import io.phenixdb.executor.workload.PlanLearner;
import io.phenixdb.executor.workload.PlanObservation;
import io.phenixdb.planner.physical.PhysicalPlan;
import io.phenixdb.planner.statistics.Corrections;

/** The profile of one execution of a query, for its learner. Confined to the session. */
record PlanWatch(
    SessionServices services,
    PlanLearner learner,
    PhysicalPlan plan,
    Corrections used,
    QueryProfile profile) {

  void succeeded(long nanos, boolean complete) {
    PlanObservation seen = services.learning().observe(plan, profile, complete);
    learner.executed(used, seen, nanos, services.clock().millis());
  }

  void failed(long nanos) {
    learner.failed(used, nanos, services.clock().millis());
  }
}

package io.phenixdb.executor.system;

import io.phenixdb.executor.monitor.tuning.Advice;
import io.phenixdb.executor.monitor.tuning.Advisor;
import io.phenixdb.executor.monitor.tuning.DecisionLog;
import io.phenixdb.executor.monitor.workload.PlanLearning;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.planner.plan.verification.PlanCoverage;

/** The rows of the advisor, the tuner and verification mode. */
public record TuningRows(
    Advisor advisor, DecisionLog log, PlanLearning learning, PlanCoverage coverage) {
  private static final double NANOS_PER_MILLI = 1e6;

  void advice(SystemRows.Reading reading, RowSink sink) {
    for (Advice advice : advisor.advise(reading.catalog(), reading.execution()::checkCancelled)) {
      sink.add(
          advice.statement(),
          advice.reason(),
          advice.expectedSaving(),
          advice.unit(),
          advice.table().schema(),
          advice.table().name(),
          advice.automatic());
    }
  }

  void planCoverage(RowSink sink) {
    coverage.counts().forEach((item, times) -> sink.add(item.kind(), item.name(), times));
  }

  void decisions(SystemRows.Reading reading, RowSink sink) {
    for (DecisionLog.Decision decision : log.all()) {
      DecisionLog.Times times = decision.times();
      sink.add(
          DateTimes.toLocal(decision.atMillis() * 1000, reading.execution().zone()),
          decision.statement(),
          decision.outcome(),
          decision.reason(),
          times == null ? null : times.withoutNanos() / NANOS_PER_MILLI,
          times == null ? null : times.withNanos() / NANOS_PER_MILLI,
          decision.subject() instanceof DecisionLog.Plan plan && decision.outcome().equals("kept")
              ? learning.exceptionSql(plan.queryId())
              : decision.undo());
    }
  }
}

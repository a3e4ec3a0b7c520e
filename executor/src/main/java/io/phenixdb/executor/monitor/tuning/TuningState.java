package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.executor.monitor.workload.Counters;
import io.phenixdb.executor.monitor.workload.StatementReport;
import io.phenixdb.executor.monitor.workload.StatementSample;
import io.phenixdb.executor.monitor.workload.TrackedStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The content of {@code tuning.json}: docs/formats/tuning.md. It has no values of statements. */
record TuningState(
    int format,
    List<StatementReport> statements,
    List<DecisionLog.Decision> decisions,
    List<BarredIndexes.Bar> bars,
    List<IdleIndex> idleIndexes) {

  static final int FORMAT = 1;

  /** For how long the tuner has seen no statement use one of its indexes. */
  record IdleIndex(long indexId, long millis) {}

  static TuningState of(
      Map<TrackedStatement, Counters> workload,
      List<DecisionLog.Decision> decisions,
      List<BarredIndexes.Bar> bars,
      Map<Long, Long> idleMillis) {
    List<StatementReport> statements = new ArrayList<>();
    workload.forEach((statement, totals) -> {
      StatementSample sample =
          statement.sample() instanceof StatementSample whole
              ? whole.withoutValues(statement.text())
              : null;
      if (StatementReport.of(statement, totals, sample) instanceof StatementReport report) {
        statements.add(report);
      }
    });
    List<IdleIndex> idle = new ArrayList<>();
    idleMillis.forEach((id, millis) -> idle.add(new IdleIndex(id, millis)));
    return new TuningState(FORMAT, statements, decisions, bars, idle);
  }
}

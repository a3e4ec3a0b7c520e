package io.phenixdb.executor.system;

import io.phenixdb.executor.monitor.tuning.Advice;
import io.phenixdb.executor.monitor.tuning.Advisor;
import io.phenixdb.executor.monitor.tuning.DecisionLog;
import io.phenixdb.executor.value.codec.DateTimes;

/** The rows of the advisor and the tuner. */
public record TuningRows(Advisor advisor, DecisionLog log) {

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

  void decisions(SystemRows.Reading reading, RowSink sink) {
    for (DecisionLog.Decision decision : log.all()) {
      sink.add(
          DateTimes.toLocal(decision.atMillis() * 1000, reading.execution().zone()),
          decision.statement(),
          decision.outcome(),
          decision.reason(),
          decision.withoutMillis(),
          decision.withMillis());
    }
  }
}

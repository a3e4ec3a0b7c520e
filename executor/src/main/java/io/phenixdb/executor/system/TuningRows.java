package io.phenixdb.executor.system;

import io.phenixdb.executor.cost.Costs;
import io.phenixdb.executor.tuning.Advisor;
import io.phenixdb.executor.tuning.DecisionLog;
import io.phenixdb.executor.value.DateTimes;

/** The rows of the advisor, the tuner and the cost report. */
public record TuningRows(Advisor advisor, DecisionLog log, Costs costs) {

  void costs(SystemRows.Reading reading, RowSink sink) {
    costs
        .usage(reading.catalog())
        .forEach((account, usage) ->
            sink.add(
                account.schema(),
                account.role(),
                usage.memoryBytes(),
                usage.diskBytes(),
                usage.objectBytes(),
                usage.requestsPerHour(),
                usage.cores(),
                costs.hourly(usage)));
  }

  void advice(SystemRows.Reading reading, RowSink sink) {
    for (Advisor.Advice advice :
        advisor.advise(reading.catalog(), reading.execution()::checkCancelled)) {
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

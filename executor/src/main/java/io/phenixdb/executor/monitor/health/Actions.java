package io.phenixdb.executor.monitor.health;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.executor.monitor.tuning.DecisionLog;
import java.time.Clock;

/** Notes what is done for the health of data, in {@code sys.decisions} and in counters. */
final class Actions {
  private final DecisionLog log;
  private final Clock clock;
  private final Counter retrainings;
  private final Counter clusterings;

  Actions(DecisionLog log, MeterRegistry registry, Clock clock) {
    this.log = log;
    this.clock = clock;
    this.retrainings = counter(registry, "retrain");
    this.clusterings = counter(registry, "cluster");
  }

  private static Counter counter(MeterRegistry registry, String action) {
    return Counter.builder("phenix.health.actions")
        .description("Automatic retrainings of vector indexes and clusterings of segments")
        .tag("action", action)
        .register(registry);
  }

  void countRetraining() {
    retrainings.increment();
  }

  void countClustering() {
    clusterings.increment();
  }

  void note(String statement, String outcome, String reason) {
    log.add(new DecisionLog.Decision(clock.millis(), statement, outcome, reason));
  }
}

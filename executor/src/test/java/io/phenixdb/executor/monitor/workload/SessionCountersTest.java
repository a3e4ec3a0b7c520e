package io.phenixdb.executor.monitor.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SessionCountersTest {
  @Test
  void theSumsOfLookupsAreExactThoughTheirDistributionIsSampled() {
    TrackedStatement statement = new TrackedStatement("", "main", 1, "", false);
    SessionCounters counters = statement.attach();
    Random random = new Random(1);
    LongSummaryStatistics times = new LongSummaryStatistics();
    double squares = 0;
    for (int i = 0; i < 200_000; i++) {
      long nanos = i == 150_000 ? 5_000_000 : 300 + random.nextInt(200);
      counters.addLookup(nanos, null);
      times.accept(nanos);
      squares += (double) nanos * nanos;
    }
    statement.detach(counters);
    Counters totals = statement.totals();
    assertEquals(
        List.of(times.getCount(), times.getSum(), times.getSum(), times.getMax(), 0L),
        List.of(
            totals.calls(), totals.nanos(), totals.cpuNanos(), totals.maxNanos(), totals.rows()));
    double variance = squares / times.getCount() - times.getAverage() * times.getAverage();
    assertEquals(Math.sqrt(variance), totals.deviationNanos(), 1e-3);
    assertEquals(400, statement.percentileNanos(0.5), 400 / 8.0);
  }
}

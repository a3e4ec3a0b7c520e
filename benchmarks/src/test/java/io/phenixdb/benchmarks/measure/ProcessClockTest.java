package io.phenixdb.benchmarks.measure;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ProcessClockTest {
  private static final long TICK_NANOS = 10_000_000;

  @Test
  void readingsAreNotRoundedToSchedulerTicks() {
    assertTrue(
        LongStream.generate(ProcessClock::cpuNanos)
            .distinct()
            .limit(10)
            .anyMatch(nanos -> nanos % TICK_NANOS != 0));
  }
}

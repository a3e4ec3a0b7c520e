package io.phenixdb.benchmarks.features;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The warm-up of a cycle depends on its own times only. */
@Tag("long")
class CycleTest {
  private static Cycle taking(long... micros) {
    Cycle cycle = new Cycle(List.of(new Step("step", Step.Role.TIMED, () -> Step.NO_ANSWER)));
    for (long round : micros) {
      cycle.time(LongStream.of(0, round * 1000).iterator()::nextLong);
    }
    return cycle;
  }

  @Test
  void aTimeThatSettlesInTheFirstQuarterIsStable() {
    Cycle cycle = taking(900, 500, 104, 104, 100, 100, 700, 100);
    assertTrue(cycle.isStable(0));
    assertEquals(100, cycle.micros(0));
  }

  @Test
  void aTimeThatStillFallsOrRisesIsNotStable() {
    assertFalse(taking(900, 500, 100, 100).isStable(0));
    assertFalse(taking(100, 100, 500, 500).isStable(0));
  }
}

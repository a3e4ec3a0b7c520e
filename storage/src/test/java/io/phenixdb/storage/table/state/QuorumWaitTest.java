package io.phenixdb.storage.table.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class QuorumWaitTest {
  private long waitedMillis;

  /** A wait in simulated time for work that takes a minute. */
  private boolean waitFor(long millis) {
    waitedMillis += millis;
    return waitedMillis >= 60_000;
  }

  @Test
  void workThatProgressesMayTakeLongerThanTheLimit() {
    assertTrue(QuorumWait.patiently(this::waitFor, () -> true));
  }

  @Test
  void workWithoutProgressGetsTheLimit() {
    assertFalse(QuorumWait.patiently(this::waitFor, () -> false));
    assertEquals(QuorumWait.LIMIT_MILLIS, waitedMillis);
  }

  @Test
  void theWaitEndsSoonAfterTheProgress() {
    assertFalse(QuorumWait.patiently(this::waitFor, () -> waitedMillis < 20_500));
    assertEquals(21_000, waitedMillis);
  }
}

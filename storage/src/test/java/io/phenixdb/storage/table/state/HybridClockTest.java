package io.phenixdb.storage.table.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class HybridClockTest {
  @Test
  void untrustedTimestampsMoveTheClockOnlyNearTheWallClock() {
    HybridClock clock =
        new HybridClock(Clock.fixed(Instant.parse("2026-01-01T00:00:00Z"), ZoneOffset.UTC));
    long near = clock.now() + HybridClock.span(200);
    long far = near + HybridClock.span(200);
    assertTrue(clock.observeWithin(near, 250));
    assertFalse(clock.observeWithin(far, 250));
    assertFalse(clock.observeWithin(Long.MAX_VALUE, 250));
    assertEquals(near + 1, clock.now());
    clock.observe(far);
    assertTrue(clock.observeWithin(far, 250));
  }
}

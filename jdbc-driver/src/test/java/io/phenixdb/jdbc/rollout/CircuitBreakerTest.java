package io.phenixdb.jdbc.rollout;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CircuitBreakerTest {
  @Test
  void oneCallerTriesAgainAfterEachPause() {
    AtomicLong nanos = new AtomicLong();
    CircuitBreaker breaker = new CircuitBreaker(nanos::get);
    assertTrue(breaker.admits(100));
    assertTrue(breaker.admits(100));
    breaker.trip();
    assertFalse(breaker.admits(100));
    nanos.addAndGet(CircuitBreaker.PAUSE_NANOS);
    assertTrue(breaker.admits(100));
    assertFalse(breaker.admits(100));
    breaker.reset();
    assertTrue(breaker.admits(100));
  }
}

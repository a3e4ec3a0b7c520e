package io.phenixdb.storage.shard.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class GroupCommitDelayTest {
  private static final long MILLISECOND = 1_000_000;
  private static final double ROUNDING_NANOS = 10;

  private final GroupCommitDelay delay = new GroupCommitDelay();
  private long now;

  private void arrive(int writers) {
    for (int writer = 0; writer < writers; writer++) {
      delay.arrived();
    }
  }

  private void rounds(int writers, long millis) {
    for (int round = 0; round < 100; round++) {
      arrive(writers);
      delay.sent(now);
      now += millis * MILLISECOND;
      delay.returned(now);
    }
  }

  @Test
  void aSingleWriterNeverWaitsHoweverSoonItReturns() {
    assertEquals(0, delay.remainingNanos(now));
    rounds(1, 2);
    arrive(1);
    delay.returned(now);
    assertEquals(0, delay.remainingNanos(now));
  }

  @Test
  void anEntryWaitsForTheWritersOfTheLastRoundForOneRound() {
    rounds(8, 2);
    arrive(7);
    assertEquals(2 * MILLISECOND, delay.remainingNanos(now), ROUNDING_NANOS);
    assertEquals(0, delay.remainingNanos(now + 2 * MILLISECOND));
    arrive(1);
    assertEquals(0, delay.remainingNanos(now));
  }

  @Test
  void twoGroupsThatTakeTurnsBecomeOne() {
    rounds(4, 2);
    arrive(4);
    delay.sent(now);
    arrive(4);
    now += 2 * MILLISECOND;
    delay.returned(now);
    assertEquals(2 * MILLISECOND, delay.remainingNanos(now), ROUNDING_NANOS);
    arrive(4);
    assertEquals(0, delay.remainingNanos(now));
  }

  @Test
  void slowRoundsDelayAnEntryByAtMostTwentyMilliseconds() {
    rounds(8, 5_000);
    arrive(1);
    assertEquals(20 * MILLISECOND, delay.remainingNanos(now), ROUNDING_NANOS);
  }

  @Test
  void aDecisionWaitsForACommitTheLongerTheSlowerTheRoundsAre() {
    rounds(1, 2);
    delay.deferDecision(now);
    assertEquals(20 * MILLISECOND, delay.remainingNanos(now));
    rounds(1, 5_000);
    delay.deferDecision(now);
    delay.deferDecision(now + MILLISECOND);
    assertEquals(120 * MILLISECOND, delay.remainingNanos(now), 6 * ROUNDING_NANOS);
    delay.deferCeiling(now);
    assertEquals(20 * MILLISECOND, delay.remainingNanos(now));
    arrive(1);
    assertEquals(0, delay.remainingNanos(now));
  }
}

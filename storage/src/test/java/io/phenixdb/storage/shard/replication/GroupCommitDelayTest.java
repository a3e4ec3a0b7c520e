package io.phenixdb.storage.shard.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class GroupCommitDelayTest {
  private static final long MILLISECOND = 1_000_000;

  private final GroupCommitDelay delay = new GroupCommitDelay();
  private long now;

  private void rounds(int writers, long millis) {
    for (int round = 0; round < 100; round++) {
      now += millis * MILLISECOND;
      delay.replicated(writers, now - millis * MILLISECOND, now);
    }
  }

  @Test
  void theFirstCommitAndASingleWriterNeverWait() {
    assertEquals(0, delay.remainingNanos(1, now));
    rounds(1, 2);
    assertEquals(0, delay.remainingNanos(1, now));
  }

  @Test
  void anEntryWaitsForTheWritersOfTheLastRoundForOneRound() {
    rounds(8, 2);
    assertEquals(2 * MILLISECOND, delay.remainingNanos(7, now), 10);
    assertEquals(0, delay.remainingNanos(8, now));
    assertEquals(0, delay.remainingNanos(1, now + 2 * MILLISECOND));
  }

  @Test
  void slowRoundsDelayAnEntryByAtMostTwentyMilliseconds() {
    rounds(8, 5_000);
    assertEquals(20 * MILLISECOND, delay.remainingNanos(1, now), 10);
  }
}

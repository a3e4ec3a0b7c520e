package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.cluster.CommitWatchdog.Remedy;
import org.junit.jupiter.api.Test;

class CommitWatchdogTest {
  private long nanos;
  private final CommitWatchdog watchdog = new CommitWatchdog(1_000, () -> nanos);

  private Remedy after(int millis, long oldestUncommitted, boolean ready) {
    nanos += millis * 1_000_000L;
    return watchdog.check(oldestUncommitted, ready);
  }

  @Test
  void anEntryThatStaysUncommittedIsFollowedByEmptyEntriesWithLongPauses() {
    assertEquals(Remedy.NONE, after(0, 7, true));
    assertEquals(Remedy.NONE, after(900, 7, true));
    assertEquals(Remedy.APPEND_EMPTY_ENTRY, after(100, 7, true));
    assertEquals(Remedy.NONE, after(4_900, 7, true));
    assertEquals(Remedy.APPEND_EMPTY_ENTRY, after(100, 7, true));
  }

  @Test
  void anIdleLogAndOneThatAdvancesNeedNothing() {
    for (long oldest : new long[] {-1, -1, 7, 8, -1, 9}) {
      assertEquals(Remedy.NONE, after(5_000, oldest, true));
    }
  }

  @Test
  void aLeaderThatNeverGetsReadyStepsDown() {
    assertEquals(Remedy.NONE, after(0, 7, false));
    assertEquals(Remedy.NONE, after(9_000, 7, false));
    assertEquals(Remedy.STEP_DOWN, after(1_000, 7, false));
  }
}

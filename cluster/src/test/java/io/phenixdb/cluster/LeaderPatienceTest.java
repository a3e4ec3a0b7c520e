package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeaderPatienceTest {
  private long nanos;
  private final LeaderPatience patience = new LeaderPatience(() -> nanos);

  @Test
  void aLeaderMayPauseLongerOnlyAroundLargeCommits() {
    patience.applied(1_000);
    assertEquals(-400, patience.remainingMillis(1_000, 1_400));
    patience.applied(NodeServer.MAX_ENTRY_BYTES);
    assertEquals(1_600, patience.remainingMillis(1_000, 1_400));
    nanos += TimeUnit.MINUTES.toNanos(2);
    assertEquals(-400, patience.remainingMillis(1_000, 1_400));
  }
}

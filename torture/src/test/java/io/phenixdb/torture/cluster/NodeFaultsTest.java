package io.phenixdb.torture.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.sqltests.network.Network;
import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class NodeFaultsTest {
  @TempDir private Path work;

  @Test
  void aClusterWhoseNodesFailLosesNothingElse() throws Exception {
    assumeTrue(Network.isPossible(), "this machine has one loopback address only");
    Tally tally = new Tally();
    List<Fault> faults =
        List.of(
            Fault.CLOCK_SKEW,
            Fault.DEAF,
            Fault.FULL_DISK,
            Fault.KILLED,
            Fault.REPLIES_LOST,
            Fault.POWER_CUT);
    new NodeFaultsCampaign(() -> false).run(2, faults, List.of(), work, tally);
    assertEquals(List.of(), tally.failures());
    assertEquals(1, tally.counts().get("equal hashes"));
    assertTrue(tally.counts().getOrDefault("databases renewed", 0L) > 0, "the disk was never full");
    assertTrue(tally.counts().getOrDefault("torn writes removed", 0L) > 0, "no log was torn");
  }
}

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
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ShardFaultsTest {
  @Test
  @Timeout(900) // Several server processes share the machine with other tests.
  void shardsSurviveAKilledNodeAndALostMajority(@TempDir Path work) throws Exception {
    assumeTrue(Network.isPossible(), "this machine has one loopback address only");
    Tally tally = new Tally();
    List<ShardFault> faults =
        List.of(new ShardFault.OfNode(Fault.KILLED), ShardFault.Outage.MAJORITY);

    new ShardFaultsCampaign(() -> false, Path.of("target"), List.of("a", "b", "c"), null, 1)
        .run(2, faults, work, tally);

    assertEquals(List.of(), tally.failures());
    assertTrue(
        tally.counts().keySet().containsAll(List.of("transfers", "tickets sold", "owners checked")),
        tally.counts()::toString);
  }
}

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
class StrainTest {
  @Test
  @Timeout(900) // Several server processes share the machine with other tests.
  void shardsSurviveTheKillOfAllNodesDuringACommitAndInACrowd(@TempDir Path work) throws Exception {
    assumeTrue(Network.isPossible(), "this machine has one loopback address only");
    Tally tally = new Tally();
    List<ShardFault> faults =
        List.of(
            new ShardFault.Under(new Strain.Commit(4_800)),
            new ShardFault.Under(new Strain.Crowd(220)));
    new ShardFaultsCampaign(() -> false, Path.of("target"), List.of("a", "b", "c"), null, 0)
        .run(1, faults, work, tally);
    assertEquals(List.of(), tally.failures());
    assertTrue(tally.counts().containsKey("waiting sessions"), tally.counts()::toString);
  }
}

package io.phenixdb.torture.branch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BranchCampaignTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 1);

  @TempDir private Path work;

  private void run(BranchCampaign.Setup setup, int steps, String... required) throws Exception {
    Tally tally = new Tally();
    new BranchCampaign().run(SEED, setup, steps, work, tally);
    assertEquals(List.of(), tally.failures());
    assertTrue(tally.counts().keySet().containsAll(List.of(required)), tally.counts()::toString);
  }

  @Test
  void everyBranchInMemoryKeepsItsOwnRows() throws Exception {
    run(
        new BranchCampaign.Setup(Host.Kind.MEMORY, "RPI", false, false),
        25,
        "branch",
        "drop",
        "tier move");
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "MEMORY, HNSW, false, false",
    "MEMORY, IVF_PQ, false, false",
    "DIRECTORY, HNSW, true, false",
    "DIRECTORY, IVF_PQ, false, true",
    "SERVER, RPI, true, false"
  })
  void everyBranchKeepsItsOwnRows(Host.Kind host, String method, boolean encrypted, boolean sharded)
      throws Exception {
    String end =
        switch (host) {
          case MEMORY -> "drop";
          case DIRECTORY -> "restart";
          case SERVER -> "kill";
        };
    run(
        new BranchCampaign.Setup(host, method, encrypted, sharded),
        40,
        "branch",
        "compaction",
        end);
  }
}

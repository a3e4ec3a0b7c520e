package io.phenixdb.torture.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class DyingClientsTest {
  @Test
  void theJobsOfDeadWorkersAreDoneOnce(@TempDir Path work) throws Exception {
    long seed = System.nanoTime();
    Tally tally = new Tally();
    new DyingClientsCampaign().run(seed, 1, work, tally);
    assertEquals(List.of(), tally.failures());
    assertTrue(tally.counts().get("kills") > 0);
  }
}

package io.phenixdb.torture.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShardsCampaignTest {
  @Test
  @Tag("long")
  void noTransferIsLostOrTornByMovesAndCrashes(@TempDir Path work) throws InterruptedException {
    Tally tally = new Tally();
    new ShardsCampaign().run(Long.getLong("phenix.seed", 1), 8, work, tally);
    assertEquals(List.of(), tally.failures());
    for (String step : List.of("transfers", "audits", "notes", "administration", "crashes")) {
      assertTrue(tally.counts().getOrDefault(step, 0L) > 2, tally.counts().toString());
    }
  }
}

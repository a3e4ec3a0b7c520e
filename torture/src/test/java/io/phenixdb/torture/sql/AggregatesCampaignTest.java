package io.phenixdb.torture.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AggregatesCampaignTest {
  @Test
  void afterEveryStepEachAggregateEqualsItsQuery(@TempDir Path work) {
    Tally tally = new Tally();
    new AggregatesCampaign().run(Long.getLong("phenix.seed", 1), 200, work, tally);
    assertEquals(List.of(), tally.failures());
    for (String step : List.of("insert", "update", "delete", "refresh", "commit", "crashes")) {
      assertTrue(tally.counts().getOrDefault(step, 0L) > 2, tally.counts().toString());
    }
  }
}

package io.phenixdb.torture.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SchemaChangeTest {
  @Test
  void afterEveryChangeAndRoundTripTheTableEqualsItsModel(@TempDir Path work) throws SQLException {
    Tally tally = new Tally();

    new SchemaChangeCampaign().run(Long.getLong("phenix.seed", 1), 40, work, tally);

    assertEquals(List.of(), tally.failures());
    for (String step :
        List.of("add column", "rename", "checkpoint", "reopen", "restore", "reload")) {
      assertTrue(tally.counts().containsKey(step), tally.counts().toString());
    }
  }
}

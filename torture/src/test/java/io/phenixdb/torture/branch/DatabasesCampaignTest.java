package io.phenixdb.torture.branch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class DatabasesCampaignTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 1);

  @TempDir private Path work;

  @ParameterizedTest
  @CsvSource({"DIRECTORY, 120, restart", "SERVER, 25, kill"})
  void allDatabasesAgreeWithTheModel(Host.Kind host, int steps, String end) throws Exception {
    Tally tally = new Tally();
    new DatabasesCampaign().run(SEED, host, steps, work, tally);
    assertEquals(List.of(), tally.failures());
    assertTrue(
        tally.counts().keySet().containsAll(List.of("branch", "commit", end)),
        tally.counts()::toString);
  }
}

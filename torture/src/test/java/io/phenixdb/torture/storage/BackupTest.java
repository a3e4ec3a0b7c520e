package io.phenixdb.torture.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.torture.campaign.Tally;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupTest {
  private final Tally tally = new Tally();

  @Test
  void aFolderInWhichABackupHadJustBegunIsUsedAgain() {
    new BackupCampaign().run(2, 1, Integer.MAX_VALUE, 0, tally);
    assertEquals(List.of(), tally.failures());
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void aBackupIsWholeOrNotThereWhateverHappensWhileItIsTaken(long seed) {
    new BackupCampaign().run(seed, 3, 25, 6, tally);
    assertEquals(List.of(), tally.failures());
    assertTrue(tally.counts().getOrDefault("power failure", 0L) > 5, tally.counts()::toString);
    assertEquals(6, tally.counts().get("fault survived"));
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(longs = {2, 3})
  void aBackupIsWholeOrNotThereWhateverHappensWhileItIsTakenWithMoreSeeds(long seed) {
    aBackupIsWholeOrNotThereWhateverHappensWhileItIsTaken(seed);
  }
}

package io.phenixdb.torture.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class SmallHeapTest {
  @TempDir Path folder;

  @Test
  void aDatabaseWithLittleMemoryRefusesWhatIsTooMuchAndGoesOn() throws Exception {
    Tally tally = new Tally();
    new SmallHeapCampaign().run(3, 8, folder, tally);
    assertEquals(List.of(), tally.failures());
  }

  /** In memory and with 64 MiB, the seventh step reserves over half of the heap. */
  @Test
  void aCommitCanUseTheMemoryThatWasReservedForIt() throws Exception {
    Tally tally = new Tally();
    new SmallHeapCampaign().run(229_530_477_985_994L, 8, folder, tally);
    assertEquals(List.of(), tally.failures());
  }
}

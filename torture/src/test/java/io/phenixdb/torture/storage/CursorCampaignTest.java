package io.phenixdb.torture.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class CursorCampaignTest {
  @ParameterizedTest
  @ValueSource(longs = {229_376_307_206_433L, 279_664_555_306_918L})
  void cursorsOutliveTheirFiles(long seed, @TempDir Path work) throws Exception {
    Tally tally = new Tally();

    new CursorCampaign().run(seed, work, tally);

    assertEquals(List.of(), tally.failures());
    assertTrue(tally.counts().get("read to the end") > 0);
    assertTrue(tally.counts().get("ended by the close") > 0);
  }
}

package io.phenixdb.torture.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.torture.campaign.Tally;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class BitRotTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void damageIsDetectedOrHarmless(boolean encrypted, @TempDir Path folder) throws IOException {
    Tally tally = new Tally();
    String key = encrypted ? Engines.newKey(folder) : "";
    for (long seed = 1; seed < 5; seed++) {
      new BitRotCampaign().run(seed, 120, key, tally);
    }
    assertEquals(List.of(), tally.failures());
    for (String file : List.of("segment", "end marks", "log", "manifest")) {
      assertTrue(tally.counts().getOrDefault(file + " detected", 0L) > 0, tally.counts()::toString);
    }
  }
}

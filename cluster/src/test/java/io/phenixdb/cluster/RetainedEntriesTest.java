package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetainedEntriesTest {
  @ParameterizedTest
  @CsvSource({"100, 4096, 8192", "1048576, 128, 160"})
  void theLogStaysBetweenItsLimits(int entryBytes, int fewest, int most) {
    RetainedEntries retention = new RetainedEntries(4_096);
    long purged = 0;
    for (long index = 1; index < 20_000; index++) {
      if (retention.applied(index, entryBytes)) {
        purged = Math.max(purged, retention.lastDispensable(index));
      }
      long kept = index - purged;
      assertTrue(kept >= Math.min(index, fewest) && kept <= most, kept + " entries at " + index);
    }
  }
}

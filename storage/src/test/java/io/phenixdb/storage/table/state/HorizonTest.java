package io.phenixdb.storage.table.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.table.LiveSnapshots;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HorizonTest {
  private static final long SEED = 92;
  private static final int TIMESTAMPS = 40;

  /** A snapshot may be served exactly if every report since its time has named it. */
  @Test
  void aSnapshotThatWasGivenUpOnceNeverReturns() {
    Random random = new Random(SEED);
    for (int round = 0; round < 500; round++) {
      SnapshotRegistry registry = new SnapshotRegistry();
      Set<Long> givenUp = new HashSet<>();
      for (int report = 0; report < 6; report++) {
        long allFrom = random.nextInt(1, TIMESTAMPS);
        TreeSet<Long> older = new TreeSet<>(random.longs(12, 0, allFrom).boxed().toList());
        registry.advanceHorizon(new LiveSnapshots(allFrom, older, new TreeSet<>()));
        LongStream.range(0, allFrom).filter(each -> !older.contains(each)).forEach(givenUp::add);
        for (long snapshot = 0; snapshot < TIMESTAMPS; snapshot++) {
          assertEquals(
              givenUp.contains(snapshot), registry.isBehindHorizon(snapshot), "seed " + SEED);
          assertEquals(
              !givenUp.contains(snapshot),
              registry.live(TIMESTAMPS).see(snapshot, snapshot + 1),
              "seed " + SEED);
        }
      }
    }
  }
}

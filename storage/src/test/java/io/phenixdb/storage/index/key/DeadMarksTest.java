package io.phenixdb.storage.index.key;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadMarksTest {
  private static final int ENTRIES = 30_000;

  /** The stretches are long enough to cover whole pages of marks. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void aScanPassesStretchesOfDeadEntriesInBothDirections(long seed) {
    HeapRun.Writer writer = new HeapRun.Writer(ENTRIES, 0);
    for (int entry = 0; entry < ENTRIES; entry++) {
      writer.add(EncodedKey.of(new byte[] {1}), entry + 1);
    }
    HeapRun run = writer.finish();
    Random random = new Random(seed);
    BitSet dead = new BitSet();
    for (int stretch = 0; stretch < 3; stretch++) {
      int from = Math.max(0, random.nextInt(-5_000, ENTRIES));
      dead.set(from, Math.min(ENTRIES, from + random.nextInt(8_192, 12_000)));
    }
    dead.stream().forEach(run::markDead);

    for (int start = 0; start < ENTRIES; start += 7) {
      int above = random.nextInt(start, ENTRIES) + 1;
      int below = random.nextInt(-1, start);
      assertEquals(Math.min(above, dead.nextClearBit(start)), run.unmarked(start, above, 1, 0));
      assertEquals(
          Math.max(below, dead.previousClearBit(start)), run.unmarked(start, below, -1, 0));
    }
  }
}

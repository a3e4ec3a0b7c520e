package io.phenixdb.storage.delta;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockTombstonesTest {
  private static final int ROWS = 4096;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void everySnapshotSeesTheRowsThatHadNotEnded(long seed) {
    Random random = new Random(seed);
    BlockTombstones ends = new BlockTombstones(ROWS);
    long[] model = new long[ROWS];
    Arrays.fill(model, BlockTombstones.NO_END);
    long now = 1_000;
    long oldest = 900;
    for (int commit = 0; commit < 200; commit++) {
      now += 1 + random.nextInt(10);
      oldest = random.nextInt(3) == 0 ? now - 1 - random.nextInt(5) : oldest;
      int rows = random.nextInt(10) == 0 ? ROWS / (1 + random.nextInt(8)) : random.nextInt(4);
      for (int i = 0; i < rows; i++) {
        int row = random.nextInt(ROWS);
        assertEquals(model[row] == BlockTombstones.NO_END, ends.mark(row, now, oldest));
        model[row] = Math.min(model[row], now);
      }
      int ended = 0;
      for (int row = 0; row < ROWS; row++) {
        long end = ends.end(row);
        ended += end == BlockTombstones.NO_END ? 0 : 1;
        assertTrue(
            end == model[row] || (end <= oldest && model[row] <= oldest),
            "row " + row + " ends at " + end + " and not at " + model[row]);
      }
      assertEquals(ended, ends.count());
      long snapshot = random.nextLong(oldest, now + 1);
      int from = random.nextInt(ROWS);
      int to = random.nextInt(from, ROWS + 1);
      int[] positions = new int[to - from];
      assertArrayEquals(
          IntStream.range(from, to).filter(row -> snapshot < model[row]).toArray(),
          Arrays.copyOf(positions, ends.standing(snapshot, from, to, positions)));
    }
  }

  @Test
  void rowsThatEndTogetherTakeABitEach() {
    BlockTombstones ends = new BlockTombstones(ROWS);
    assertTrue(ends.mark(7, 100, 0));
    for (int row = 0; row < ROWS; row++) {
      boolean unused = ends.mark(row, 200, 150);
    }
    assertEquals(ROWS, ends.count());
    assertTrue(ends.end(7) <= 150);
    assertEquals(200, ends.end(8));
    assertTrue(ends.memoryBytes() < 2_000, () -> ends.memoryBytes() + " bytes");
  }

  @Test
  void anEndCanBeTakenBack() {
    for (int others : new int[] {0, 100, 1_000}) {
      BlockTombstones ends = new BlockTombstones(ROWS);
      for (int row = 0; row < others; row++) {
        assertTrue(ends.mark(row, row + 1, 0));
      }
      assertTrue(ends.mark(2_000, 5, 0));
      assertTrue(ends.mark(2_001, 6, 0));
      ends.reopen(2_000);
      assertEquals(BlockTombstones.NO_END, ends.end(2_000));
      assertEquals(6, ends.end(2_001));
      assertEquals(others + 1, ends.count());
      assertEquals(ROWS - ends.count(), ends.standing(ROWS, 0, ROWS, new int[ROWS]));
      assertTrue(ends.mark(2_000, 9, 0));
      assertEquals(9, ends.end(2_000));
    }
  }
}

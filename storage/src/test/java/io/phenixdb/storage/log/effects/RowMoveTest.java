package io.phenixdb.storage.log.effects;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.read.RowIdSet;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Moves between tiers in ALIGN records. */
class RowMoveTest {
  private static final Map<Long, Long> BOUNDARIES = Map.of(7L, 4096L);

  private static RowMove move(LongStream rowIds) {
    RowIdSet set = new RowIdSet();
    rowIds.forEach(set::add);
    return new RowMove(7, set, new TierPlace(Tier.COLD, "far-9"), "a test");
  }

  @Test
  void anyRowsComeBackFromTheirRecord() {
    for (int seed = 0; seed < 30; seed++) {
      Random random = new Random(seed);
      long first = random.nextLong(1L << (seed + 4));
      double share = seed % 3 == 0 ? 1 : random.nextDouble();
      RowMove written =
          move(
              LongStream.range(first, first + random.nextInt(140_000))
                  .filter(id -> random.nextDouble() < share));
      RowMove read =
          Objects.requireNonNull(
              RowBoundaries.of(new RowBoundaries(BOUNDARIES, written).toRecord()).move());
      assertArrayEquals(written.rowIds().toArray(), read.rowIds().toArray(), "seed " + seed);
      assertEquals(
          written, new RowMove(read.tableId(), written.rowIds(), read.target(), read.reason()));
    }
  }

  @Test
  void theRecordBeginsAsEarlierReleasesReadIt() {
    byte[] without = new RowBoundaries(BOUNDARIES, null).toRecord().payload();
    byte[] with = new RowBoundaries(BOUNDARIES, move(LongStream.of(1))).toRecord().payload();
    assertArrayEquals(new byte[] {1, 7, (byte) 0x80, 0x20}, without);
    assertArrayEquals(without, Arrays.copyOf(with, without.length));
  }

  @Test
  void scatteredRowsAreSplitIntoSeveralMoves() {
    List<RowMove> parts = move(LongStream.range(0, 1_200_000).map(id -> 2 * id)).split();
    assertEquals(2, parts.size());
    assertEquals(1_200_000, parts.stream().mapToLong(part -> part.rowIds().size()).sum());
  }
}

package io.phenixdb.storage.index.gpu;

import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.Distances;
import io.phenixdb.storage.index.vector.Ranking;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * The self-test of a GPU before it is used: for every distance its keys bound the processor's
 * ranks, and closely; it finds the same leaves of a tree; and it scans faster than one core.
 * Stateless.
 */
final class CardTrial {
  private static final int CHECKED_DIMENSION = 13;
  private static final int CHECKED_TILES = 2;
  private static final double CLOSE = 1e-3;
  private static final int TIMED_DIMENSION = 128;
  private static final int ROUNDS = 3;

  private CardTrial() {}

  /**
   * Tries a card.
   *
   * @throws GpuException when it fails
   */
  static void run(Card card, int timedTiles, LongSupplier nanos) {
    try (CardMemory memory = new CardMemory(card)) {
      Sample sample = new Sample(memory, CHECKED_DIMENSION, CHECKED_TILES);
      for (Distance distance : Distance.values()) {
        compare(sample, distance);
      }
      compareLeaves(memory, nanos);
      time(new Sample(memory, TIMED_DIMENSION, timedTiles), nanos);
    }
  }

  private static void compare(Sample sample, Distance distance) {
    KeyBounds bounds = new KeyBounds(new Ranking(distance, sample.query));
    float[] least = sample.tiles.leastKeys(bounds, CHECKED_TILES);
    float[] keys = sample.tiles.keys(CHECKED_TILES * Tiles.WIDTH);
    float[] expected = new float[CHECKED_TILES];
    Arrays.fill(expected, Float.POSITIVE_INFINITY);
    boolean agree = true;
    for (int i = 0; i < keys.length; i++) {
      int offset = i * CHECKED_DIMENSION;
      float norm = Distances.squaredNorm(sample.rows, offset, CHECKED_DIMENSION);
      double gap = bounds.ranking().rank(sample.rows, offset, norm) - bounds.leastRank(keys[i]);
      agree &= gap >= 0 && gap < CLOSE;
      expected[i / Tiles.WIDTH] = Math.min(expected[i / Tiles.WIDTH], keys[i]);
    }
    for (int tile = 0; tile < least.length; tile++) {
      agree &= least[tile] == expected[tile];
    }
    if (!agree) {
      throw new GpuException.Mismatch(
          "the card's results for " + distance + " are not the processor's");
    }
  }

  private static void compareLeaves(CardMemory memory, LongSupplier nanos) {
    SampleTree tree = new SampleTree();
    int[] leaves = new TreeDescent(memory, tree, nanos).run();
    if (!Arrays.equals(leaves, tree.leaves())) {
      throw new GpuException.Mismatch("the card has found another leaf than the processor");
    }
  }

  private static void time(Sample sample, LongSupplier nanos) {
    Ranking ranking = new Ranking(Distance.EUCLIDEAN, sample.query);
    KeyBounds bounds = new KeyBounds(ranking);
    long cardNanos = Long.MAX_VALUE;
    long coreNanos = Long.MAX_VALUE;
    for (int round = 0; round < ROUNDS; round++) {
      long start = nanos.getAsLong();
      float[] least = sample.tiles.leastKeys(bounds, sample.tiles.count());
      long between = nanos.getAsLong();
      for (int row = 0; row < least.length * Tiles.WIDTH; row++) {
        double rank = ranking.rank(sample.rows, row * TIMED_DIMENSION, 0);
        if (rank < least[row / Tiles.WIDTH] * (1 - CLOSE)) {
          throw new GpuException.Mismatch("the card has overlooked a vector");
        }
      }
      cardNanos = Math.min(cardNanos, between - start);
      coreNanos = Math.min(coreNanos, nanos.getAsLong() - between);
    }
    if (cardNanos > coreNanos) {
      throw new GpuException(
          "the card is slower than a core: "
              + cardNanos / 1000
              + " against "
              + coreNanos / 1000
              + " us");
    }
  }

  /** Vectors within the unit ball, a quarter of whose components are zero; here and on the card. */
  private static final class Sample {
    final float[] query;
    final float[] rows;
    final Tiles tiles;

    Sample(CardMemory memory, int dimension, int count) {
      SplittableRandom random = new SplittableRandom(dimension);
      this.query = draw(random, 1, dimension);
      this.rows = draw(random, count * Tiles.WIDTH, dimension);
      this.tiles = new Tiles(memory, dimension, count);
      tiles.put(
          IntStream.range(0, count * Tiles.WIDTH).toArray(),
          (row, out, offset) -> System.arraycopy(rows, row * dimension, out, offset, dimension));
    }

    private static float[] draw(SplittableRandom random, int count, int dimension) {
      float[] values = new float[count * dimension];
      float scale = (float) (0.9 / Math.sqrt(dimension));
      for (int i = 0; i < values.length; i++) {
        values[i] = random.nextInt(4) == 0 ? 0 : scale * random.nextFloat(-1, 1);
      }
      return values;
    }
  }
}

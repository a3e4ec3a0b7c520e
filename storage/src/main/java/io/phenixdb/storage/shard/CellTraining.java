package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.VectorCells;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.kernel.VectorKernels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Trains the cells of a table that is distributed by similarity, from a sample of its vectors. Used
 * for one training.
 *
 * <ol>
 *   <li>Bisect the sample recursively, along the axis of a 2-means clustering, into cells of equal
 *       size. The first cuts separate whole shards, so that near cells share one.
 *   <li>Refine the centroids by Lloyd's algorithm, since rows go to their nearest centroid.
 *   <li>Calibrate: measure how many of a vector's true neighbours its nearest shards hold.
 * </ol>
 */
final class CellTraining {
  private static final int CELLS_PER_SHARD = 16;
  private static final int MIN_ROWS_PER_CELL = 16;
  private static final int MAX_SAMPLE_ROWS = 1 << 15;
  private static final int MAX_SAMPLE_FLOATS = 1 << 24;
  private static final int BISECTION_ROUNDS = 4;
  private static final int LLOYD_ROUNDS = 4;
  private static final int CALIBRATION_QUERIES = 300;
  private static final int NEIGHBOURS = 10;
  private static final VectorKernels KERNELS = VectorKernels.best();

  private final int dimension;
  private final int shards;
  private final boolean normalized;
  private final float[] sample;
  private final SplittableRandom random = new SplittableRandom(0);
  private long seen;

  /** A training for about {@code expectedRows} vectors. */
  CellTraining(int dimension, int shards, boolean normalized, long expectedRows) {
    this.dimension = dimension;
    this.shards = shards;
    this.normalized = normalized;
    this.sample = new float[sampleRows(expectedRows, dimension) * dimension];
  }

  /** The rows of a smaller table are placed by their hash. */
  static long minRows(int shards) {
    return (long) MIN_ROWS_PER_CELL * CELLS_PER_SHARD * shards;
  }

  private static int sampleRows(long rows, int dimension) {
    return Math.clamp(rows, 1, Math.min(MAX_SAMPLE_ROWS, MAX_SAMPLE_FLOATS / dimension));
  }

  /** The neighbours in the table that lie as far out as those that were measured in the sample. */
  static long calibratedNeighbours(long rows, int dimension) {
    return NEIGHBOURS * Math.max(1, rows / sampleRows(rows, dimension));
  }

  /** Offers vectors to the reservoir sample. */
  void add(VectorColumn vectors) {
    int capacity = sample.length / dimension;
    for (int row = 0; row < vectors.size(); row++) {
      if (vectors.isNull(row)) {
        continue;
      }
      long slot = seen < capacity ? seen : random.nextLong(seen + 1);
      seen++;
      if (slot < capacity) {
        System.arraycopy(
            vectors.values(), row * dimension, sample, (int) slot * dimension, dimension);
        if (normalized) {
          CellIndex.normalize(sample, (int) slot * dimension, dimension);
        }
      }
    }
  }

  /** The cells, or null if there were too few vectors. */
  @Nullable VectorCells train(long tableRows) {
    int cellCount = CELLS_PER_SHARD * shards;
    int[] rows = IntStream.range(0, (int) Math.min(seen, sample.length / dimension)).toArray();
    if (rows.length < cellCount) {
      return null;
    }
    float[] centroids = new float[cellCount * dimension];
    bisect(rows, 0, cellCount, centroids);
    List<Long> positions = new ArrayList<>();
    long before = 0;
    for (int size : refine(rows, centroids, LLOYD_ROUNDS)) {
      positions.add(
          Math.min(ShardMap.RING - 1, (2 * before + size) * ShardMap.RING / (2L * rows.length)));
      before += size;
    }
    float scale = Float.MIN_NORMAL;
    for (float component : centroids) {
      scale = Math.max(scale, Math.abs(component));
    }
    String encoded = CellIndex.encode(centroids, scale);
    int scaleBits = Float.floatToIntBits(scale);
    CellIndex index =
        new CellIndex(
            new VectorCells(encoded, scaleBits, normalized, positions, List.of(), tableRows),
            IntStream.rangeClosed(1, shards).toArray());
    return new VectorCells(
        encoded, scaleBits, normalized, positions, calibrate(index, rows.length), tableRows);
  }

  private void bisect(int[] rows, int firstCell, int cells, float[] centroids) {
    if (cells == 1) {
      for (int row : rows) {
        for (int i = 0; i < dimension; i++) {
          centroids[firstCell * dimension + i] += sample[row * dimension + i] / rows.length;
        }
      }
      return;
    }
    int left = cells > CELLS_PER_SHARD ? cells / CELLS_PER_SHARD / 2 * CELLS_PER_SHARD : cells / 2;
    int[] ordered = alongAxis(rows);
    int cut = (int) ((long) rows.length * left / cells);
    bisect(Arrays.copyOf(ordered, cut), firstCell, left, centroids);
    bisect(
        Arrays.copyOfRange(ordered, cut, rows.length), firstCell + left, cells - left, centroids);
  }

  /** Orders rows from one centroid of a 2-means clustering to the other. */
  private int[] alongAxis(int[] rows) {
    float[] poles = new float[2 * dimension];
    System.arraycopy(sample, rows[0] * dimension, poles, 0, dimension);
    System.arraycopy(sample, rows[rows.length - 1] * dimension, poles, dimension, dimension);
    int[] unused = refine(rows, poles, BISECTION_ROUNDS);
    double[] places =
        Arrays.stream(rows)
            .mapToDouble(row -> distance(row, poles, 0) - distance(row, poles, 1))
            .toArray();
    return IntStream.range(0, rows.length)
        .boxed()
        .sorted(Comparator.comparingDouble(i -> places[i]))
        .mapToInt(i -> rows[i])
        .toArray();
  }

  /** Runs Lloyd's algorithm, and returns the sizes of the clusters. The last round only counts. */
  private int[] refine(int[] rows, float[] centroids, int rounds) {
    int[] sizes = new int[centroids.length / dimension];
    for (int round = rounds; round >= 0; round--) {
      Arrays.fill(sizes, 0);
      double[] sums = new double[centroids.length];
      for (int row : rows) {
        int cluster = nearest(row, centroids);
        sizes[cluster]++;
        for (int i = 0; i < dimension; i++) {
          sums[cluster * dimension + i] += sample[row * dimension + i];
        }
      }
      for (int i = 0; round > 0 && i < centroids.length; i++) {
        centroids[i] =
            sizes[i / dimension] == 0 ? centroids[i] : (float) (sums[i] / sizes[i / dimension]);
      }
    }
    return sizes;
  }

  private int nearest(int row, float[] centroids) {
    int best = 0;
    float least = Float.POSITIVE_INFINITY;
    for (int cluster = 0; cluster < centroids.length / dimension; cluster++) {
      float distance = distance(row, centroids, cluster);
      if (distance < least) {
        least = distance;
        best = cluster;
      }
    }
    return best;
  }

  private float distance(int row, float[] vectors, int number) {
    return KERNELS.squaredL2(sample, row * dimension, vectors, number * dimension, dimension);
  }

  private List<Integer> calibrate(CellIndex index, int rows) {
    long[] hitsByRank = new long[shards];
    for (int i = 0; i < CALIBRATION_QUERIES; i++) {
      int query = random.nextInt(rows);
      List<Integer> order =
          Arrays.stream(index.shardsByDistance(sample, query * dimension)).boxed().toList();
      NearestRows neighbours = new NearestRows(NEIGHBOURS);
      IntStream.range(0, rows)
          .filter(row -> row != query)
          .forEach(row -> neighbours.offer(distance(query, sample, row), row));
      VectorMatches found = neighbours.drain(rank -> rank, 0, 0);
      for (int n = 0; n < found.count(); n++) {
        hitsByRank[
            order.indexOf(
                index.shardsByDistance(sample, (int) found.rowIds()[n] * dimension)[0])]++;
      }
    }
    for (int rank = 1; rank < hitsByRank.length; rank++) {
      hitsByRank[rank] += hitsByRank[rank - 1];
    }
    return Arrays.stream(hitsByRank)
        .mapToObj(hits -> (int) (1_000 * hits / hitsByRank[shards - 1]))
        .toList();
  }
}

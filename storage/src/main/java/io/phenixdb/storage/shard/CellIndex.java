package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.VectorCells;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.Distances;
import io.phenixdb.storage.kernel.VectorKernels;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * Finds the shards of the cells that are nearest to a vector. The shards divide the ordered cells
 * into runs with equal numbers of rows. Immutable.
 */
final class CellIndex {
  private final VectorCells cells;
  private final int[] owners;
  private final int dimension;
  private final float[] centroids;
  private final int[] shards;

  /** Assigns the cells to some shards, which are in ascending order. */
  CellIndex(VectorCells cells, int[] owners) {
    this.cells = cells;
    this.owners = owners;
    this.centroids = decode(cells);
    this.dimension = centroids.length / cells.positions().size();
    this.shards =
        cells.positions().stream()
            .mapToInt(position -> owners[(int) (position * owners.length / ShardMap.RING)])
            .toArray();
  }

  /** Encodes centroids for {@link VectorCells}, relative to a scale that no component exceeds. */
  static String encode(float[] centroids, float scale) {
    ByteBuffer bytes =
        ByteBuffer.allocate(Short.BYTES * centroids.length).order(ByteOrder.LITTLE_ENDIAN);
    for (float component : centroids) {
      bytes.putShort(Float.floatToFloat16(component / scale));
    }
    return Base64.getEncoder().encodeToString(bytes.array());
  }

  private static float[] decode(VectorCells cells) {
    ByteBuffer bytes =
        ByteBuffer.wrap(Base64.getDecoder().decode(cells.centroids()))
            .order(ByteOrder.LITTLE_ENDIAN);
    float[] centroids = new float[bytes.remaining() / Short.BYTES];
    for (int i = 0; i < centroids.length; i++) {
      centroids[i] = Float.float16ToFloat(bytes.getShort()) * Float.intBitsToFloat(cells.scale());
    }
    return centroids;
  }

  /** Scales a vector to unit length in place, unless it is zero. */
  static void normalize(float[] vectors, int offset, int dimension) {
    float norm = (float) Math.sqrt(Distances.squaredNorm(vectors, offset, dimension));
    for (int i = 0; norm > 0 && i < dimension; i++) {
      vectors[offset + i] /= norm;
    }
  }

  /** Whether a row has a vector that the cells can place. */
  boolean fits(VectorColumn vectors, int row) {
    return !vectors.isNull(row) && vectors.dimension() == dimension;
  }

  /** Whether the calibration holds for a search. */
  boolean serves(Distance distance, float[] query, int k) {
    return cells.serves(distance, owners.length)
        && query.length == dimension
        && k <= CellTraining.calibratedNeighbours(cells.trainedRows(), dimension);
  }

  VectorCells cells() {
    return cells;
  }

  /**
   * The shard of a vector's cell. Rounding may differ between processors, which is harmless: no
   * lookup depends on the cell of a row.
   */
  int shardOf(VectorColumn vectors, int row) {
    return shardsByDistance(vectors.values(), row * dimension)[0];
  }

  /** All shards, in the order of their nearest cells. */
  int[] shardsByDistance(float[] vectors, int offset) {
    float[] vector = Arrays.copyOfRange(vectors, offset, offset + dimension);
    if (cells.normalized()) {
      normalize(vector, 0, dimension);
    }
    float[] nearest = new float[owners[owners.length - 1] + 1];
    Arrays.fill(nearest, Float.POSITIVE_INFINITY);
    for (int cell = 0; cell < shards.length; cell++) {
      float distance =
          VectorKernels.best().squaredL2(vector, 0, centroids, cell * dimension, dimension);
      nearest[shards[cell]] = Math.min(nearest[shards[cell]], distance);
    }
    return IntStream.of(owners)
        .boxed()
        .sorted(Comparator.comparingDouble(shard -> nearest[shard]))
        .mapToInt(Integer::intValue)
        .toArray();
  }
}

package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.TableVectors;
import io.phenixdb.storage.runtime.schedule.BulkWork;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Divides rows into cells of near vectors, each of which fits in a block: hierarchical k-means with
 * up to 64 children. Each level reads each vector once, and keeps only a sample in memory. Small
 * cells that follow each other are joined. Deterministic. Confined to one thread.
 */
public final class NeighbourCells {
  private static final int MAX_CHILDREN = 64;
  private static final int SAMPLE_PER_CHILD = 128;

  /** Clusters are unequal, so they aim at this share of a block. */
  private static final double FILLING = 0.75;

  private final TableVectors vectors;
  private final int dimension;
  private final boolean byDirection;
  private final int cellRows;
  private final Clustering clustering;
  private final List<long[]> cells = new ArrayList<>();

  /**
   * A division.
   *
   * @param byDirection whether the lengths of the vectors do not count, as for the cosine
   * @param cellRows the most rows of a cell
   */
  public NeighbourCells(TableVectors vectors, int dimension, boolean byDirection, int cellRows) {
    this.vectors = vectors;
    this.dimension = dimension;
    this.byDirection = byDirection;
    this.cellRows = cellRows;
    this.clustering = new Clustering(dimension);
  }

  /** The rows, cell after cell and ascending in each. Those without a vector count as zero. */
  public long[] order(long[] rowIds) {
    cells.clear();
    divide(Arrays.stream(rowIds).sorted().toArray());
    return cells.stream().flatMapToLong(cell -> Arrays.stream(cell).sorted()).toArray();
  }

  private void divide(long[] rowIds) {
    if (rowIds.length <= cellRows) {
      add(rowIds);
      return;
    }
    int children = (int) Math.min(MAX_CHILDREN, Math.ceil(rowIds.length / (FILLING * cellRows)));
    float[][] centroids = train(rowIds, children);
    LongStream.Builder[] members = new LongStream.Builder[children];
    Arrays.setAll(members, _ -> LongStream.builder());
    float[] vector = new float[dimension];
    for (long rowId : rowIds) {
      BulkWork.pace();
      read(rowId, vector, 0);
      members[clustering.nearest(vector, 0, centroids, children)].add(rowId);
    }
    for (LongStream.Builder child : members) {
      long[] part = child.build().toArray();
      if (part.length > Math.max(cellRows, rowIds.length - rowIds.length / 16 - 1)) {
        // Nearly all are equal, and would be divided without end.
        divide(Arrays.copyOf(part, part.length / 2));
        divide(Arrays.copyOfRange(part, part.length / 2, part.length));
      } else {
        divide(part);
      }
    }
  }

  private float[][] train(long[] rowIds, int children) {
    int most = Math.min(SAMPLE_PER_CHILD * children, Clustering.MAX_SAMPLE_FLOATS / dimension);
    int count = Math.min(rowIds.length, most);
    float[] sample = new float[count * dimension];
    for (int i = 0; i < count; i++) {
      read(rowIds[(int) ((long) i * rowIds.length / count)], sample, i * dimension);
    }
    return clustering.cluster(sample, count, children, rowIds.length);
  }

  private void read(long rowId, float[] out, int offset) {
    if (!vectors.read(rowId, out, offset)) {
      Arrays.fill(out, offset, offset + dimension, 0);
    } else if (byDirection) {
      double squares = 0;
      for (int i = offset; i < offset + dimension; i++) {
        squares += (double) out[i] * out[i];
      }
      float factor = squares == 0 ? 0 : (float) (1 / Math.sqrt(squares));
      for (int i = offset; i < offset + dimension; i++) {
        out[i] *= factor;
      }
    }
  }

  private void add(long[] cell) {
    if (!cells.isEmpty() && cells.getLast().length + cell.length <= cellRows) {
      cells.add(
          LongStream.concat(Arrays.stream(cells.removeLast()), Arrays.stream(cell)).toArray());
    } else {
      cells.add(cell);
    }
  }
}

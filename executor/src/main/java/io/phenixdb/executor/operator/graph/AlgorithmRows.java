package io.phenixdb.executor.operator.graph;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Produces batches of vertex keys followed by an algorithm's results. */
final class AlgorithmRows implements BatchCursor {
  private final VertexRows keys;
  private final int[] vertices;
  private final int count;
  private final Results[] results;
  private int next;

  /** A result column, of which parts are made when they are read. */
  @FunctionalInterface
  interface Results {
    /** The results of some consecutive vertices. */
    ColumnVector range(int from, int count);

    /** Results that are there as a column. */
    static Results of(ColumnVector column) {
      return (from, count) -> {
        int[] positions = new int[count];
        Arrays.setAll(positions, i -> from + i);
        return column.gather(positions, count);
      };
    }
  }

  /** Results of some vertices, in their order. */
  AlgorithmRows(VertexRows keys, int[] vertices, int count, Results... results) {
    this.keys = keys;
    this.vertices = vertices;
    this.count = count;
    this.results = results;
  }

  @Override
  public @Nullable Batch next() {
    int size = Math.min(Batch.TARGET_ROWS, count - next);
    if (size <= 0) {
      return null;
    }
    ColumnVector[] columns = new ColumnVector[results.length];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = results[i].range(next, size);
    }
    Batch rows = keys.with(vertices, next, size, columns);
    next += size;
    return rows;
  }

  @Override
  public void close() {
    next = count;
  }

  static Results doubles(double[] values) {
    return (from, count) ->
        new DoubleColumn(
            DataType.DOUBLE, Arrays.copyOfRange(values, from, from + count), null, count);
  }

  static Results longs(long[] values) {
    return (from, count) ->
        new LongColumn(
            DataType.BIGINT, Arrays.copyOfRange(values, from, from + count), null, count);
  }

  static Results integers(int[] values) {
    return (from, count) -> {
      long[] part = new long[count];
      Arrays.setAll(part, i -> values[from + i]);
      return new LongColumn(DataType.INTEGER, part, null, count);
    };
  }
}

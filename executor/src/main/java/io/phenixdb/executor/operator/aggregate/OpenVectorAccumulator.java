package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.VectorCodec;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** The component-wise sum or mean of vectors whose type has no dimension. A group has one. */
final class OpenVectorAccumulator implements Accumulator {
  private final int argument;
  private final DataType type;
  private final boolean average;
  private final List<double[]> sums = new ArrayList<>();
  private long[] counts = new long[16];
  private long components;

  OpenVectorAccumulator(int argument, DataType type, boolean average) {
    this.argument = argument;
    this.type = type;
    this.average = average;
  }

  @Override
  public void ensure(int groups) {
    counts = Growth.to(counts, groups);
    sums.addAll(Collections.nCopies(Math.max(0, groups - sums.size()), new double[0]));
  }

  @Override
  public void add(Batch input, int[] groups) {
    ColumnVector column = input.column(argument);
    for (int row = 0; row < input.size(); row++) {
      if (!column.isNull(row)) {
        add(groups[row], VectorCodec.get(column, row));
      }
    }
  }

  private void add(int group, float[] vector) {
    if (counts[group]++ == 0) {
      sums.set(group, new double[vector.length]);
      components += vector.length;
    }
    double[] sum = sums.get(group);
    if (sum.length != vector.length) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION,
          "vector has " + vector.length + " dimensions, " + sum.length + " are needed");
    }
    Arrays.setAll(sum, i -> sum[i] + vector[i]);
  }

  @Override
  public ColumnVector finish(int groups) {
    ColumnBuilder out = new ColumnBuilder(type);
    for (int group = 0; group < groups; group++) {
      float[] result = new float[sums.get(group).length];
      for (int i = 0; i < result.length; i++) {
        result[i] = (float) (sums.get(group)[i] / (average ? counts[group] : 1));
      }
      BoxedValues.append(out, counts[group] == 0 ? null : VectorCodec.box(result, type));
    }
    return out.build();
  }

  @Override
  public long sizeBytes() {
    return (3L * counts.length + components) * Long.BYTES;
  }
}

package io.phenixdb.executor.expression;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A constant. Numbers are kept repeated once a batch of them was asked for, so that the next ones
 * cost nothing. Thread-safe.
 */
public final class ConstantEvaluator implements Evaluator {
  /** A scan returns blocks of this many rows. */
  private static final int REPEATED_ROWS = 4096;

  private final DataType type;
  private final @Nullable Object value;
  private final ColumnVector single;

  /** Weak, because no budget counts it, and a cached plan can have thousands of constants. */
  private volatile @Nullable WeakReference<Object> repeated;

  /** A constant in the layout of its type. */
  public ConstantEvaluator(@Nullable Object value, DataType type) {
    this.type = type;
    this.value = value;
    this.single = BoxedValues.repeat(type, value, 1);
  }

  private static @Nullable Object repeat(@Nullable Object value) {
    if (value instanceof Long number) {
      long[] values = new long[REPEATED_ROWS];
      Arrays.fill(values, number);
      return values;
    }
    if (value instanceof Double number) {
      double[] values = new double[REPEATED_ROWS];
      Arrays.fill(values, number);
      return values;
    }
    return null;
  }

  @Override
  public DataType type() {
    return type;
  }

  @Override
  public boolean cheap() {
    return true;
  }

  @Override
  public boolean neverFails() {
    return true;
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    int size = input.size();
    if (size == 1) {
      return single;
    }
    if (value == null) {
      return Columns.nulls(type, size);
    }
    if (size <= REPEATED_ROWS) {
      Object all = repeated instanceof WeakReference<Object> kept ? kept.get() : null;
      if (all == null && repeat(value) instanceof Object values) {
        all = values;
        repeated = new WeakReference<>(values);
      }
      if (all instanceof long[] values) {
        return LongColumn.bounded(type, values, null, size, LongColumn.magnitudeBits(values[0]));
      }
      if (all instanceof double[] values) {
        return new DoubleColumn(type, values, null, size);
      }
    }
    return Columns.broadcast(single, size);
  }

  @Override
  public boolean constant() {
    return true;
  }

  @Override
  public @Nullable Object value(EvaluationContext context) {
    return value;
  }
}

package io.phenixdb.executor.function.registered;

import io.phenixdb.executor.udf.ResultBatch;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.Integers;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects the results of a Java function for one batch. Confined to one thread. */
final class ColumnResults implements ResultBatch<Object> {
  private final LinkedFunction function;
  private final DataType type;
  private final int size;
  private final int @Nullable [] selection;

  /** Exactly one of the three arrays exists. */
  private final long @Nullable [] longs;

  private final double @Nullable [] doubles;
  private final @Nullable Object @Nullable [] boxed;
  private long @Nullable [] nulls;
  private int setCount;

  /**
   * No results yet.
   *
   * @param selection the rows that the function sees; null for all
   * @param skipped a bit for each of the others, which are NULL
   */
  ColumnResults(
      LinkedFunction function, int size, int @Nullable [] selection, long @Nullable [] skipped) {
    this.selection = selection;
    this.nulls = skipped == null ? null : Arrays.copyOf(skipped, NullBits.words(size));
    this.function = function;
    this.type = function.valueType();
    this.size = size;
    boolean whole = function.result().isInteger() || type.kind() == TypeKind.BOOLEAN;
    this.longs = whole ? new long[size] : null;
    this.doubles = type.layout() == Layout.DOUBLE ? new double[size] : null;
    this.boxed = longs == null && doubles == null ? new @Nullable Object[size] : null;
  }

  @Override
  public void set(int row, @Nullable Object value) {
    Object converted = function.toLayout(value);
    if (boxed != null) {
      boxed[selected(row)] = converted;
      setCount++;
    } else if (converted instanceof Long number) {
      setLong(row, number);
    } else if (converted instanceof Double number) {
      setDouble(row, number);
    } else {
      if (nulls == null) {
        nulls = new long[NullBits.words(size)];
      }
      NullBits.set(nulls, Objects.checkIndex(selected(row), size));
      setCount++;
    }
  }

  @Override
  public void setLong(int row, long value) {
    if (longs == null) {
      throw wrongType("setLong");
    }
    longs[selected(row)] = value;
    setCount++;
  }

  @Override
  public void setDouble(int row, double value) {
    if (doubles == null) {
      throw wrongType("setDouble");
    }
    doubles[selected(row)] = value;
    setCount++;
  }

  private int selected(int row) {
    return selection == null ? row : selection[row];
  }

  private DatabaseException wrongType(String method) {
    return new DatabaseException(
        SqlState.DATATYPE_MISMATCH,
        "the Java function %s returns %s, which %s cannot set"
            .formatted(function, function.result().declared(), method));
  }

  /** The results; 38000 unless there is one for each row, 22003 for one that is out of range. */
  ColumnVector build() {
    int wanted = selection == null ? size : selection.length;
    if (setCount != wanted) {
      throw new DatabaseException(
          SqlState.EXTERNAL_ROUTINE_EXCEPTION,
          "the Java function %s set %s results for %s rows".formatted(function, setCount, wanted));
    }
    if (longs != null) {
      requireInRange(longs);
      return new LongColumn(type, longs, nulls, size);
    } else if (doubles != null) {
      for (int row = 0; type.kind() == TypeKind.REAL && row < size; row++) {
        doubles[row] = rounded(doubles[row]);
      }
      return new DoubleColumn(type, doubles, nulls, size);
    }
    ColumnBuilder out = new ColumnBuilder(type);
    for (Object value : Objects.requireNonNull(boxed)) {
      BoxedValues.append(out, value);
    }
    return out.build();
  }

  private void requireInRange(long[] values) {
    if (type.kind() == TypeKind.BIGINT) {
      return;
    }
    boolean flags = type.kind() == TypeKind.BOOLEAN;
    long min = flags ? 0 : Integers.min(type);
    long max = flags ? 1 : Integers.max(type);
    for (long value : values) {
      if (value < min || value > max) {
        throw Errors.outOfRange(value, type);
      }
    }
  }

  private float rounded(double value) {
    if (Float.isInfinite((float) value) && Double.isFinite(value)) {
      throw Errors.outOfRange(value, type);
    }
    return (float) value;
  }
}

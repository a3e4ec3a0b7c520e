package io.phenixdb.executor.function.registered;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.udf.ArgumentBatch;
import io.phenixdb.executor.udf.Arguments;
import io.phenixdb.executor.udf.JavaFunction;
import io.phenixdb.executor.udf.SqlType;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The arguments of a Java function over the columns of one batch. Confined to one thread. */
public final class ColumnArguments implements ArgumentBatch {
  private final LinkedFunction function;
  private final ColumnVector[] columns;
  private final int size;
  private final int @Nullable [] selection;
  private final EvaluationContext context;
  private final long[] @Nullable [] longs;
  private final double[] @Nullable [] doubles;

  /**
   * The arguments of some rows.
   *
   * @param columns one for each argument. Where only {@link #row} is used, a constant may have a
   *     single row.
   */
  public ColumnArguments(
      LinkedFunction function, ColumnVector[] columns, int size, EvaluationContext context) {
    this(function, columns, size, null, context);
  }

  private ColumnArguments(
      LinkedFunction function,
      ColumnVector[] columns,
      int size,
      int @Nullable [] selection,
      EvaluationContext context) {
    this.selection = selection;
    this.function = function;
    this.columns = columns;
    this.size = size;
    this.context = context;
    this.longs = new long[columns.length][];
    this.doubles = new double[columns.length][];
    for (int i = 0; i < columns.length; i++) {
      JavaType type = function.parameter(i);
      if (columns[i] instanceof DoubleColumn column) {
        doubles[i] = column.values();
      } else if (columns[i] instanceof LongColumn column
          && (type.isInteger() || type.type().kind() == TypeKind.BOOLEAN)) {
        longs[i] = column.values();
      }
    }
  }

  /** A bit for each row in which a strict function is not called; null if there is none. */
  public static long @Nullable [] skippedRows(
      LinkedFunction function, ColumnVector[] columns, int size) {
    long[] skipped = null;
    if (function.definition().isStrict()) {
      for (ColumnVector column : columns) {
        skipped = NullBits.or(skipped, column.nulls(), size);
      }
    }
    return NullBits.next(skipped, 0, size) == size ? null : skipped;
  }

  /** The same without some of all rows. No value is copied. */
  public ColumnArguments without(long[] skipped) {
    long[] kept = NullBits.all(size);
    int count = 0;
    for (int word = 0; word < kept.length; word++) {
      kept[word] &= ~skipped[word];
      count += Long.bitCount(kept[word]);
    }
    int[] positions = new int[count];
    NullBits.positions(kept, count, positions);
    return new ColumnArguments(function, columns, count, positions, context);
  }

  /** The row of the columns for each row that the function sees; null if they are the same. */
  int @Nullable [] selection() {
    return selection;
  }

  private int selected(int row) {
    return selection == null ? Objects.checkIndex(row, size) : selection[row];
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public int count() {
    return columns.length;
  }

  @Override
  public boolean isNull(int argument, int row) {
    return columns[argument].isNull(position(argument, selected(row)));
  }

  private int position(int argument, int row) {
    return columns[argument].size() == 1 ? 0 : row;
  }

  @Override
  public long getLong(int argument, int row) {
    long[] values = longs[argument];
    if (values == null) {
      throw wrongType(argument, "getLong");
    }
    return values[selected(row)];
  }

  @Override
  public double getDouble(int argument, int row) {
    double[] values = doubles[argument];
    if (values == null) {
      throw wrongType(argument, "getDouble");
    }
    return values[selected(row)];
  }

  private IllegalArgumentException wrongType(int argument, String reading) {
    return new IllegalArgumentException(
        "argument %s has the type %s, and cannot be read with %s"
            .formatted(argument, function.parameter(argument).declared(), reading));
  }

  @Override
  public Arguments row(int row) {
    return new Row(selected(row));
  }

  @Override
  public void checkCancelled() {
    context.checkCancelled();
  }

  @Override
  public Optional<String> setting(String name) {
    if (function.definition().volatility() == JavaFunction.Volatility.IMMUTABLE) {
      throw new IllegalStateException("an immutable function cannot read the setting " + name);
    }
    return Optional.ofNullable(context.settingOrNull(name));
  }

  private final class Row implements Arguments {
    private final int row;

    Row(int row) {
      this.row = row;
    }

    @Override
    public int count() {
      return columns.length;
    }

    @Override
    public boolean isNull(int argument) {
      return columns[argument].isNull(position(argument, row));
    }

    @Override
    @SuppressWarnings("unchecked") // the type is the declared one, which has values of that class
    public <T> T get(int argument, SqlType<T> type) {
      if (isNull(argument)) {
        throw new IllegalArgumentException("argument " + argument + " is NULL; use getOrNull");
      }
      JavaType parameter = function.parameter(argument);
      if (type.equals(parameter.declared())) {
        return (T) parameter.read(columns[argument], position(argument, row));
      } else if (type.equals(SqlType.VARBINARY) && parameter.declared().equals(SqlType.VARCHAR)) {
        return (T) ((BytesColumn) columns[argument]).get(position(argument, row));
      }
      throw wrongType(argument, "the type " + type);
    }

    @Override
    public void checkCancelled() {
      context.checkCancelled();
    }

    @Override
    public Optional<String> setting(String name) {
      return ColumnArguments.this.setting(name);
    }
  }
}

package io.phenixdb.executor.function.cast;

import io.phenixdb.executor.value.Integers;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import org.jspecify.annotations.Nullable;

/** Conversions between numbers that cannot fail, as loops over whole columns. */
final class NumericCasts {
  private NumericCasts() {}

  /** The converted column, or null when the conversion needs a look at each row. */
  static @Nullable ColumnVector whole(ColumnVector column, DataType type) {
    TypeKind from = column.type().kind();
    TypeKind to = type.kind();
    if (column instanceof LongColumn longs) {
      if (to == TypeKind.DOUBLE && isInteger(from)) {
        return toDouble(longs, type);
      }
      if (isInteger(from)
          && isInteger(to)
          && Integers.min(column.type()) >= Integers.min(type)
          && Integers.max(column.type()) <= Integers.max(type)) {
        return new LongColumn(type, longs.values(), longs.nulls(), longs.size());
      }
      boolean exact = isInteger(from) || from == TypeKind.DECIMAL;
      if (exact && to == TypeKind.DECIMAL && type.layout() == Layout.LONG) {
        return scaled(longs, type);
      }
    }
    if (column instanceof DoubleColumn doubles && to == TypeKind.DOUBLE) {
      return new DoubleColumn(type, doubles.values(), doubles.nulls(), doubles.size());
    }
    return null;
  }

  /** The values at a scale that is no smaller; null unless all are sure to fit the precision. */
  private static @Nullable ColumnVector scaled(LongColumn column, DataType type) {
    int shift = type.scale() - Decimals.scale(column.type());
    if (shift < 0
        || shift > type.precision()
        || column.magnitudeBits() >= Long.SIZE - 1
        || 1L << column.magnitudeBits() >= Decimals.power(type.precision() - shift)) {
      return null;
    }
    if (shift == 0) {
      return column.as(type);
    }
    long factor = Decimals.power(shift);
    long[] values = column.values();
    long[] out = new long[column.size()];
    for (int i = 0; i < out.length; i++) {
      out[i] = values[i] * factor;
    }
    return new LongColumn(type, out, column.nulls(), out.length);
  }

  private static ColumnVector toDouble(LongColumn column, DataType type) {
    long[] values = column.values();
    double[] out = new double[column.size()];
    for (int i = 0; i < out.length; i++) {
      out[i] = values[i];
    }
    return new DoubleColumn(type, out, column.nulls(), out.length);
  }

  static boolean isInteger(TypeKind kind) {
    return switch (kind) {
      case TINYINT, SMALLINT, INTEGER, BIGINT -> true;
      default -> false;
    };
  }
}

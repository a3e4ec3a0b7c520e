package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.executor.value.codec.NumericCodec;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;

/** Numbers of any type as doubles, and doubles as a result's type. */
final class Doubles {
  private Doubles() {}

  static double get(ColumnVector column, int row) {
    return switch (column) {
      case DoubleColumn doubles -> doubles.get(row);
      case LongColumn longs when longs.type().kind() != TypeKind.DECIMAL -> (double) longs.get(row);
      default -> NumericCodec.get(column, row).doubleValue();
    };
  }

  /** Appends to a column of DOUBLE, REAL, DECIMAL or an integer type. */
  static void append(ColumnBuilder out, double value) {
    TypeKind kind = out.type().kind();
    if (kind == TypeKind.DOUBLE) {
      out.appendDouble(value);
    } else if (kind == TypeKind.REAL) {
      out.appendDouble((float) value);
    } else if (kind == TypeKind.EXTENDED) {
      NumericCodec.append(out, Double.isFinite(value) ? BigDecimal.valueOf(value) : value);
    } else if (!Double.isFinite(value)) {
      throw Errors.outOfRange(value, out.type());
    } else if (kind == TypeKind.DECIMAL) {
      Decimals.append(out, BigDecimal.valueOf(value));
    } else {
      out.appendLong((long) value);
    }
  }
}

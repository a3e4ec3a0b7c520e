package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * The order of the bounds of {@link ColumnRange}s and zone maps, which is the SQL order of the
 * column's type. A bound is a Long, a Double or a byte array, by the type's layout.
 */
public enum BoundOrder implements Comparator<Object> {
  /** Numbers by value, with NaN last, and byte strings as unsigned bytes. */
  NATURAL,
  /** Big-endian two's complement numbers of equal length: a DECIMAL of more than 18 digits. */
  TWOS_COMPLEMENT;

  /** The order of a type's values. */
  public static BoundOrder of(DataType type) {
    return type.kind() == TypeKind.DECIMAL && type.layout() == Layout.BYTES
        ? TWOS_COMPLEMENT
        : NATURAL;
  }

  /** A value as a bound; null for NULL, and for vectors and arrays, which have no bounds. */
  public static @Nullable Object bound(ColumnVector values, int row) {
    if (values.isNull(row)) {
      return null;
    }
    return switch (values) {
      case LongColumn longs -> longs.get(row);
      case DoubleColumn doubles -> doubles.get(row) + 0.0;
      case BytesColumn bytes ->
          Arrays.copyOfRange(bytes.bytes(), bytes.start(row), bytes.keyEnd(row));
      case VectorColumn _, ArrayColumn _ -> null;
    };
  }

  /** Bounds of different layouts are equal, so that they exclude nothing. */
  @Override
  public int compare(Object left, Object right) {
    if (left instanceof Long a && right instanceof Long b) {
      return Long.compare(a, b);
    } else if (left instanceof Double a && right instanceof Double b) {
      return Double.compare(a + 0.0, b + 0.0); // Both zeros are equal.
    } else if (left instanceof byte[] a && right instanceof byte[] b) {
      return this == TWOS_COMPLEMENT && a[0] != b[0]
          ? Byte.compare(a[0], b[0])
          : Arrays.compareUnsigned(a, b);
    }
    return 0;
  }
}

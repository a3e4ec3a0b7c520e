package io.phenixdb.planner.optimizer.fact;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;

/** Tells which values can be compared with the keys of an index without a loss. Stateless. */
public final class ValueForms {
  private ValueForms() {}

  /** Whether a value of one type can be searched, as it is, in a column of another. */
  public static boolean areAlike(DataType value, DataType column) {
    if (digits(value) > 0 && digits(column) > 0) {
      return value.layout() == Layout.LONG && column.layout() == Layout.LONG
          ? value.scale() == column.scale()
          : value.kind() == column.kind()
              && value.layout() == column.layout()
              && value.scale() == column.scale();
    }
    if (column.extension() != null) {
      // Equal values have one key whatever their scale is, but the fields of rows may differ.
      return value.extension() == column.extension()
          && (!column.is(ExtendedKind.ROW) || value.equals(column));
    }
    if (value.component() != null && column.component() != null) {
      return areAlike(value.component(), column.component());
    }
    return (value.layout() == Layout.DOUBLE && column.layout() == Layout.DOUBLE)
        || (value.kind() == column.kind()
            && value.layout() == column.layout()
            && value.scale() == column.scale());
  }

  /** Whether a cast keeps different values apart and in their order, and never fails. */
  public static boolean isWidening(DataType from, DataType to) {
    if (digits(from) > 0 && digits(to) > 0) {
      return to.scale() >= from.scale() && digits(to) - to.scale() >= digits(from) - from.scale();
    }
    if (to.equals(DataType.NUMERIC)) {
      return digits(from) > 0 || from.is(ExtendedKind.NUMERIC);
    }
    return from.equals(to)
        || switch (to.kind()) {
          case DOUBLE -> from.kind() == TypeKind.REAL || (digits(from) > 0 && digits(from) <= 15);
          case VARCHAR ->
              to.precision() == DataType.UNBOUNDED
                  && (from.kind() == TypeKind.VARCHAR || from.kind() == TypeKind.CHAR);
          case VARBINARY -> to.precision() == DataType.UNBOUNDED && from.kind() == to.kind();
          case TIME, TIMESTAMP_TZ -> from.kind() == to.kind() && to.precision() >= from.precision();
          case TIMESTAMP ->
              from.kind() == TypeKind.DATE
                  || (from.kind() == to.kind() && to.precision() >= from.precision());
          default -> false;
        };
  }

  /** The decimal digits of an exact number type; 0 for other types. */
  private static int digits(DataType type) {
    return switch (type.kind()) {
      case TINYINT -> 3;
      case SMALLINT -> 5;
      case INTEGER -> 10;
      case BIGINT -> 19;
      case DECIMAL -> type.precision();
      default -> 0;
    };
  }
}

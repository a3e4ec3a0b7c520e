package io.phenixdb.planner.statement.ddl.scope;

import io.phenixdb.planner.logical.type.CastContext;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;

/** Decides which types go together: as keys that refer to each other, and as a default. */
public final class KeyTypes {

  private KeyTypes() {}

  /** Whether an expression of a type may be the default of a column: a string becomes anything. */
  public static boolean areAssignable(DataType expression, DataType column) {
    if (expression.extension() != null || column.extension() != null) {
      return CastContext.ASSIGNMENT.allows(Casts.context(expression, column));
    }
    return expression.kind() == TypeKind.NULL
        || expression.kind() == column.kind()
        || expression.isCharacter()
        || column.isCharacter()
        || (expression.isNumeric() && column.isNumeric())
        || (isDate(expression) && isDate(column))
        || (expression.kind() == TypeKind.ARRAY && column.kind() == TypeKind.VECTOR);
  }

  /** Whether numbers may refer to a key of another type, to which they are then cast. */
  public static boolean isWidened(DataType own, DataType key) {
    return !areComparable(own, key)
        && (Casts.isInteger(own) || own.kind() == TypeKind.DECIMAL)
        && (key.is(ExtendedKind.NUMERIC) || key.layout() == Layout.DOUBLE);
  }

  private static boolean isDate(DataType type) {
    return switch (type.kind()) {
      case DATE, TIME, TIMESTAMP, TIMESTAMP_TZ -> true;
      default -> false;
    };
  }

  /**
   * Whether equal values of two types are the same key: any two integer types, any two string
   * types, decimals of one scale, else one and the same kind.
   */
  public static boolean areComparable(DataType left, DataType right) {
    if (Casts.isInteger(left) && Casts.isInteger(right)) {
      return true;
    }
    if (left.kind() == TypeKind.ENUM && left.definedId() != right.definedId()) {
      return false;
    }
    return (left.kind() == right.kind()
            && left.extension() == right.extension()
            && (left.scale() == right.scale() || left.extension() != null))
        || (left.isCharacter() && right.isCharacter());
  }
}

package io.phenixdb.executor.compiler;

import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The type in which two operands can be compared. The planner casts operands to one type; this
 * closes the gaps that are harmless: integers beside decimals, widths, untyped NULLs.
 */
final class CommonType {
  private CommonType() {}

  static DataType of(DataType left, DataType right) {
    if (left.kind() == TypeKind.NULL) {
      return right;
    }
    if (right.kind() == TypeKind.NULL || sameForm(left, right)) {
      return left;
    }
    if (left.isText() && right.isText()) {
      return DataType.VARCHAR;
    }
    if (left.isNumeric() && right.isNumeric()) {
      if (left.layout() == Layout.DOUBLE || right.layout() == Layout.DOUBLE) {
        return DataType.DOUBLE;
      }
      if (left.extension() != null || right.extension() != null) {
        return DataType.NUMERIC;
      }
      int scale = Math.max(Decimals.scale(left), Decimals.scale(right));
      return DataType.decimal(DataType.MAX_DECIMAL_PRECISION, scale);
    }
    if (IntervalCodec.isInterval(left) && IntervalCodec.isInterval(right)) {
      return DataType.INTERVAL;
    }
    if (left.kind() == TypeKind.DATE && right.kind() == TypeKind.TIMESTAMP) {
      return right;
    }
    if (left.kind() == TypeKind.TIMESTAMP_TZ || right.kind() == TypeKind.TIMESTAMP_TZ) {
      return DataType.TIMESTAMP_TZ;
    }
    return left.isCharacter() && !right.isCharacter() ? right : left;
  }

  /** Whether values of both types have one layout, scale and meaning. */
  static boolean sameForm(DataType left, DataType right) {
    if (left.layout() != right.layout()) {
      return false;
    }
    if (left.kind() == right.kind()) {
      return switch (left.kind()) {
        case DECIMAL -> left.scale() == right.scale();
        case ARRAY ->
            sameForm(
                java.util.Objects.requireNonNull(left.component()),
                java.util.Objects.requireNonNull(right.component()));
        case CHAR -> left.precision() == right.precision();
        case EXTENDED -> left.extension() == right.extension() && sameFields(left, right);
        default -> true;
      };
    }
    boolean integers = integer(left) && integer(right);
    boolean text = left.isCharacter() && right.isCharacter();
    boolean padded = left.kind() == TypeKind.CHAR || right.kind() == TypeKind.CHAR;
    return integers || (text && !padded) || left.layout() == Layout.DOUBLE;
  }

  private static boolean sameFields(DataType left, DataType right) {
    List<DataType> lefts = left.row() == null ? List.of() : left.row().types();
    List<DataType> rights = right.row() == null ? List.of() : right.row().types();
    return lefts.size() == rights.size()
        && IntStream.range(0, lefts.size()).allMatch(i -> sameForm(lefts.get(i), rights.get(i)));
  }

  private static boolean integer(DataType type) {
    return type.isNumeric() && type.layout() == Layout.LONG && type.kind() != TypeKind.DECIMAL;
  }
}

package io.phenixdb.planner.lowering;

import io.phenixdb.planner.builtin.ScalarFunction;
import io.phenixdb.planner.expression.Expression;
import io.phenixdb.planner.type.TypeMapping;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.Layout;
import io.phenixdb.storage.type.TypeKind;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexNode;

/** Comparisons with both operands in one type. */
final class Comparisons {
  private static final List<TypeKind> MOMENTS =
      List.of(TypeKind.DATE, TypeKind.TIMESTAMP, TypeKind.TIMESTAMP_TZ);

  private Comparisons() {}

  static Expression of(
      ScalarFunction function,
      RexNode leftNode,
      Expression left,
      RexNode rightNode,
      Expression right,
      RelDataTypeFactory types) {
    DataType common =
        common(leftNode.getType(), left.type(), rightNode.getType(), right.type(), types);
    return new Expression.Call(
        function,
        List.of(RexLowering.cast(left, common, false), RexLowering.cast(right, common, false)),
        DataType.BOOLEAN);
  }

  /** The type in which two values are compared, joined or grouped together. */
  static DataType common(
      RelDataType leftRel,
      DataType left,
      RelDataType rightRel,
      DataType right,
      RelDataTypeFactory types) {
    if (left.equals(right)) {
      return left;
    }
    if (left.kind() == TypeKind.NULL) {
      return right;
    }
    if (right.kind() == TypeKind.NULL) {
      return left;
    }
    if (isInteger(left) && isInteger(right)) {
      return left.kind().compareTo(right.kind()) >= 0 ? left : right;
    }
    if (left.isCharacter() && right.isCharacter()) {
      // A text beside JSON is JSON too, however it is spelled.
      boolean json = left.kind() == TypeKind.JSON || right.kind() == TypeKind.JSON;
      return json ? DataType.JSON : DataType.VARCHAR;
    }
    if (left.kind() == right.kind()
        && left.layout() == Layout.LONG
        && left.kind() != TypeKind.DECIMAL) {
      return left;
    }
    RelDataType least = types.leastRestrictive(List.of(leftRel, rightRel));
    if (least == null) {
      throw new NotNativeException("a comparison of " + left + " and " + right);
    }
    return TypeMapping.expressionType(least);
  }

  /** A type that holds the values of two types of numbers, moments or texts; else the first one. */
  static DataType holdingBoth(DataType first, DataType second) {
    if (first.equals(second)) {
      return first;
    }
    if (first.isNumeric() && second.isNumeric()) {
      if (first.layout() == Layout.DOUBLE || second.layout() == Layout.DOUBLE) {
        boolean wide = first.kind() == TypeKind.DOUBLE || second.kind() == TypeKind.DOUBLE;
        return wide ? DataType.DOUBLE : DataType.REAL;
      }
      if (isInteger(first) && isInteger(second)) {
        return first.kind().compareTo(second.kind()) >= 0 ? first : second;
      }
      int scale = Math.max(first.scale(), second.scale());
      int whole = Math.max(wholeDigits(first), wholeDigits(second));
      return DataType.decimal(Math.min(whole + scale, DataType.MAX_DECIMAL_PRECISION), scale);
    }
    int moment = Math.max(MOMENTS.indexOf(first.kind()), MOMENTS.indexOf(second.kind()));
    if (moment > 0 && MOMENTS.contains(first.kind()) && MOMENTS.contains(second.kind())) {
      return moment == 1 ? DataType.TIMESTAMP : DataType.TIMESTAMP_TZ;
    }
    return first.isCharacter() && first.kind() != TypeKind.JSON ? DataType.VARCHAR : first;
  }

  private static int wholeDigits(DataType type) {
    return type.kind() == TypeKind.DECIMAL
        ? type.precision() - type.scale()
        : type.kind() == TypeKind.BIGINT ? 19 : 10;
  }

  private static boolean isInteger(DataType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT -> true;
      default -> false;
    };
  }
}

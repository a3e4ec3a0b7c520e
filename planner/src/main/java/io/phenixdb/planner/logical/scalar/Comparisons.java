package io.phenixdb.planner.logical.scalar;

import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexNode;

/** Comparisons with both operands in one type. */
public final class Comparisons {

  private Comparisons() {}

  public static Expression of(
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
  public static DataType common(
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
    if (Casts.isInteger(left) && Casts.isInteger(right)) {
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
      return left.precision() >= right.precision() ? left : right;
    }
    RelDataType least = types.leastRestrictive(List.of(leftRel, rightRel));
    if (least == null) {
      throw new IllegalStateException("cannot compare " + left + " and " + right);
    }
    return TypeMapping.dataType(least);
  }
}

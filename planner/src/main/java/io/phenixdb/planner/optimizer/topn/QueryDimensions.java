package io.phenixdb.planner.optimizer.topn;

import io.phenixdb.planner.catalog.builtin.LibraryFunction;
import io.phenixdb.planner.catalog.builtin.VectorFunction;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.VectorElement;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * Gives a query vector without a dimension that of the column it is compared with. The binder casts
 * the column instead, which hides it from its index. The two differ only for a vector of another
 * dimension beside NULL, so this serves searches alone, which compare one vector with all rows.
 */
final class QueryDimensions {
  private QueryDimensions() {}

  /** The sort itself if it has no such distance. */
  static Sort completed(Sort sort) {
    RexBuilder builder = sort.getCluster().getRexBuilder();
    return (Sort) Rewrites.everywhere(sort, Rewrites.calls(call -> completed(call, builder)));
  }

  private static @Nullable RexNode completed(RexCall call, RexBuilder builder) {
    for (int side = 0; call.operandCount() == 2 && side < 2; side++) {
      if (columnOf(call.getOperands().get(side)) instanceof RexNode column
          && distanceOf(call) instanceof VectorFunction distance) {
        RexNode open = call.getOperands().get(1 - side);
        RelDataType type =
            builder
                .getTypeFactory()
                .createTypeWithNullability(column.getType(), open.getType().isNullable());
        RexNode query = builder.makeCall(type, new ConversionOperator(type, false), List.of(open));
        return builder.makeCall(
            call.getType(), new BuiltinOperator(distance, call.getType()), List.of(column, query));
      }
    }
    return null;
  }

  /** The column below a cast that only drops its dimension, or null. */
  private static @Nullable RexNode columnOf(RexNode cast) {
    if (!ConversionOperator.isConversion(cast)
        || !(((RexCall) cast).getOperands().getFirst() instanceof RexInputRef column)
        || !TypeMapping.isVector(column.getType())) {
      return null;
    }
    VectorElement element = TypeMapping.dataType(column.getType()).element();
    DataType open = TypeMapping.dataType(cast.getType());
    return (element == VectorElement.FLOAT32 && open.is(ExtendedKind.VECTOR))
            || (element == VectorElement.FLOAT16 && open.is(ExtendedKind.HALFVEC))
        ? column
        : null;
  }

  /** The distance of vectors with a dimension that has the name of a call, or null. */
  private static @Nullable VectorFunction distanceOf(RexCall call) {
    List<String> names =
        BuiltinOperator.functionOf(call) instanceof LibraryFunction function
            ? function.declaration().names()
            : List.of();
    return Arrays.stream(VectorFunction.values())
        .filter(each ->
            each.distance() != null && !Collections.disjoint(each.declaration().names(), names))
        .findFirst()
        .orElse(null);
  }
}

package io.phenixdb.planner.logical.operator;

import io.phenixdb.planner.plan.physical.WindowFunction;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.util.Optionality;

/** A function that needs OVER, such as RANK or LAG. Immutable. */
public final class WindowOperator extends SqlAggFunction {
  private final WindowFunction function;

  /** The operator of a function with a result type. */
  public WindowOperator(WindowFunction function, RelDataType type) {
    super(
        function.name(),
        null,
        SqlKind.OTHER_FUNCTION,
        ReturnTypes.explicit(type).andThen((binding, _) -> type),
        null,
        OperandTypes.VARIADIC,
        SqlFunctionCategory.SYSTEM,
        false,
        true,
        Optionality.FORBIDDEN);
    this.function = function;
  }

  /** The function of a call with OVER; {@link WindowFunction#AGGREGATE} for an aggregate. */
  public static WindowFunction functionOf(RexOver over) {
    if (over.getAggOperator() instanceof WindowOperator operator) {
      return operator.function;
    }
    /* Decorrelation numbers rows with Calcite's own operator. */
    return over.getKind() == SqlKind.ROW_NUMBER
        ? WindowFunction.ROW_NUMBER
        : WindowFunction.AGGREGATE;
  }
}

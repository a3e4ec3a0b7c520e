package io.phenixdb.planner.logical.operator;

import io.phenixdb.planner.plan.physical.AggregateFunction;
import java.util.List;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.util.Optionality;

/** An aggregate function with the result type that the binder has decided. Immutable. */
public final class AggregateOperator extends SqlAggFunction {
  private final AggregateFunction function;

  private AggregateOperator(AggregateFunction function, RelDataType type) {
    super(
        function.name(),
        null,
        function == AggregateFunction.MIN
            ? SqlKind.MIN
            : function == AggregateFunction.MAX ? SqlKind.MAX : SqlKind.OTHER_FUNCTION,
        ReturnTypes.explicit(type).andThen((binding, _) -> type),
        null,
        OperandTypes.VARIADIC,
        SqlFunctionCategory.SYSTEM,
        false,
        false,
        Optionality.OPTIONAL);
    this.function = function;
  }

  /**
   * The operator of a function. Rules must know that COUNT is 0 over no rows, so that one is
   * Calcite's own. Its GROUPING is not used: it becomes a constant of another type.
   */
  public static SqlAggFunction of(AggregateFunction function, RelDataType type) {
    return switch (function) {
      case COUNT, COUNT_ROWS -> SqlStdOperatorTable.COUNT;
      default -> new AggregateOperator(function, type);
    };
  }

  /** The function of an operator, including those that Calcite's rules put into plans. */
  public static AggregateFunction functionOf(SqlAggFunction operator, int arguments) {
    if (operator instanceof AggregateOperator own) {
      return own.function;
    }
    return switch (operator.getKind()) {
      case COUNT -> arguments == 0 ? AggregateFunction.COUNT_ROWS : AggregateFunction.COUNT;
      case SUM -> AggregateFunction.SUM;
      case MIN -> AggregateFunction.MIN;
      case MAX -> AggregateFunction.MAX;
      case SINGLE_VALUE -> AggregateFunction.SINGLE_VALUE;
      case ANY_VALUE -> AggregateFunction.ANY_VALUE;
      default -> throw new IllegalArgumentException("unexpected aggregate " + operator);
    };
  }

  /** The function. */
  public AggregateFunction function() {
    return function;
  }

  /** A call over some input columns, without DISTINCT, FILTER or ORDER BY. */
  public static AggregateCall call(
      AggregateFunction function, RelDataType type, List<Integer> arguments) {
    return AggregateCall.create(
        of(function, type),
        false,
        false,
        false,
        List.of(),
        arguments,
        -1,
        null,
        RelCollations.EMPTY,
        type,
        null);
  }
}

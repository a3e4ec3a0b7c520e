package io.phenixdb.planner.logical.operator;

import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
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
import org.jspecify.annotations.Nullable;

/** An aggregate function with the result type that the binder has decided. Immutable. */
public final class AggregateOperator extends SqlAggFunction {
  private final AggregateFunction function;
  private final @Nullable RegisteredFunction registered;

  private AggregateOperator(
      AggregateFunction function, @Nullable RegisteredFunction registered, RelDataType type) {
    super(
        // Operators are equal if their names are.
        registered == null ? function.name() : registered.signature(),
        null,
        switch (function) {
          case MIN -> SqlKind.MIN;
          case MAX -> SqlKind.MAX;
          case SINGLE_VALUE -> SqlKind.SINGLE_VALUE;
          default -> SqlKind.OTHER_FUNCTION;
        },
        ReturnTypes.explicit(type).andThen((binding, _) -> type),
        null,
        OperandTypes.VARIADIC,
        SqlFunctionCategory.SYSTEM,
        false,
        false,
        Optionality.OPTIONAL);
    this.function = function;
    this.registered = registered;
  }

  /**
   * The operator of a function. Rules must know that COUNT is 0 over no rows, so that one is
   * Calcite's own. Its GROUPING is not used: it becomes a constant of another type.
   */
  public static SqlAggFunction of(AggregateFunction function, RelDataType type) {
    return switch (function) {
      case COUNT, COUNT_ROWS -> SqlStdOperatorTable.COUNT;
      default -> new AggregateOperator(function, null, type);
    };
  }

  /** The operator of a Java aggregate. */
  public static SqlAggFunction of(RegisteredFunction function, RelDataType type) {
    return new AggregateOperator(AggregateFunction.REGISTERED, function, type);
  }

  /** The Java aggregate of an operator, or null. */
  public static @Nullable RegisteredFunction registeredOf(SqlAggFunction operator) {
    return operator instanceof AggregateOperator own ? own.registered : null;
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

  /** A call whose operator does not infer its type from the arguments, as Calcite's do. */
  public static AggregateCall withFixedType(AggregateCall call) {
    if (call.getAggregation() instanceof AggregateOperator || call.getArgList().isEmpty()) {
      return call;
    }
    return AggregateCall.create(
        of(functionOf(call.getAggregation(), call.getArgList().size()), call.getType()),
        call.isDistinct(),
        call.isApproximate(),
        call.ignoreNulls(),
        call.rexList,
        call.getArgList(),
        call.filterArg,
        call.distinctKeys,
        call.collation,
        call.getType(),
        call.getName());
  }

  /** The function. */
  public AggregateFunction function() {
    return function;
  }

  /** A call over some input columns, without DISTINCT, FILTER or ORDER BY. */
  public static AggregateCall call(
      AggregateFunction function, RelDataType type, List<Integer> arguments) {
    return call(of(function, type), type, arguments);
  }

  /** The same by an operator. */
  public static AggregateCall call(
      SqlAggFunction operator, RelDataType type, List<Integer> arguments) {
    return AggregateCall.create(
        operator,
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

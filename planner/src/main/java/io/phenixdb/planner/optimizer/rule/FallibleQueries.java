package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.CollationFunction;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.NumberFunction;
import io.phenixdb.planner.catalog.builtin.NumericFunction;
import io.phenixdb.planner.catalog.builtin.RowValueFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.storage.column.type.DataType;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;

/**
 * Tells subqueries that may raise an error for some rows. Overflow does not count unless an outer
 * value is a factor: most subqueries have some arithmetic, and should remain joins. Stateless.
 */
final class FallibleQueries {
  private FallibleQueries() {}

  /** Whether the query or the values that are compared with it may fail. */
  static boolean mayFail(RexSubQuery subquery) {
    return subquery.getOperands().stream().anyMatch(FallibleQueries::anyFails)
        || NestedQueries.anyCall(subquery.rel, FallibleQueries::fails)
        || Plans.has(subquery.rel, TableFunctionScan.class);
  }

  private static boolean anyFails(RexNode node) {
    return node instanceof RexCall call
        && (fails(call) || call.getOperands().stream().anyMatch(FallibleQueries::anyFails));
  }

  private static boolean fails(RexCall call) {
    return switch (call.getOperator()) {
      case BuiltinOperator operator -> fails(operator.function(), call);
      case ConversionOperator conversion -> {
        DataType target = TypeMapping.dataType(call.getType());
        DataType source = TypeMapping.dataType(call.getOperands().getFirst().getType());
        yield !conversion.safe()
            && !target.equals(DataType.VARCHAR)
            && !target.equals(WiderTypes.of(source, target));
      }
      // A nested value may have several rows.
      default -> call.isA(SqlKind.SCALAR_QUERY);
    };
  }

  private static boolean fails(ScalarFunction function, RexCall call) {
    return switch (function) {
      case ArithmeticOperator.DIVIDE, ArithmeticOperator.MODULO, NumericFunction.NUMERIC_DIVIDE ->
          !(call.getOperands().getLast() instanceof RexLiteral divisor
              && divisor.getValue() instanceof Number value
              && value.doubleValue() != 0);
      case ArithmeticOperator.MULTIPLY -> RexUtil.containsCorrelation(call);
      case ArithmeticOperator _, LogicOperator _, CollationFunction _ -> false;
      case NumericFunction.NUMERIC_ADD,
          NumericFunction.NUMERIC_SUBTRACT,
          NumericFunction.NUMERIC_MULTIPLY,
          NumberFunction.ROUND,
          DatetimeFunction.DATETIME_PLUS,
          DatetimeFunction.DATETIME_MINUS,
          DatetimeFunction.DAYS_PLUS,
          DatetimeFunction.DAYS_MINUS,
          TextFunction.CONCAT,
          TextFunction.LOWER,
          TextFunction.UPPER,
          TextFunction.CHAR_LENGTH,
          TextFunction.TRIM_BOTH,
          TextFunction.TRIM_TRAILING,
          JsonFunction.JSON_FIELD,
          JsonFunction.JSON_FIELD_TEXT,
          JsonFunction.TO_JSON,
          ArrayFunction.ARRAY_CONTAINS,
          ArrayFunction.ARRAY_OR_EMPTY,
          RowValueFunction.ROW,
          ValueFunction.GREATEST,
          ValueFunction.LEAST ->
          false;
      case InterpretedFunction _ -> true;
      default -> !call.getOperands().isEmpty();
    };
  }
}

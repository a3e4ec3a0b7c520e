package io.phenixdb.executor.compiler;

import io.phenixdb.executor.function.registered.LinkedFunction;
import io.phenixdb.executor.operator.program.TableFunctionOperator;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;

/** Compiles the call of a table function. Stateless. */
final class TableFunctionCalls {
  private TableFunctionCalls() {}

  /**
   * The planner sees a Java function as an array of rows, which is streamed here and never made.
   */
  static TableFunctionOperator.Call compile(
      PhysicalPlan.TableFunction plan, ExpressionCompiler expressions) {
    return plan.arguments().size() == 1
            && plan.arguments().getFirst() instanceof Expression.Call call
            && call.function() instanceof RegisteredFunction function
            && function.kind() == RegisteredFunction.Kind.TABLE
        ? TableFunctionOperator.Call.of(
            LinkedFunction.of(function), expressions.compileAll(call.arguments()))
        : TableFunctionOperator.Call.builtIn(
            plan.function(), expressions.compileAll(plan.arguments()));
  }
}

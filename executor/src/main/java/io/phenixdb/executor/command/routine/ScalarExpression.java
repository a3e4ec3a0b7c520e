package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.rewrite.routine.EmbeddedPlan;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An expression that only computes with variables, bound to those of one scope. It is evaluated
 * without running a statement. Confined to one call.
 */
record ScalarExpression(
    Evaluator evaluator,
    DataType type,
    Scope scope,
    List<EmbeddedPlan.Binding> bindings,
    List<Variable.Scalar> variables,
    ExecutionContext context) {

  /** Null if the statement is anything else. */
  static @Nullable ScalarExpression of(
      RoutineCache.Prepared prepared, Scope scope, Supplier<ExecutionContext> context) {
    if (prepared.readsTables()
        || prepared.callsRoutine()
        || !(prepared.query() instanceof CompiledPlan query)
        || !(query.onlyValue() instanceof Evaluator evaluator)) {
      return null;
    }
    List<DataType> wanted = prepared.plan().statement().parameters();
    List<Variable.Scalar> variables = new ArrayList<>();
    for (EmbeddedPlan.Binding binding : prepared.plan().bindings()) {
      if (variables.size() >= wanted.size()
          || !(scope.find(binding.names()) instanceof Variable.Scalar variable)
          || !variable.type().equals(binding.type())
          || !variable.type().type().equals(wanted.get(variables.size()))) {
        return null;
      }
      variables.add(variable);
    }
    return new ScalarExpression(
        evaluator,
        prepared.type().fields().getFirst().type(),
        scope,
        prepared.plan().bindings(),
        variables,
        context.get().with(new @Nullable Object[variables.size()]));
  }

  /** Whether its names mean the same variables. A record gets new fields when its type changes. */
  @SuppressWarnings("ReferenceEquality")
  boolean isValidIn(Scope current) {
    for (int i = 0; i < variables.size() && current == scope; i++) {
      List<String> names = bindings.get(i).names();
      if (names.size() > 1 && scope.find(names) != variables.get(i)) {
        return false;
      }
    }
    return current == scope;
  }

  Value evaluate() {
    for (int i = 0; i < variables.size(); i++) {
      context.setParameter(i, variables.get(i).boxed());
    }
    return new Value(type, evaluator.value(context));
  }
}

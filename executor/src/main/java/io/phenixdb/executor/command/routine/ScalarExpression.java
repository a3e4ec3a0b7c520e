package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.EmbeddedPlan;
import io.phenixdb.storage.column.type.DataType;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An expression that only computes with variables. It is evaluated without running a statement.
 * Confined to one call.
 */
final class ScalarExpression {
  private final Evaluator evaluator;
  private final DataType type;
  private final List<EmbeddedPlan.Binding> bindings;
  private final Variable.Scalar[] variables;
  private final ExecutionContext context;

  /** A record gets new fields when its type changes, so they are looked up each time. */
  private final boolean readsFields;

  private @Nullable Scope scope;

  private ScalarExpression(
      Evaluator evaluator, RoutineCache.Prepared prepared, ExecutionContext context) {
    this.evaluator = evaluator;
    this.type = prepared.type().fields().getFirst().type();
    this.bindings = prepared.plan().bindings();
    this.readsFields = bindings.stream().anyMatch(binding -> binding.names().size() > 1);
    this.variables = new Variable.Scalar[bindings.size()];
    this.context = context.with(new @Nullable Object[variables.length]);
  }

  /** Null if the statement is anything else. */
  static @Nullable ScalarExpression of(
      RoutineCache.Prepared prepared, Supplier<ExecutionContext> context) {
    if (prepared.readsTables()
        || prepared.callsRoutine()
        || !(prepared.query() instanceof CompiledPlan query)
        || !(query.onlyValue() instanceof Evaluator evaluator)) {
      return null;
    }
    Iterator<DataType> wanted = prepared.plan().statement().parameters().iterator();
    for (EmbeddedPlan.Binding binding : prepared.plan().bindings()) {
      if (!wanted.hasNext()
          || !(binding.type() instanceof DeclaredType.Scalar scalar)
          || !scalar.type().equals(wanted.next())) {
        return null;
      }
    }
    return new ScalarExpression(evaluator, prepared, context.get());
  }

  /**
   * Finds its variables in a scope; false if they do not have the types that it was planned for.
   */
  boolean bindTo(Scope current) {
    return (current == scope && !readsFields) || findVariables(current);
  }

  private boolean findVariables(Scope current) {
    scope = null;
    for (int i = 0; i < variables.length; i++) {
      EmbeddedPlan.Binding binding = bindings.get(i);
      if (!(current.find(binding.names()) instanceof Variable.Scalar variable)
          || (variable != variables[i] && !variable.type().equals(binding.type()))) {
        return false;
      }
      variables[i] = variable;
    }
    scope = current;
    return true;
  }

  Value evaluate() {
    for (int i = 0; i < variables.length; i++) {
      context.setParameter(i, variables[i].asParameter());
    }
    return new Value(type, evaluator.value(context));
  }
}

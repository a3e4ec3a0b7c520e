package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.compiler.ExpressionCompiler;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.EmbeddedPlan;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An expression that only computes with variables. It is evaluated without running a statement.
 * Confined to the session.
 */
final class ScalarExpression {
  private final Expression value;
  private final Evaluator evaluator;
  private final DataType type;
  private final Slot[] slots;
  private final DeclaredType[] types;
  private final boolean callsRoutine;
  private final boolean isConstant;

  /**
   * For {@code variable || x} and {@code array_append(variable, x)}, what computes x; else null.
   */
  private @Nullable ScalarExpression suffix;

  /** The parameter that the suffix is appended to. */
  private int extended;

  private ScalarExpression(
      Expression value, DataType type, Slot[] slots, DeclaredType[] types, boolean callsRoutine) {
    this.value = value;
    this.evaluator =
        new ExpressionCompiler(
                _ -> {
                  throw new IllegalStateException("a scalar expression has no subquery");
                })
            .compile(value);
    this.type = type;
    this.slots = slots;
    this.types = types;
    this.callsRoutine = callsRoutine;
    this.isConstant = evaluator.constant();
  }

  /** Null if the query is anything else. */
  static @Nullable ScalarExpression of(
      PlannedStatement.Query query, List<EmbeddedPlan.Binding> bindings, List<Slot> slots) {
    if (!(onlyValue(query.plan()) instanceof Expression value)
        || !standsAlone(value)
        || !bindings.stream().allMatch(binding -> binding.type() instanceof DeclaredType.Scalar)
        || !bindings.stream()
            .map(EmbeddedPlan.Binding::valueType)
            .toList()
            .equals(query.parameters())) {
      return null;
    }
    ScalarExpression whole =
        new ScalarExpression(
            value,
            DeclaredType.Row.of(query.columns()).fields().getFirst().type(),
            slots.toArray(Slot[]::new),
            bindings.stream().map(EmbeddedPlan.Binding::type).toArray(DeclaredType[]::new),
            Effects.callsRoutine(query.plan(), _ -> true));
    if (whole.type.equals(value.type()) && whole.appended(value) instanceof Expression rest) {
      whole.suffix =
          new ScalarExpression(rest, rest.type(), whole.slots, whole.types, whole.callsRoutine);
    }
    return whole;
  }

  /** The expression of a query for one value without FROM; else null. */
  private static @Nullable Expression onlyValue(PhysicalPlan plan) {
    PhysicalPlan source = plan instanceof PhysicalPlan.Project project ? project.input() : plan;
    if (plan.columns().size() != 1
        || !(source instanceof PhysicalPlan.Values values)
        || values.rows().size() != 1
        || !values.rows().getFirst().stream().allMatch(Expression.Constant.class::isInstance)) {
      return null;
    }
    Expression value =
        (plan instanceof PhysicalPlan.Project project
                ? project.expressions()
                : values.rows().getFirst())
            .getFirst();
    return value.type().equals(plan.columns().getFirst().type()) ? value : null;
  }

  /** Whether an expression reads neither a column nor a subquery. */
  private static boolean standsAlone(Expression expression) {
    return switch (expression) {
      case Expression.Column _, Expression.ScalarSubquery _, Expression.ExistsSubquery _ -> false;
      case Expression.Constant _, Expression.Parameter _, Expression.NextValue _ -> true;
      case Expression.Cast cast -> standsAlone(cast.operand());
      case Expression.Call call -> standAlone(call.arguments());
      case Expression.InList list -> standsAlone(list.operand()) && standAlone(list.values());
      case Expression.Case choice ->
          standAlone(choice.conditions())
              && standAlone(choice.results())
              && standsAlone(choice.otherwise());
    };
  }

  private static boolean standAlone(List<Expression> expressions) {
    return expressions.stream().allMatch(ScalarExpression::standsAlone);
  }

  /**
   * What a value appends to a parameter, which becomes {@link #extended}; null for other values.
   */
  private @Nullable Expression appended(Expression part) {
    if (!(part instanceof Expression.Call call) || call.arguments().isEmpty()) {
      return null;
    }
    List<Expression> operands = new ArrayList<>(call.arguments());
    boolean ofText = call.function() == TextFunction.CONCAT && call.type().equals(DataType.VARCHAR);
    Expression start;
    if (operands.getFirst() instanceof Expression.Parameter first
        && first.type().equals(call.type())) {
      extended = first.index();
      start = new Expression.Constant(new byte[0], DataType.VARCHAR);
      if (call.function() == ArrayFunction.ARRAY_APPEND) {
        DataType element = operands.getLast().type();
        return element.equals(call.type().component()) && element.component() == null
            ? operands.getLast()
            : null;
      }
    } else {
      start =
          ofText && operands.getFirst().type().equals(call.type())
              ? appended(operands.getFirst())
              : null;
    }
    if (!ofText || start == null) {
      return null;
    }
    operands.set(0, start);
    return new Expression.Call(call.function(), operands, call.type());
  }

  /**
   * The call that it consists of, if that gets the variables in order and in these types; else
   * null.
   */
  Expression.@Nullable Call plainCall(List<DataType> variableTypes) {
    if (!(value instanceof Expression.Call call)
        || call.arguments().size() != variableTypes.size()) {
      return null;
    }
    for (int i = 0; i < variableTypes.size(); i++) {
      if (!(call.arguments().get(i) instanceof Expression.Parameter parameter)
          || parameter.index() != i
          || !parameter.type().equals(variableTypes.get(i))) {
        return null;
      }
    }
    return call;
  }

  boolean callsRoutine() {
    return callsRoutine;
  }

  /** Whether it may change the session or the database. */
  boolean mayHaveEffects() {
    return callsRoutine || !isConstant;
  }

  /** What it appends to a variable, if its value is that variable with something appended. */
  @Nullable ScalarExpression suffixOf(Variable.Scalar variable, Scope scope) {
    return suffix != null && slots[extended].in(scope) == variable ? suffix : null;
  }

  /** The values of its variables; null if they do not have the types that it was planned for. */
  @SuppressWarnings("ReferenceEquality")
  @Nullable Object @Nullable [] parameters(Scope scope) {
    @Nullable Object[] values = new @Nullable Object[slots.length];
    for (int i = 0; i < values.length; i++) {
      if (!(slots[i].in(scope) instanceof Variable.Scalar variable)) {
        return null;
      }
      if (variable.type() != types[i]) {
        if (!variable.type().equals(types[i])) {
          return null;
        }
        types[i] = variable.type();
      }
      values[i] = variable.asParameter();
    }
    return values;
  }

  /** Its value. The context is shared, so an expression that may run routines takes a copy. */
  Value evaluate(@Nullable Object[] parameters, ExecutionContext shared) {
    if (!mayHaveEffects()) {
      shared.setParameters(parameters);
      return new Value(type, evaluator.value(shared));
    }
    ExecutionContext own = shared.with(parameters);
    own.checkCancelled();
    own.keepToThread();
    return new Value(type, BoxedValues.get(evaluator.evaluate(Evaluator.ONE_ROW, own), 0));
  }
}

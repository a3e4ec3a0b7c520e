package io.phenixdb.executor.operator.search;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.catalog.builtin.ShardFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Immutability;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The cache key of a search filter. Row versions never change, so whether one passes depends on the
 * condition, the time zone and the values of the condition's inputs: its parameters and its calls
 * of session functions such as {@code CURRENT_USER} and {@code current_setting}. Those calls are
 * evaluated for each statement, so the key holds exactly the values that the filter will see.
 * Immutable.
 */
final class FilterIdentity {
  private final TableDefinition table;
  private final List<Integer> columns;
  private final Expression condition;
  private final List<Evaluator> inputs;
  private final int hash;

  /** A filter with the values that it is asked with. */
  record Asked(FilterIdentity filter, List<Object> values) {}

  private FilterIdentity(
      PhysicalPlan.FilteredSearch plan, Expression condition, List<Evaluator> inputs) {
    this.table = plan.table();
    this.columns = plan.filterColumns();
    this.condition = condition;
    this.inputs = inputs;
    this.hash = 31 * (31 * Long.hashCode(table.id()) + columns.hashCode()) + condition.hashCode();
  }

  /**
   * The identity of a search's filter, or null when it has none: a filter that reads the clock,
   * chance, a subquery, the input of the search or the tier that a row lives in.
   */
  static @Nullable FilterIdentity of(
      PhysicalPlan.FilteredSearch plan, Function<Expression, Evaluator> compiler) {
    Expression condition = plan.filter();
    Dependencies dependencies = new Dependencies(plan);
    return condition == null || !dependencies.areConstant(condition)
        ? null
        : new FilterIdentity(plan, condition, dependencies.inputs.stream().map(compiler).toList());
  }

  /** The key for one statement, or null when an input has no value, such as an unset setting. */
  @Nullable Asked asked(ExecutionContext context) {
    List<Object> values = new ArrayList<>(inputs.size() + 2);
    try {
      for (Evaluator input : inputs) {
        values.add(new Expression.Constant(input.value(context), input.type()));
      }
    } catch (DatabaseException failure) {
      return null; // the filter raises the error itself if a row reaches that input
    }
    values.add(context.zone());
    values.add(context.transaction().rowIdSpace());
    return new Asked(this, values);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof FilterIdentity filter
            && hash == filter.hash
            && condition.equals(filter.condition)
            && columns.equals(filter.columns)
            && table.equals(filter.table));
  }

  @Override
  public int hashCode() {
    return hash;
  }

  /** What the value of an expression depends on, beside the row. */
  private static final class Dependencies {
    private final int inputWidth;
    private final List<Integer> filterColumns;
    private final List<Expression> inputs = new ArrayList<>();

    Dependencies(PhysicalPlan.FilteredSearch plan) {
      this.inputWidth = plan.inputWidth();
      this.filterColumns = plan.filterColumns();
    }

    /** Collects the inputs; false when the expression depends on more than them and the row. */
    boolean areConstant(Expression expression) {
      return switch (expression) {
        case Expression.Column column ->
            column.index() >= inputWidth
                && filterColumns.get(column.index() - inputWidth) >= ScanRequest.ROW_ID;
        case Expression.Constant constant -> true;
        case Expression.Parameter parameter -> inputs.add(parameter);
        case Expression.Call call when call.function() == ShardFunction.GATHER_VALUE ->
            inputs.add(call);
        case Expression.Call call when call.function().isSteadyFor(Stability.IMMUTABLE) ->
            areConstant(call.arguments());
        case Expression.Call call ->
            call.function().isSteadyFor(Stability.SESSION)
                && Immutability.isSteadyInStatement(call)
                && inputs.add(call);
        case Expression.Cast cast ->
            !addsToday(cast.operand().type(), cast.type())
                && !Immutability.readsSessionText(cast)
                && areConstant(cast.operand());
        case Expression.Case branches ->
            areConstant(branches.conditions())
                && areConstant(branches.results())
                && areConstant(branches.otherwise());
        case Expression.InList list -> areConstant(list.operand()) && areConstant(list.values());
        case Expression.ScalarSubquery subquery -> false;
        case Expression.ExistsSubquery subquery -> false;
        case Expression.NextValue next -> false;
      };
    }

    private boolean areConstant(List<Expression> expressions) {
      return expressions.stream().allMatch(this::areConstant);
    }

    /** A time of day becomes a moment of the day on which the statement runs. */
    private static boolean addsToday(DataType from, DataType to) {
      return from.kind() == TypeKind.TIME && to.kind() != TypeKind.TIME;
    }
  }
}

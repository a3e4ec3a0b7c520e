package io.phenixdb.executor.operator.search;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.executor.function.json.JsonMembers;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Immutability;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.read.RowIdSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A search filter whose conditions on a JSON column read only members that constants name. A {@link
 * MemberDictionary} finds their rows without parsing each document.
 *
 * @param position of that column among the filter's
 * @param onMembers those conditions, over that column alone
 * @param rest the other conditions, or null
 */
public record MemberFilter(
    int position, List<Access> accesses, Evaluator onMembers, @Nullable Evaluator rest) {

  /** A call that reads the members which a constant names. */
  record Access(ScalarFunction function, Evaluator argument) {}

  /** Null for any other filter. */
  static @Nullable MemberFilter of(
      PhysicalPlan.FilteredSearch plan, Function<Expression, Evaluator> compiler) {
    int position =
        IntStream.range(0, plan.filterColumns().size())
            .filter(i -> isJson(plan.table(), plan.filterColumns().get(i)))
            .findFirst()
            .orElse(-1);
    if (position < 0 || plan.inputWidth() > 0) {
      return null;
    }
    List<Expression.Call> calls = new ArrayList<>();
    List<Expression> onMembers = new ArrayList<>();
    List<Expression> rest = new ArrayList<>();
    for (Expression conjunct : Operands.terms(LogicOperator.AND, plan.filter())) {
      Set<Integer> columns = ColumnPositions.of(conjunct);
      boolean reads = columns.contains(position);
      if (!isBuiltIn(conjunct)
          || (reads && (columns.size() > 1 || !readsMembers(conjunct, calls)))) {
        return null;
      }
      (reads ? onMembers : rest).add(conjunct);
    }
    return onMembers.isEmpty()
        ? null
        : new MemberFilter(
            position,
            calls.stream()
                .map(call -> new Access(call.function(), compiler.apply(call.arguments().get(1))))
                .toList(),
            compiler.apply(ColumnPositions.moved(Operands.and(onMembers), _ -> 0)),
            rest.isEmpty() ? null : compiler.apply(Operands.and(rest)));
  }

  private static boolean isJson(TableDefinition table, int column) {
    return column >= 0 && table.columns().get(column).type().kind() == TypeKind.JSON;
  }

  /** The conditions see values that a policy hides, so they must not call a user's function. */
  private static boolean isBuiltIn(Expression expression) {
    return (!(expression instanceof Expression.Call call)
            || (call.function() instanceof Enum<?>
                && call.function().isSteadyFor(Stability.STATEMENT)))
        && !(expression instanceof Expression.NextValue)
        && !Operands.hasSubquery(expression)
        && Operands.of(expression).stream().allMatch(MemberFilter::isBuiltIn);
  }

  private static boolean readsMembers(Expression expression, List<Expression.Call> calls) {
    if (expression instanceof Expression.Call call
        && JsonMembers.selectsMembers(call.function())
        && isDocument(call.arguments().getFirst())) {
      return call.arguments().stream().skip(1).allMatch(Immutability::isSteadyInStatement)
          && calls.add(call);
    }
    return !(expression instanceof Expression.Column)
        && Operands.of(expression).stream().allMatch(operand -> readsMembers(operand, calls));
  }

  private static boolean isDocument(Expression expression) {
    return expression.type().kind() == TypeKind.JSON
        && (expression instanceof Expression.Column
            || (expression instanceof Expression.Cast cast && isDocument(cast.operand())));
  }

  /** The dictionary that serves the constants of a run, or null. */
  MemberDictionary.@Nullable Key key(PhysicalPlan.FilteredSearch plan, ExecutionContext context) {
    Set<String> names = new HashSet<>();
    for (Access access : accesses) {
      if (!JsonMembers.addRead(access.function, access.argument.value(context), names)) {
        return null;
      }
    }
    return new MemberDictionary.Key(
        plan.table(),
        context.transaction().rowIdSpace(),
        plan.filterColumns().get(position),
        names);
  }

  /** The rows of a dictionary that pass the conditions on members, or null. */
  @Nullable RowIdSet rows(MemberDictionary dictionary, ExecutionContext context) {
    ColumnVector values = dictionary.values();
    int[] positions = new int[values.size()];
    return dictionary.rowsOf(
        positions,
        values.size() == 0
            ? 0
            : Selection.positions(onMembers, Batch.of(values.size(), values), positions, context));
  }
}

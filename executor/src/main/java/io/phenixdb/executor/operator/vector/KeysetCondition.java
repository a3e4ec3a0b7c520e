package io.phenixdb.executor.operator.vector;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.search.SearchFilter;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.VectorFunction;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a search's filter that reads the distance, as {@code WHERE (e <-> q, id) > (?, ?)}
 * does. It says where a page begins. Inside the search it would give each page another order, so it
 * is applied to the ordered rows. Thread-safe.
 *
 * @param rest the search with the other conditions, and {@code restFilter} their compiled form
 * @param own the search with only this condition, and {@code ownFilter} its compiled form
 * @param vectors from which the condition measures distances
 */
record KeysetCondition(
    PhysicalPlan.VectorSearch rest,
    SearchFilter restFilter,
    PhysicalPlan.VectorSearch own,
    SearchFilter ownFilter,
    List<Evaluator> vectors) {
  /** Null if the filter has no such part. */
  static @Nullable KeysetCondition of(
      PhysicalPlan.VectorSearch plan,
      Function<Expression, Evaluator> compiler,
      Function<PhysicalPlan.FilteredSearch, SearchFilter> filters) {
    Map<Boolean, List<Expression>> terms =
        Operands.terms(LogicOperator.AND, plan.filter()).stream()
            .collect(Collectors.partitioningBy(term -> vectors(term, plan).findAny().isPresent()));
    List<Expression> keyset = requireNonNull(terms.get(true));
    List<Expression> others = requireNonNull(terms.get(false));
    if (keyset.isEmpty() || plan.index() == null || plan.limit() == null) {
      return null;
    }
    PhysicalPlan.VectorSearch rest =
        plan.withWeakerFilter(others.isEmpty() ? null : Operands.and(others));
    Expression condition = Operands.and(keyset);
    PhysicalPlan.VectorSearch own = plan.withWeakerFilter(condition);
    return new KeysetCondition(
        rest,
        filters.apply(rest),
        own,
        filters.apply(own),
        vectors(condition, plan).map(compiler).toList());
  }

  /** The constant vectors whose distance from the searched column an expression reads. */
  private static Stream<Expression> vectors(Expression expression, PhysicalPlan.VectorSearch plan) {
    List<Expression> operands = Operands.of(expression);
    if (expression instanceof Expression.Call call
        && call.function() instanceof VectorFunction function
        && (function.distance() != null || function == VectorFunction.INNER_PRODUCT)
        && operands.stream().anyMatch(operand -> isSearched(operand, plan))) {
      return operands.stream().filter(operand -> ColumnPositions.of(operand).isEmpty());
    }
    return operands.stream().flatMap(operand -> vectors(operand, plan));
  }

  private static boolean isSearched(Expression operand, PhysicalPlan.VectorSearch plan) {
    return operand instanceof Expression.Column column
        && column.index() >= plan.inputWidth()
        && plan.filterColumns().get(column.index() - plan.inputWidth()) == plan.vectorColumn();
  }

  /** Whether its distances are those from a query. */
  boolean measuresFrom(float[] query, ExecutionContext context) {
    return vectors.stream()
        .allMatch(vector ->
            vector.value(context) instanceof float[] value && Arrays.equals(value, query));
  }
}

package io.phenixdb.executor.operator.search;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.KeyConjuncts;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Selects the index whose predicate a search's filter implies in one run. Thread-safe. */
public final class CoveringIndexes {
  private static final int EXACT = 100;

  private final TableDefinition table;
  private final List<Expression> conjuncts;
  private final Map<Expression, Evaluator> values = new HashMap<>();

  CoveringIndexes(PhysicalPlan.FilteredSearch plan, Function<Expression, Evaluator> compiler) {
    this.table = plan.table();
    this.conjuncts = plan.filterAccess().keyConjuncts();
    KeyConjuncts compiling =
        new KeyConjuncts(
            table,
            value -> {
              values.computeIfAbsent(value, compiler);
              return new Expression.Constant(null, value.type());
            });
    var unused = compiling.terms(conjuncts);
  }

  /** The planned index, or one that can take its place; null if none has all rows that pass. */
  public @Nullable VectorIndexDefinition vectors(
      VectorIndexDefinition planned, ExecutionContext context) {
    return choose(
        planned,
        context.transaction().catalog().vectorIndexesOf(table.id()),
        other ->
            other.column() == planned.column()
                && other.distance() == planned.distance()
                && (other.targetAccuracyPercent() == EXACT
                    || planned.targetAccuracyPercent() < EXACT),
        context);
  }

  /** The same for a full-text index. */
  public @Nullable TextIndexDefinition texts(
      TextIndexDefinition planned, ExecutionContext context) {
    return choose(
        planned,
        context.transaction().catalog().textIndexesOf(table.id()),
        planned::hasSameTerms,
        context);
  }

  private <T extends SearchIndexDefinition> @Nullable T choose(
      T planned, Collection<T> all, Predicate<T> equivalent, ExecutionContext context) {
    // The catalog has the predicates, also where the plan has come from another node.
    if (all.stream().allMatch(index -> index.predicate() == null)) {
      return planned;
    }
    List<T> candidates = new ArrayList<>(all.size());
    for (T index : all) {
      if (equivalent.test(index)) {
        candidates.add(index.id() == planned.id() ? 0 : candidates.size(), index);
      }
    }
    return SearchIndexDefinition.choose(
        candidates, new KeyConjuncts(table, value -> evaluated(value, context)).terms(conjuncts));
  }

  private Expression.@Nullable Constant evaluated(Expression value, ExecutionContext context) {
    try {
      return new Expression.Constant(
          Objects.requireNonNull(values.get(value)).value(context), value.type());
    } catch (DatabaseException e) {
      if (!e.state().isCausedByValues()) {
        throw e;
      }
      return null; // The filter raises the error if a row makes it evaluate the value.
    }
  }
}

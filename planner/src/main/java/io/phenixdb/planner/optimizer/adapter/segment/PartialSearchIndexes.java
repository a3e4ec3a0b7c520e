package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.UnavailableFunction;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.KeyConjuncts;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexPredicate;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/**
 * Relates the filter of an access path to the predicates of its table's partial vector and
 * full-text indexes. A filter with parameters may imply another predicate in each run, so a plan
 * carries the conjuncts that matter, and the executor makes the final choice.
 */
public record PartialSearchIndexes(AccessPath path, PlanLowering lowering) {
  /**
   * The index that serves the filter, else a partial one that may, else one of all rows or null.
   */
  public <T extends SearchIndexDefinition> @Nullable T choose(List<T> candidates) {
    List<Expression> conjuncts = keyConjuncts();
    T certain =
        SearchIndexDefinition.choose(
            candidates, KeyConjuncts.ofConstants(path.table()).terms(conjuncts));
    return certain != null && certain.predicate() != null
        ? certain
        : SearchIndexDefinition.choose(
            candidates, KeyConjuncts.optimistic(path.table()).terms(conjuncts));
  }

  /** What the filter implies for the columns that predicates read; see {@link KeyConjuncts}. */
  public List<Expression> keyConjuncts() {
    TableDefinition table = path.table();
    Set<Integer> keys = new TreeSet<>();
    SearchIndexDefinition.allOf(table.id(), lowering.context().catalog())
        .forEach(index -> keys.addAll(IndexPredicate.columns(index.predicate())));
    if (keys.isEmpty() || path.filter() == null) {
      return List.of();
    }
    List<Expression> conjuncts = new ArrayList<>();
    for (RexNode conjunct : path.conjuncts()) {
      if (RexUtil.isDeterministic(conjunct) && lowered(conjunct) instanceof Expression lowered) {
        conjuncts.addAll(Operands.terms(LogicOperator.AND, lowered));
      }
    }
    conjuncts.removeIf(Operands::hasSubquery);
    keys.stream()
        .filter(key -> table.columns().get(key).isHidden())
        .map(key -> ofHidden(key, conjuncts))
        .toList()
        .forEach(conjuncts::addAll);
    KeyConjuncts forms = KeyConjuncts.optimistic(table);
    return conjuncts.stream()
        .filter(each ->
            forms.term(each) instanceof IndexPredicate.Term term && keys.contains(term.column()))
        .toList();
  }

  private @Nullable Expression lowered(RexNode conjunct) {
    try {
      return lowering.expression(conjunct);
    } catch (DatabaseException e) {
      if (e.state() == SqlState.FEATURE_NOT_SUPPORTED) {
        return null;
      }
      throw e;
    }
  }

  /** What the conjuncts imply for a hidden column. */
  private List<Expression> ofHidden(int ordinal, List<Expression> conjuncts) {
    ColumnDefinition definition = path.table().columns().get(ordinal);
    Expression column = new Expression.Column(ordinal, definition.type());
    Expression generated = Objects.requireNonNull(lowering.generated(path.table()).get(ordinal));
    if (definition.isIndexCondition()
        && Objects.requireNonNull(KeptExpressions.of(path, lowering))
            .implies(ordinal, Set.copyOf(conjuncts))) {
      return List.of(column);
    }
    List<Expression> implied = new ArrayList<>();
    conjuncts.forEach(conjunct -> implied.add(Operands.substituted(conjunct, generated, column)));
    // A hash of columns that the filter fixes. Each general predicate would cost an evaluation.
    Map<Integer, Expression> fixed = fixedColumns(conjuncts);
    if (!definition.isIndexCondition()
        && !(generated instanceof Expression.Call call
            && call.function() instanceof UnavailableFunction)
        && fixed.keySet().containsAll(ColumnPositions.of(generated))) {
      Expression value =
          ColumnPositions.replaced(
              generated, read -> converted(Objects.requireNonNull(fixed.get(read.index())), read));
      implied.add(
          new Expression.Call(LogicOperator.EQUAL, List.of(column, value), DataType.BOOLEAN));
    }
    implied.removeAll(conjuncts);
    return implied;
  }

  private static Expression converted(Expression value, Expression.Column column) {
    return value.type().equals(column.type())
        ? value
        : new Expression.Cast(value, column.type(), false);
  }

  /** The values that equalities give to columns. */
  private Map<Integer, Expression> fixedColumns(List<Expression> conjuncts) {
    KeyConjuncts forms = KeyConjuncts.optimistic(path.table());
    Map<Integer, Expression> fixed = new HashMap<>();
    for (Expression conjunct : conjuncts) {
      if (conjunct instanceof Expression.Call call
          && call.function() == LogicOperator.EQUAL
          && forms.term(call) instanceof IndexPredicate.Term term) {
        fixed.put(
            term.column(),
            call.arguments().get(forms.column(call.arguments().getFirst()) < 0 ? 0 : 1));
      }
    }
    return fixed;
  }
}

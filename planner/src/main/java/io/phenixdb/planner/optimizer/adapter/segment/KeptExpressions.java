package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * The expressions that a table keeps in generated columns, found again in the conditions of a
 * query: {@code lower(email) = 'x'} becomes a condition on the column that an index over {@code
 * lower(email)} has, and a query whose conditions imply that of a partial index may use it.
 */
final class KeptExpressions {
  private final TableDefinition table;
  private final RelOptTable optTable;
  private final PlanLowering lowering;
  private final Map<Integer, Expression> kept;

  private KeptExpressions(AccessPath path, PlanLowering lowering, Map<Integer, Expression> kept) {
    this.table = path.table();
    this.optTable = path.optTable();
    this.lowering = lowering;
    this.kept = kept;
  }

  /** Those of the table of a path; null when it has none. */
  static @Nullable KeptExpressions of(AccessPath path, PlanLowering lowering) {
    if (path.table().columns().stream().noneMatch(ColumnDefinition::isGenerated)) {
      return null;
    }
    Map<Integer, Expression> kept = new LinkedHashMap<>(lowering.generated(path.table()));
    kept.replaceAll((_, value) -> UnpaddedChoices.of(value));
    return new KeptExpressions(path, lowering, kept);
  }

  /**
   * The same for rows that satisfy the conditions in some columns. For them, the column of a
   * partial index holds its bare expression.
   */
  KeptExpressions assuming(Set<Integer> conditionColumns, AccessPath path) {
    List<Expression> conditions = conditionColumns.stream().map(this::condition).toList();
    Map<Integer, Expression> bare = new LinkedHashMap<>(kept);
    bare.replaceAll((ordinal, value) -> isIndexKey(ordinal) ? unguarded(value, conditions) : value);
    return new KeptExpressions(path, lowering, bare);
  }

  private boolean isIndexKey(int ordinal) {
    ColumnDefinition column = table.columns().get(ordinal);
    return column.isIndexTerms() || column.name().startsWith(ColumnDefinition.INDEX_EXPRESSION);
  }

  private Expression condition(int ordinal) {
    return ((Expression.Case) Objects.requireNonNull(kept.get(ordinal))).conditions().getFirst();
  }

  private static Expression unguarded(Expression value, List<Expression> conditions) {
    return value instanceof Expression.Case guard && conditions.containsAll(guard.conditions())
        ? guard.results().getFirst()
        : Operands.replaced(value, operand -> unguarded(operand, conditions));
  }

  /**
   * Whether the condition of a partial index contains an index key. The column of the key may be
   * NULL where the condition fails, so a filter that reads it no longer implies the condition.
   */
  private boolean readsIndexKey(Expression expression) {
    return kept.entrySet().stream()
            .anyMatch(entry -> isIndexKey(entry.getKey()) && entry.getValue().equals(expression))
        || Operands.of(expression).stream().anyMatch(this::readsIndexKey);
  }

  /** What the generated columns hold, by their ordinals. */
  Map<Integer, Expression> expressions() {
    return kept;
  }

  /** A filter that implies the conditions in some columns, with kept expressions replaced. */
  RexNode replaced(RexNode filter, Set<Integer> conditionColumns, RexBuilder builder) {
    List<RexNode> conjuncts = new ArrayList<>(List.of(replaced(withSafeCasts(filter, builder))));
    for (int column : conditionColumns) {
      if (readsIndexKey(condition(column))) {
        conjuncts.add(
            builder.makeCall(
                SqlStdOperatorTable.IS_NOT_NULL, RexInputRef.of(column, optTable.getRowType())));
      }
    }
    return conjuncts.size() == 1
        ? conjuncts.getFirst()
        : RexUtil.composeConjunction(builder, conjuncts);
  }

  /**
   * A filter whose comparisons read the column of a TRY_CAST in the place of a cast. A row that
   * cannot be converted is then left out, as an index on another condition would leave it out.
   */
  private RexNode withSafeCasts(RexNode filter, RexBuilder builder) {
    if (kept.values().stream()
        .noneMatch(value -> value instanceof Expression.Cast cast && cast.safe())) {
      return filter;
    }
    return RexUtil.composeConjunction(
        builder,
        RelOptUtil.conjunctions(filter).stream()
            .map(conjunct ->
                conjunct instanceof RexCall test && rejectsNull(test)
                    ? test.clone(
                        test.getType(), test.getOperands().stream().map(this::safeColumn).toList())
                    : conjunct)
            .toList());
  }

  private static boolean rejectsNull(RexCall test) {
    return test.getType().isNullable()
        && (test.isA(SqlKind.ORDER_COMPARISON)
            || test.isA(SqlKind.EQUALS)
            || test.isA(SqlKind.SEARCH));
  }

  private RexNode safeColumn(RexNode operand) {
    return operand instanceof RexCall
            && lowered(operand)
                instanceof Expression.Cast(Expression value, DataType type, boolean _)
            && columnOf(new Expression.Cast(value, type, true)) instanceof Integer column
        ? RexInputRef.of(column, optTable.getRowType())
        : operand;
  }

  /** A condition over the table's fields, with kept expressions replaced by their columns. */
  RexNode replaced(RexNode condition) {
    return condition.accept(
        Rewrites.calls(call -> {
          Integer column = columnOf(lowered(call));
          return column == null
              ? null
              : new RexInputRef(column, optTable.getRowType().getFieldList().get(column).getType());
        }));
  }

  /** A sort key as the column that has its order, if there is one. Padding has no effect on it. */
  RexNode replacedKey(RexNode key) {
    Integer column =
        lowered(key) instanceof Expression value && value.type().equals(DataType.ANY_CHAR)
            ? columnOf(UnpaddedChoices.asText(value))
            : null;
    return column == null ? replaced(key) : RexInputRef.of(column, optTable.getRowType());
  }

  private @Nullable Integer columnOf(@Nullable Expression expression) {
    for (Map.Entry<Integer, Expression> entry : kept.entrySet()) {
      if (entry.getValue().equals(expression)
          && !table.columns().get(entry.getKey()).isIndexTerms()) {
        return entry.getKey();
      }
    }
    return null;
  }

  private @Nullable Expression lowered(RexNode node) {
    try {
      return UnpaddedChoices.of(lowering.expression(node));
    } catch (DatabaseException e) {
      if (e.state() == SqlState.FEATURE_NOT_SUPPORTED) {
        return null; // what has no native form is kept nowhere
      }
      throw e;
    }
  }

  /**
   * The columns of those conditions of partial indexes that all rows of the path satisfy, each with
   * the conjuncts that it says as well.
   */
  Map<Integer, List<RexNode>> impliedConditions(List<RexNode> conjuncts) {
    Map<Integer, List<RexNode>> implied = new LinkedHashMap<>();
    Map<Expression, RexNode> known = new LinkedHashMap<>();
    for (Map.Entry<Integer, Expression> entry : kept.entrySet()) {
      if (table.columns().get(entry.getKey()).isIndexCondition()
          && entry.getValue() instanceof Expression.Case choice) {
        if (known.isEmpty()) {
          conjuncts.forEach(conjunct -> {
            Expression expression = lowered(conjunct);
            if (expression != null) {
              known.put(expression, conjunct);
            }
          });
        }
        Set<Expression> wanted =
            new HashSet<>(Operands.terms(LogicOperator.AND, choice.conditions().getFirst()));
        if (wanted.stream().allMatch(condition -> isImplied(condition, known.keySet()))) {
          implied.put(
              entry.getKey(), wanted.stream().filter(known::containsKey).map(known::get).toList());
        }
      }
    }
    return implied;
  }

  /** Whether some conjuncts imply the condition in a column. */
  boolean implies(int conditionColumn, Set<Expression> conjuncts) {
    return Operands.terms(LogicOperator.AND, condition(conditionColumn)).stream()
        .allMatch(each -> isImplied(each, conjuncts));
  }

  /** A comparison that is true says too that its sides are not NULL. */
  private static boolean isImplied(Expression condition, Set<Expression> known) {
    return known.contains(condition)
        || (condition instanceof Expression.Call test
            && test.function() == LogicOperator.IS_NOT_NULL
            && known.stream()
                .anyMatch(each ->
                    each instanceof Expression.Call comparison
                        && isComparison(comparison.function())
                        && comparison.arguments().contains(test.arguments().getFirst())));
  }

  private static boolean isComparison(ScalarFunction function) {
    return switch (function) {
      case LogicOperator.EQUAL,
          LogicOperator.NOT_EQUAL,
          LogicOperator.LESS,
          LogicOperator.LESS_OR_EQUAL,
          LogicOperator.GREATER,
          LogicOperator.GREATER_OR_EQUAL,
          PatternFunction.LIKE ->
          true;
      default -> false;
    };
  }
}

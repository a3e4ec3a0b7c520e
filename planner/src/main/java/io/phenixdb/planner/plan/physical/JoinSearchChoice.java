package io.phenixdb.planner.plan.physical;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.storage.column.type.Layout;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link JoinSearch} that a join condition allows.
 *
 * @param leftWidth number of left columns, which precede the right ones in the condition
 */
record JoinSearchChoice(int leftWidth) {
  /** Each term of a disjunction needs a hash table of its own. */
  private static final int MAX_KEYS = 8;

  /** The search for a condition, or null if all pairs have to be compared. */
  @Nullable JoinSearch of(Expression condition) {
    List<Expression> conjuncts = Operands.terms(LogicOperator.AND, condition);
    for (Expression conjunct : conjuncts) {
      if (anyKey(Operands.terms(LogicOperator.OR, conjunct)) instanceof JoinSearch search) {
        return search;
      }
    }
    JoinSearch.Operands start = first(conjuncts, conjunct -> bound(conjunct, true));
    JoinSearch.Operands end = first(conjuncts, conjunct -> bound(conjunct, false));
    return start == null || end == null ? null : new JoinSearch.Range(start, end);
  }

  private @Nullable JoinSearch anyKey(List<Expression> disjuncts) {
    Set<JoinSearch.Operands> keys = new LinkedHashSet<>();
    for (Expression disjunct : disjuncts) {
      JoinSearch.Operands key = first(Operands.terms(LogicOperator.AND, disjunct), this::equality);
      if (key == null) {
        return null;
      }
      keys.add(key);
    }
    return keys.size() > MAX_KEYS ? null : new JoinSearch.AnyKey(List.copyOf(keys));
  }

  private JoinSearch.@Nullable Operands equality(Expression condition) {
    if (!(condition instanceof Expression.Call call) || call.function() != LogicOperator.EQUAL) {
      return null;
    }
    Expression first = call.arguments().getFirst();
    Expression second = call.arguments().getLast();
    return operands(first, second) instanceof JoinSearch.Operands key
        ? key
        : operands(second, first);
  }

  /** The operands of an inequality whose right value is the smaller one, or the larger one. */
  private JoinSearch.@Nullable Operands bound(Expression condition, boolean rightIsSmaller) {
    if (!(condition instanceof Expression.Call call)) {
      return null;
    }
    List<Expression> ascending =
        switch (call.function()) {
          case LogicOperator.LESS, LogicOperator.LESS_OR_EQUAL -> call.arguments();
          case LogicOperator.GREATER, LogicOperator.GREATER_OR_EQUAL -> call.arguments().reversed();
          default -> List.of();
        };
    if (ascending.isEmpty() || !isScalar(ascending.getFirst().type().layout())) {
      return null;
    }
    return rightIsSmaller
        ? operands(ascending.getLast(), ascending.getFirst())
        : operands(ascending.getFirst(), ascending.getLast());
  }

  private static boolean isScalar(Layout layout) {
    return layout == Layout.LONG || layout == Layout.DOUBLE;
  }

  /** Null unless each value reads only its own side and can be computed twice. */
  private JoinSearch.@Nullable Operands operands(Expression left, Expression right) {
    boolean fits =
        left.type().equals(right.type())
            && reads(left, column -> column < leftWidth)
            && reads(right, column -> column >= leftWidth);
    return fits
        ? new JoinSearch.Operands(left, ColumnPositions.moved(right, column -> column - leftWidth))
        : null;
  }

  private static boolean reads(Expression value, Predicate<Integer> side) {
    Set<Integer> columns = ColumnPositions.of(value);
    return !columns.isEmpty()
        && columns.stream().allMatch(side)
        && RepeatedParts.isRepeatable(value);
  }

  private static JoinSearch.@Nullable Operands first(
      List<Expression> conditions, Function<Expression, JoinSearch.@Nullable Operands> reading) {
    for (Expression condition : conditions) {
      if (reading.apply(condition) instanceof JoinSearch.Operands found) {
        return found;
      }
    }
    return null;
  }
}

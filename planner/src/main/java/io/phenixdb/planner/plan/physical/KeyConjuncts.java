package io.phenixdb.planner.plan.physical;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.storage.catalog.IndexPredicate.Term;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Translates comparisons of columns with values into terms of an {@link IndexPredicate}, for the
 * predicates of indexes and the filters of searches alike. Columns are numbered by their ordinals.
 *
 * @param values gives the constant for an expression without columns, or null if it is not known
 */
public record KeyConjuncts(
    TableDefinition table, Function<Expression, Expression.@Nullable Constant> values) {
  private static final Set<TypeKind> INTEGERS =
      Set.of(TypeKind.TINYINT, TypeKind.SMALLINT, TypeKind.INTEGER, TypeKind.BIGINT);

  /** With the integers, the types whose equal values are identical. */
  private static final Set<TypeKind> OTHER_KEYS =
      Set.of(
          TypeKind.BOOLEAN,
          TypeKind.VARCHAR,
          TypeKind.UUID,
          TypeKind.DATE,
          TypeKind.TIMESTAMP,
          TypeKind.TIMESTAMP_TZ);

  private static final KeyRange NULL = KeyRange.startingWith(new KeyEncoder().appendNull());
  private static final KeyRange NOT_NULL = KeyRange.ALL.endingAt(NULL.bounds()[0]);

  /** Knows the values of constants alone. */
  public static KeyConjuncts ofConstants(TableDefinition table) {
    return new KeyConjuncts(
        table, value -> value instanceof Expression.Constant constant ? constant : null);
  }

  /** Takes every other value for NULL, which implies anything, to find out what may be implied. */
  public static KeyConjuncts optimistic(TableDefinition table) {
    return new KeyConjuncts(
        table,
        value ->
            value instanceof Expression.Constant constant
                ? constant
                : new Expression.Constant(null, value.type()));
  }

  /** What some conjuncts demand of each column. Those of other forms are left out. */
  public Map<Integer, Term> terms(List<Expression> conjuncts) {
    Map<Integer, Term> terms = new HashMap<>();
    for (Expression conjunct : conjuncts) {
      if (term(conjunct) instanceof Term term) {
        terms.merge(term.column(), term, KeyConjuncts::intersection);
      }
    }
    return terms;
  }

  /** The values of one column for which a condition is true, or null. */
  public @Nullable Term term(Expression condition) {
    return switch (condition) {
      case Expression.Column _ -> truth(condition, true);
      case Expression.InList list ->
          combined(
              list.values().stream()
                  .<Expression>map(value ->
                      new Expression.Call(
                          list.negated() ? LogicOperator.NOT_EQUAL : LogicOperator.EQUAL,
                          List.of(list.operand(), value),
                          DataType.BOOLEAN))
                  .toList(),
              list.negated());
      case Expression.Call call when call.function() instanceof LogicOperator operator ->
          term(operator, call.arguments());
      default -> null;
    };
  }

  private @Nullable Term term(LogicOperator operator, List<Expression> operands) {
    Expression first = operands.getFirst();
    return switch (operator) {
      case AND, OR -> combined(operands, operator == LogicOperator.AND);
      case IS_TRUE -> truth(first, true);
      case NOT, IS_FALSE -> truth(first, false);
      case IS_NULL, IS_NOT_NULL ->
          column(first) < 0
              ? null
              : Term.of(
                  column(first), List.of(operator == LogicOperator.IS_NULL ? NULL : NOT_NULL));
      case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
          column(first) >= 0
              ? compared(operator, first, operands.getLast(), false)
              : compared(operator, operands.getLast(), first, true);
      default -> null;
    };
  }

  private @Nullable Term truth(Expression key, boolean value) {
    return compared(
        LogicOperator.EQUAL,
        key,
        new Expression.Constant(value ? 1L : 0L, DataType.BOOLEAN),
        false);
  }

  private @Nullable Term combined(List<Expression> conditions, boolean all) {
    List<Term> terms = new ArrayList<>();
    for (Expression condition : conditions) {
      Term term = term(condition);
      if (term == null || (!terms.isEmpty() && term.column() != terms.getFirst().column())) {
        return null;
      }
      terms.add(term);
    }
    return all || terms.isEmpty()
        ? terms.stream().reduce(KeyConjuncts::intersection).orElse(null)
        : Term.of(
            terms.getFirst().column(),
            terms.stream().flatMap(term -> term.ranges().stream()).toList());
  }

  private static Term intersection(Term one, Term other) {
    List<KeyRange> others = other.ranges();
    return Term.of(
        one.column(),
        one.ranges().stream().flatMap(range -> others.stream().map(range::intersect)).toList());
  }

  private @Nullable Term compared(
      LogicOperator operator, Expression key, Expression value, boolean valueFirst) {
    int column = column(key);
    if (column < 0
        || !areAlike(key.type(), value.type())
        || !ColumnPositions.of(value).isEmpty()
        || !(values.apply(value) instanceof Expression.Constant constant)) {
      return null;
    }
    if (constant.value() == null) {
      return Term.of(column, List.of());
    }
    KeyRange equal = KeyRange.startingWith(encoded(constant));
    KeyRange before = NOT_NULL.endingAt(equal.bounds()[0]);
    KeyRange after = NOT_NULL.startingAt(equal.bounds()[1]);
    KeyRange less = valueFirst ? after : before;
    KeyRange greater = valueFirst ? before : after;
    return Term.of(
        column,
        switch (operator) {
          case NOT_EQUAL -> List.of(less, greater);
          case LESS -> List.of(less);
          case LESS_OR_EQUAL -> List.of(less, equal);
          case GREATER -> List.of(greater);
          case GREATER_OR_EQUAL -> List.of(greater, equal);
          default -> List.of(equal);
        });
  }

  private static KeyEncoder encoded(Expression.Constant constant) {
    if (!(constant.value() instanceof byte[] bytes)) {
      return new KeyEncoder().appendLong((Long) Objects.requireNonNull(constant.value()));
    }
    ColumnBuilder column = new ColumnBuilder(constant.type(), 1);
    column.appendBytes(bytes, 0, bytes.length);
    return new KeyEncoder().append(constant.type(), column.build(), 0);
  }

  /** The ordinal of the key column whose values an expression has; -1 if there is none. */
  public int column(Expression expression) {
    return switch (expression) {
      case Expression.Column column
          when column.index() >= 0
              && column.index() < table.columns().size()
              && areAlike(table.columns().get(column.index()).type(), column.type()) ->
          column.index();
      case Expression.Cast cast when keepsValues(cast.operand().type(), cast.type()) ->
          column(cast.operand());
      default -> -1;
    };
  }

  private static boolean keepsValues(DataType from, DataType to) {
    return areAlike(from, to)
        && (INTEGERS.contains(to.kind())
            ? to.kind().compareTo(from.kind()) >= 0
            : to.precision() == DataType.UNBOUNDED || to.precision() == from.precision());
  }

  /** Whether both types can be those of keys, and encode the same value as the same key. */
  public static boolean areAlike(DataType one, DataType other) {
    return one.extension() == null
        && other.extension() == null
        && (INTEGERS.contains(one.kind())
            ? INTEGERS.contains(other.kind())
            : one.kind() == other.kind() && OTHER_KEYS.contains(one.kind()));
  }
}

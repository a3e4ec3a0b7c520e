package io.phenixdb.planner.lowering.distribute;

import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.type.DataType;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What determines the shard of an operator's rows: the hash of a distribution key.
 *
 * @param key its parts in order; empty if nothing is known
 */
record Partitioning(List<Part> key) {
  static final Partitioning UNKNOWN = new Partitioning(List.of());

  /**
   * One column of a distribution key.
   *
   * @param columns the output columns that have its value
   * @param constants expressions whose value it has in all rows
   */
  record Part(DataType type, Set<Integer> columns, Set<Expression> constants) {
    boolean isValueOf(Expression expression) {
      Expression plain = withoutExactCasts(expression);
      return plain instanceof Expression.Column column
          ? columns.contains(column.index())
          : constants.contains(plain);
    }

    private Part and(Part other) {
      return new Part(type, union(columns, other.columns), union(constants, other.constants));
    }
  }

  private static <T> Set<T> union(Set<T> first, Set<T> second) {
    Set<T> all = new HashSet<>(first);
    all.addAll(second);
    return all;
  }

  /** Whether equal values of two types have the same hash. */
  static boolean hashAlike(DataType left, DataType right) {
    if (left.equals(right) || (Casts.isInteger(left) && Casts.isInteger(right))) {
      return true;
    }
    return left.kind() == right.kind()
        && switch (left.kind()) {
          case CHAR, VARCHAR, VARBINARY, TIME, TIMESTAMP, TIMESTAMP_TZ -> true;
          case DECIMAL -> left.scale() == right.scale() && left.layout() == right.layout();
          default -> false;
        };
  }

  /** An expression without the outer casts that keep its value and its hash, or else fail. */
  static Expression withoutExactCasts(Expression expression) {
    if (expression instanceof Expression.Cast(Expression operand, DataType to, boolean safe)
        && !safe) {
      DataType from = operand.type();
      boolean widens =
          switch (to.kind()) {
            case VARCHAR ->
                to.precision() == DataType.UNBOUNDED
                    || (from.precision() != DataType.UNBOUNDED
                        && from.precision() <= to.precision());
            case DECIMAL -> true;
            default -> Casts.isInteger(to);
          };
      if (widens && hashAlike(from, to)) {
        return withoutExactCasts(operand);
      }
    }
    return expression;
  }

  /** The partitioning of some expressions over the rows. */
  Partitioning projected(List<? extends Expression> expressions) {
    return withColumns(part ->
        IntStream.range(0, expressions.size()).filter(i -> part.isValueOf(expressions.get(i))));
  }

  /** The partitioning of some of the columns, in their new order. */
  Partitioning picked(List<Integer> columns) {
    return withColumns(part ->
        IntStream.range(0, columns.size()).filter(i -> part.columns().contains(columns.get(i))));
  }

  /** The same behind other columns. */
  Partitioning shifted(int offset) {
    return withColumns(part -> part.columns().stream().mapToInt(column -> column + offset));
  }

  private Partitioning withColumns(Function<Part, IntStream> columns) {
    return new Partitioning(
        key.stream()
            .map(part ->
                new Part(
                    part.type(),
                    columns.apply(part).boxed().collect(Collectors.toSet()),
                    part.constants()))
            .toList());
  }

  /** What is known when each row also has the same key as described by another partitioning. */
  Partitioning and(Partitioning other) {
    return new Partitioning(
        IntStream.range(0, key.size()).mapToObj(i -> key.get(i).and(other.key.get(i))).toList());
  }

  /** Whether rows that are equal in some columns are on one shard. */
  boolean isDeterminedBy(List<Integer> columns) {
    return !key.isEmpty()
        && key.stream()
            .allMatch(part ->
                !part.constants().isEmpty() || !Collections.disjoint(part.columns(), columns));
  }

  /** Whether rows are on the same shard as the other side's rows that have equal join keys. */
  boolean isColocated(List<Expression> keys, Partitioning other, List<Expression> otherKeys) {
    if (key.isEmpty() || key.size() != other.key.size()) {
      return false;
    }
    for (int i = 0; i < key.size(); i++) {
      Part mine = key.get(i);
      Part theirs = other.key.get(i);
      boolean equal =
          !Collections.disjoint(mine.constants(), theirs.constants())
              || IntStream.range(0, keys.size())
                  .anyMatch(j -> mine.isValueOf(keys.get(j)) && theirs.isValueOf(otherKeys.get(j)));
      if (!equal || !hashAlike(mine.type(), theirs.type())) {
        return false;
      }
    }
    return true;
  }
}

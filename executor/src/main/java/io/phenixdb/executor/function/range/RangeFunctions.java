package io.phenixdb.executor.function.range;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.value.extended.ValueRange;
import io.phenixdb.executor.value.extended.ValueRange.Cut;
import io.phenixdb.planner.builtin.RangeFunction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The functions and operators of the range types. */
public final class RangeFunctions {
  private static final Set<String> BRACKETS = Set.of("[)", "[]", "(]", "()");

  private RangeFunctions() {}

  /** The computation of a function whose result has a type. */
  public static BoxedFunction of(RangeFunction function, DataType type) {
    return switch (function) {
      case RANGE_OF ->
          (args, row) ->
              ValueRange.of(args.boxed(0, row), args.boxed(1, row), brackets(args, row), type)
                  .encode(type);
      case RANGE_LOWER -> (args, row) -> range(args, 0, row).lower().bound();
      case RANGE_UPPER -> (args, row) -> range(args, 0, row).upper().bound();
      case ISEMPTY -> test(ValueRange::isEmpty);
      case LOWER_INC -> test(ValueRange::includesLower);
      case UPPER_INC -> test(ValueRange::includesUpper);
      case LOWER_INF -> test(range -> !range.isEmpty() && range.lower().bound() == null);
      case UPPER_INF -> test(range -> !range.isEmpty() && range.upper().bound() == null);
      case RANGE_CONTAINS -> (args, row) -> contains(range(args, 0, row), range(args, 1, row));
      case RANGE_CONTAINED -> (args, row) -> contains(range(args, 1, row), range(args, 0, row));
      case RANGE_CONTAINS_VALUE ->
          (args, row) -> contains(range(args, 0, row), single(args.boxed(1, row)));
      case VALUE_IN_RANGE ->
          (args, row) -> contains(range(args, 1, row), single(args.boxed(0, row)));
      case RANGE_OVERLAPS -> relation((a, b) -> !intersection(a, b).isEmpty());
      case RANGE_BEFORE -> relation((a, b) -> a.upper().compareTo(b.lower()) <= 0);
      case RANGE_AFTER -> relation((a, b) -> a.lower().compareTo(b.upper()) >= 0);
      case RANGE_NOT_RIGHT -> relation((a, b) -> a.upper().compareTo(b.upper()) <= 0);
      case RANGE_NOT_LEFT -> relation((a, b) -> a.lower().compareTo(b.lower()) >= 0);
      case RANGE_ADJACENT ->
          relation(
              (a, b) -> a.upper().compareTo(b.lower()) == 0 || b.upper().compareTo(a.lower()) == 0);
      case RANGE_UNION -> operator(RangeFunctions::union, type);
      case RANGE_INTERSECTION -> operator(RangeFunctions::intersection, type);
      case RANGE_DIFFERENCE -> operator(RangeFunctions::difference, type);
      case RANGE_MERGE -> operator(RangeFunctions::merged, type);
    };
  }

  private static ValueRange range(Arguments args, int argument, int row) {
    return ValueRange.decode(args.value(argument, row));
  }

  private static ValueRange single(@Nullable Object value) {
    return new ValueRange(new Cut(value, false), new Cut(value, true));
  }

  private static String brackets(Arguments args, int row) {
    if (args.count() < 3) {
      return "[)";
    } else if (args.isNull(2, row) || !BRACKETS.contains(args.string(2, row))) {
      throw new DatabaseException(
          args.isNull(2, row) ? SqlState.DATA_EXCEPTION : SqlState.SYNTAX_ERROR,
          "the brackets of a range are [), [], (] or ()");
    }
    return args.string(2, row);
  }

  private static BoxedFunction test(Predicate<ValueRange> test) {
    return (args, row) -> test.test(range(args, 0, row));
  }

  /** A relation in which no empty range stands. */
  private static BoxedFunction relation(BiPredicate<ValueRange, ValueRange> relation) {
    return (args, row) -> {
      ValueRange left = range(args, 0, row);
      ValueRange right = range(args, 1, row);
      return !left.isEmpty() && !right.isEmpty() && relation.test(left, right);
    };
  }

  private static BoxedFunction operator(BinaryOperator<ValueRange> operator, DataType type) {
    return (args, row) -> operator.apply(range(args, 0, row), range(args, 1, row)).encode(type);
  }

  private static boolean contains(ValueRange outer, ValueRange inner) {
    return inner.isEmpty()
        || (outer.lower().compareTo(inner.lower()) <= 0
            && outer.upper().compareTo(inner.upper()) >= 0);
  }

  private static Cut min(Cut left, Cut right) {
    return left.compareTo(right) < 0 ? left : right;
  }

  private static Cut max(Cut left, Cut right) {
    return left.compareTo(right) > 0 ? left : right;
  }

  private static ValueRange intersection(ValueRange left, ValueRange right) {
    return ValueRange.between(max(left.lower(), right.lower()), min(left.upper(), right.upper()));
  }

  private static ValueRange merged(ValueRange left, ValueRange right) {
    return left.isEmpty()
        ? right
        : right.isEmpty()
            ? left
            : new ValueRange(min(left.lower(), right.lower()), max(left.upper(), right.upper()));
  }

  private static ValueRange union(ValueRange left, ValueRange right) {
    if (!left.isEmpty()
        && !right.isEmpty()
        && min(left.upper(), right.upper()).compareTo(max(left.lower(), right.lower())) < 0) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION, "the result would have a gap, which a range cannot have");
    }
    return merged(left, right);
  }

  private static ValueRange difference(ValueRange left, ValueRange right) {
    return intersection(left, right).isEmpty()
        ? left
        : union(
            ValueRange.between(left.lower(), right.lower()),
            ValueRange.between(right.upper(), left.upper()));
  }
}

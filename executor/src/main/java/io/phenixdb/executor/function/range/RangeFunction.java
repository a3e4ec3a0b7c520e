package io.phenixdb.executor.function.range;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.codec.Multirange;
import io.phenixdb.executor.value.codec.ValueRange;
import io.phenixdb.executor.value.codec.ValueRange.Cut;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Functions and operators of the range types. Each has an overload for each of them. */
public enum RangeFunction implements ComputedFunction {
  /** Arguments: lower bound, upper bound [, brackets]; a bound that is NULL is missing. */
  RANGE_OF((r, e) ->
      takes(e, e, VARCHAR).requiring(2).gives(r).neverNull().seesNulls().named(r.toString())),
  RANGE_LOWER((r, e) -> takes(r).gives(e).nullable().named("LOWER")),
  RANGE_UPPER((r, e) -> takes(r).gives(e).nullable().named("UPPER")),
  ISEMPTY((r, _) -> takes(r).gives(BOOLEAN)),
  LOWER_INC((r, _) -> takes(r).gives(BOOLEAN)),
  UPPER_INC((r, _) -> takes(r).gives(BOOLEAN)),
  LOWER_INF((r, _) -> takes(r).gives(BOOLEAN)),
  UPPER_INF((r, _) -> takes(r).gives(BOOLEAN)),
  RANGE_CONTAINS((r, _) -> takes(r, r).gives(BOOLEAN).named("@>")),
  RANGE_CONTAINED((r, _) -> takes(r, r).gives(BOOLEAN).named("<@")),
  RANGE_CONTAINS_VALUE((r, e) -> takes(r, e).gives(BOOLEAN).named("@>")),
  VALUE_IN_RANGE((r, e) -> takes(e, r).gives(BOOLEAN).named("<@")),
  RANGE_OVERLAPS((r, _) -> takes(r, r).gives(BOOLEAN).named("&&")),
  RANGE_BEFORE((r, _) -> takes(r, r).gives(BOOLEAN).named("<<")),
  RANGE_AFTER((r, _) -> takes(r, r).gives(BOOLEAN).named(">>")),
  /** Whether the first does not extend to the right of the second. */
  RANGE_NOT_RIGHT((r, _) -> takes(r, r).gives(BOOLEAN).named("&<", "RANGE_OVERLEFT")),
  RANGE_NOT_LEFT((r, _) -> takes(r, r).gives(BOOLEAN).named("&>", "RANGE_OVERRIGHT")),
  RANGE_ADJACENT((r, _) -> takes(r, r).gives(BOOLEAN).named("-|-", "RANGE_ADJACENT")),
  /** 22000 if the result would have a gap. */
  RANGE_UNION((r, _) -> takes(r, r).gives(r).named("+")),
  RANGE_INTERSECTION((r, _) -> takes(r, r).gives(r).named("*")),
  /** 22000 if the result would have a gap. */
  RANGE_DIFFERENCE((r, _) -> takes(r, r).gives(r).named("-")),
  /** The smallest range that contains both. */
  RANGE_MERGE((r, _) -> takes(r, r).gives(r));

  private static final Set<String> BRACKETS = Set.of("[)", "[]", "(]", "()");

  private final List<Declaration> overloads;

  /** Declares a function for a range type and the type of its bounds. */
  RangeFunction(BiFunction<DataType, DataType, Declaration> declaration) {
    this.overloads =
        Arrays.stream(ExtendedKind.values())
            .filter(kind -> kind.boundType() != null)
            .map(kind ->
                declaration.apply(DataType.of(kind), Objects.requireNonNull(kind.boundType())))
            .map(each -> each.of(name()))
            .toList();
  }

  @Override
  public boolean mayUseTimeZone() {
    return false;
  }

  @Override
  public Declaration declaration() {
    return overloads.getFirst();
  }

  @Override
  public List<Declaration> overloads() {
    return overloads;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    return boxed(type).appending();
  }

  BoxedFunction boxed(DataType type) {
    return switch (this) {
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
      case RANGE_UNION -> operator(RangeFunction::union, type);
      case RANGE_INTERSECTION -> operator(RangeFunction::intersection, type);
      case RANGE_DIFFERENCE -> operator(RangeFunction::difference, type);
      case RANGE_MERGE -> operator(RangeFunction::merged, type);
    };
  }

  /** A range, or the span of a multirange. */
  static ValueRange range(Arguments args, int argument, int row) {
    return Objects.requireNonNull(args.type(argument).extension()).boundType() != null
        ? ValueRange.decode(args.bytes(argument), args.valueEnd(argument, row))
        : Multirange.spanOf(args.bytes(argument), args.valueEnd(argument, row));
  }

  static ValueRange single(@Nullable Object value) {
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

  /** Of two equal bounds it keeps the left one, as PostgreSQL does; their scales may differ. */
  private static ValueRange intersection(ValueRange left, ValueRange right) {
    return ValueRange.between(max(right.lower(), left.lower()), min(right.upper(), left.upper()));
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

package io.phenixdb.executor.function.range;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.codec.Multirange;
import io.phenixdb.executor.value.codec.ValueRange;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Functions and operators of the multirange types. Each has an overload for each of them. */
public enum MultirangeFunction implements ComputedFunction {
  MULTIRANGE_OF((m, r) -> takes(r).repeating().gives(m).seesNulls().nullable().named(m.toString())),
  MULTIRANGE((m, r) -> takes(r).gives(m)),
  MULTIRANGE_LOWER((m, r) -> takes(m).gives(ValueRange.boundType(r)).nullable().named("LOWER")),
  MULTIRANGE_UPPER((m, r) -> takes(m).gives(ValueRange.boundType(r)).nullable().named("UPPER")),
  MULTIRANGE_ISEMPTY((m, _) -> takes(m).gives(BOOLEAN).named("ISEMPTY")),
  MULTIRANGE_LOWER_INC((m, _) -> takes(m).gives(BOOLEAN).named("LOWER_INC")),
  MULTIRANGE_UPPER_INC((m, _) -> takes(m).gives(BOOLEAN).named("UPPER_INC")),
  MULTIRANGE_LOWER_INF((m, _) -> takes(m).gives(BOOLEAN).named("LOWER_INF")),
  MULTIRANGE_UPPER_INF((m, _) -> takes(m).gives(BOOLEAN).named("UPPER_INF")),
  MULTIRANGE_BEFORE((m, r) -> relation(m, r).named("<<")),
  MULTIRANGE_AFTER((m, r) -> relation(m, r).named(">>")),
  MULTIRANGE_NOT_RIGHT((m, r) -> relation(m, r).named("&<", "RANGE_OVERLEFT")),
  MULTIRANGE_NOT_LEFT((m, r) -> relation(m, r).named("&>", "RANGE_OVERRIGHT")),
  MULTIRANGE_ADJACENT((m, r) -> relation(m, r).named("-|-", "RANGE_ADJACENT")),
  MULTIRANGE_CONTAINS((m, r) -> relation(m, r).named("@>")),
  MULTIRANGE_CONTAINED((m, r) -> relation(m, r).named("<@")),
  MULTIRANGE_OVERLAPS((m, r) -> relation(m, r).named("&&")),
  MULTIRANGE_CONTAINS_VALUE((m, r) -> takes(m, ValueRange.boundType(r)).gives(BOOLEAN).named("@>")),
  VALUE_IN_MULTIRANGE((m, r) -> takes(ValueRange.boundType(r), m).gives(BOOLEAN).named("<@")),
  MULTIRANGE_UNION((m, _) -> takes(m, m).gives(m).named("+")),
  MULTIRANGE_INTERSECTION((m, _) -> takes(m, m).gives(m).named("*")),
  MULTIRANGE_DIFFERENCE((m, _) -> takes(m, m).gives(m).named("-")),
  MULTIRANGE_MERGE((m, r) -> takes(m).gives(r).named("RANGE_MERGE")),
  /** The rows of UNNEST. */
  MULTIRANGE_RANGES((m, r) -> takes(m).gives(DataType.array(r)).named("$RANGES").hidden()),
  /** These compute an aggregate from an array of its inputs. */
  UNION_OF_RANGES((m, r) ->
      takes(DataType.array(r))
          .gives(m)
          .or(takes(DataType.array(m)).gives(m))
          .nullable()
          .named("$RANGE_AGG")
          .hidden()),
  INTERSECTION_OF_RANGES((m, r) ->
      takes(DataType.array(r))
          .gives(r)
          .or(takes(DataType.array(m)).gives(m))
          .nullable()
          .named("$RANGE_INTERSECT_AGG")
          .hidden());

  private final List<Declaration> overloads;

  /** Declares a function for a multirange type and the type of its ranges. */
  MultirangeFunction(BiFunction<DataType, DataType, Declaration> declaration) {
    this.overloads =
        Arrays.stream(ExtendedKind.values())
            .filter(kind -> kind.rangeType() != null)
            .map(DataType::of)
            .map(type -> declaration.apply(type, Multirange.rangeType(type)).of(name()))
            .toList();
  }

  private static Declaration relation(DataType multirange, DataType range) {
    return takes(multirange, multirange)
        .gives(BOOLEAN)
        .or(takes(multirange, range).gives(BOOLEAN))
        .or(takes(range, multirange).gives(BOOLEAN));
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

  private BoxedFunction boxed(DataType type) {
    return switch (this) {
      case MULTIRANGE_OF, MULTIRANGE -> (args, row) -> ofRanges(args, row, type);
      case MULTIRANGE_ISEMPTY -> RangeFunction.ISEMPTY.boxed(type);
      case MULTIRANGE_LOWER_INC -> RangeFunction.LOWER_INC.boxed(type);
      case MULTIRANGE_UPPER_INC -> RangeFunction.UPPER_INC.boxed(type);
      case MULTIRANGE_LOWER_INF -> RangeFunction.LOWER_INF.boxed(type);
      case MULTIRANGE_UPPER_INF -> RangeFunction.UPPER_INF.boxed(type);
      case MULTIRANGE_LOWER -> RangeFunction.RANGE_LOWER.boxed(type);
      case MULTIRANGE_UPPER -> RangeFunction.RANGE_UPPER.boxed(type);
      case MULTIRANGE_BEFORE -> RangeFunction.RANGE_BEFORE.boxed(type);
      case MULTIRANGE_AFTER -> RangeFunction.RANGE_AFTER.boxed(type);
      case MULTIRANGE_NOT_RIGHT -> RangeFunction.RANGE_NOT_RIGHT.boxed(type);
      case MULTIRANGE_NOT_LEFT -> RangeFunction.RANGE_NOT_LEFT.boxed(type);
      case MULTIRANGE_ADJACENT -> RangeFunction.RANGE_ADJACENT.boxed(type);

      case MULTIRANGE_CONTAINS ->
          (args, row) -> at(args, 1, row).difference(at(args, 0, row)).isEmpty();
      case MULTIRANGE_CONTAINED ->
          (args, row) -> at(args, 0, row).difference(at(args, 1, row)).isEmpty();
      case MULTIRANGE_OVERLAPS ->
          (args, row) -> !at(args, 0, row).intersection(at(args, 1, row)).isEmpty();
      case MULTIRANGE_CONTAINS_VALUE ->
          (args, row) -> contains(at(args, 0, row), args.boxed(1, row));
      case VALUE_IN_MULTIRANGE -> (args, row) -> contains(at(args, 1, row), args.boxed(0, row));
      case MULTIRANGE_UNION -> operator(Multirange::union, type);
      case MULTIRANGE_INTERSECTION -> operator(Multirange::intersection, type);
      case MULTIRANGE_DIFFERENCE -> operator(Multirange::difference, type);
      case MULTIRANGE_MERGE -> (args, row) -> RangeFunction.range(args, 0, row).encode(type);
      case MULTIRANGE_RANGES -> MultirangeFunction::ranges;
      case UNION_OF_RANGES -> aggregate(MultirangeFunction::union, type);
      case INTERSECTION_OF_RANGES ->
          aggregate(all -> all.stream().reduce(Multirange::intersection).orElseThrow(), type);
    };
  }

  private static Multirange at(Arguments args, int argument, int row) {
    return Multirange.decode(
        args.bytes(argument), args.valueEnd(argument, row), args.type(argument));
  }

  /** A single NULL gives NULL, but NULL among several ranges is an error. */
  private static byte @Nullable [] ofRanges(Arguments args, int row, DataType type) {
    if (args.count() == 1) {
      return args.isNull(0, row) ? null : Multirange.ofRange(args.value(0, row));
    }
    List<ValueRange> ranges = new ArrayList<>();
    for (int i = 0; i < args.count(); i++) {
      if (args.isNull(i, row)) {
        throw new DatabaseException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "a multirange cannot have NULL as a member");
      }
      ranges.add(RangeFunction.range(args, i, row));
    }
    return new Multirange(ranges).encode(type);
  }

  private static List<byte[]> ranges(Arguments args, int row) {
    List<byte[]> ranges = new ArrayList<>();
    for (ValueRange range : at(args, 0, row).ranges()) {
      ranges.add(range.encode(Multirange.rangeType(args.type(0))));
    }
    return ranges;
  }

  private static Multirange union(List<Multirange> all) {
    List<ValueRange> ranges = new ArrayList<>();
    all.forEach(each -> ranges.addAll(each.ranges()));
    return new Multirange(ranges);
  }

  private static boolean contains(Multirange ranges, @Nullable Object value) {
    return new Multirange(List.of(RangeFunction.single(value))).difference(ranges).isEmpty();
  }

  private static BoxedFunction operator(BinaryOperator<Multirange> operator, DataType type) {
    return (args, row) -> operator.apply(at(args, 0, row), at(args, 1, row)).encode(type);
  }

  private static BoxedFunction aggregate(
      Function<List<Multirange>, Multirange> combine, DataType type) {
    boolean givesRange = Objects.requireNonNull(type.extension()).rangeType() == null;
    return (args, row) -> {
      DataType element = Objects.requireNonNull(args.type(0).component());
      List<Multirange> inputs =
          Arrays.stream((Object[]) Objects.requireNonNull(args.boxed(0, row)))
              .filter(Objects::nonNull)
              .map(value -> Multirange.decode((byte[]) value, element))
              .toList();
      if (inputs.isEmpty()) {
        return null;
      }
      Multirange result = combine.apply(inputs);
      return givesRange ? result.span().encode(type) : result.encode(type);
    };
  }
}

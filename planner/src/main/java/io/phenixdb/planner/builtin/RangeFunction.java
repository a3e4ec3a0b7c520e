package io.phenixdb.planner.builtin;

import static io.phenixdb.planner.builtin.Parameters.takes;
import static io.phenixdb.storage.type.DataType.BOOLEAN;
import static io.phenixdb.storage.type.DataType.VARCHAR;

import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.ExtendedKind;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;

/** Functions and operators of the range types. Each has an overload for each of them. */
public enum RangeFunction implements ExtendedFunction {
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
  public Declaration declaration() {
    return overloads.getFirst();
  }

  @Override
  public List<Declaration> overloads() {
    return overloads;
  }
}

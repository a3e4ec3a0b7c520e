package io.phenixdb.planner.builtin;

import java.util.Arrays;
import java.util.List;

/**
 * A function or operator of an extended type. Each has an exact signature and shares its name with
 * its overloads; an operator is named by its symbol.
 */
public sealed interface ExtendedFunction extends ScalarFunction
    permits NumericFunction,
        IntervalFunction,
        RowValueFunction,
        OpenVectorFunction,
        BitStringFunction,
        HstoreFunction,
        NetworkFunction,
        RangeFunction,
        ZonedTimeFunction,
        ContribFunction,
        StandardFunction {
  /** Its declarations, where one computation serves several signatures. */
  default List<Declaration> overloads() {
    return List.of(declaration());
  }

  /** All of them, by type. */
  static List<ScalarFunction> all() {
    return Arrays.stream(ExtendedFunction.class.getPermittedSubclasses())
        .flatMap(subject -> Arrays.stream(subject.getEnumConstants()))
        .map(ScalarFunction.class::cast)
        .toList();
  }
}

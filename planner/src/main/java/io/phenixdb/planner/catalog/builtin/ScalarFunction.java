package io.phenixdb.planner.catalog.builtin;

import java.util.Arrays;
import java.util.List;

/**
 * A built-in scalar function. Each is a constant with its {@link Declaration}, in the enumeration
 * of its subject; an exhaustive {@code switch} of the executor computes those of one enumeration,
 * so that none can be left out.
 */
public sealed interface ScalarFunction
    permits LogicOperator,
        ArithmeticOperator,
        MathFunction,
        NumberFunction,
        TextFunction,
        PatternFunction,
        EncodingFunction,
        ValueFunction,
        DatetimeFunction,
        SpanFunction,
        ArrayFunction,
        JsonFunction,
        VectorFunction,
        SearchFunction,
        TimeSeriesFunction,
        SessionFunction,
        LockFunction,
        ShardFunction,
        CatalogFunction,
        ExtendedFunction,
        InterpretedFunction,
        RegisteredFunction,
        UnavailableFunction {

  /** Its name in plans. */
  String name();

  /** What it is called, takes and gives. */
  Declaration declaration();

  /** Whether the result is NULL when an argument is. */
  default boolean isStrict() {
    return declaration().strict();
  }

  /** Whether it returns nothing. Its value is then an empty text. */
  default boolean isVoid() {
    return false;
  }

  /** Whether equal arguments give equal results for so long. */
  default boolean isSteadyFor(Stability span) {
    return declaration().stability().compareTo(span) <= 0;
  }

  /** Whether computing it changes something, so that it runs once for each row, in order. */
  default boolean hasEffect() {
    return declaration().stability() == Stability.EFFECT;
  }

  /** All functions but those of {@link ExtendedFunction#all}, by subject. */
  static List<ScalarFunction> all() {
    return Arrays.stream(ScalarFunction.class.getPermittedSubclasses())
        .filter(Class::isEnum)
        .flatMap(subject -> Arrays.stream(subject.getEnumConstants()))
        .map(ScalarFunction.class::cast)
        .toList();
  }
}

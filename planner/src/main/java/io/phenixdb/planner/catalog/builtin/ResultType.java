package io.phenixdb.planner.catalog.builtin;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;

/** The rule that derives a function's result type. */
public sealed interface ResultType {

  /** The same type for all arguments. */
  record Fixed(DataType type) implements ResultType {}

  /** The type of an argument, counted from 0. */
  record OfArgument(int index) implements ResultType {}

  /** A vector with this many components more than the first argument has. */
  record Vector(int addedComponents, VectorElement element) implements ResultType {}

  /** What follows from the types of several arguments, or of parts of them. */
  enum Derived implements ResultType {
    /** The type that all arguments fit in. */
    WIDEST,
    /** The sum of many values of the first argument. */
    SUM,
    /** Their mean. */
    AVERAGE,
    /** The first argument with the fractional digits that the second asks for. */
    ROUNDED,
    /** BIGINT of whole numbers, else a DECIMAL without fractional digits. */
    QUOTIENT,
    /** What is computed from vectors component by component. */
    COMPUTED_VECTOR,
    /** An array of the first argument's type. */
    ARRAY_OF_FIRST,
    /** An array of rows, each with a time of the first argument's type and a value. */
    POINTS,
    /** The enumeration that an argument is of. */
    LABEL,
    /** An array of it. */
    LABELS,
    /** The vector that {@link io.phenixdb.planner.catalog.embedding.TextEmbedder} makes. */
    EMBEDDING
  }

  /** The type of an argument, counted from 0. */
  static ResultType typeOf(int argument) {
    return new OfArgument(argument);
  }
}

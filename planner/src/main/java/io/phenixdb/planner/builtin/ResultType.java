package io.phenixdb.planner.builtin;

import io.phenixdb.storage.type.DataType;

/** Where the type of a function's result comes from. */
public sealed interface ResultType {

  /** The same type for all arguments. */
  record Fixed(DataType type) implements ResultType {}

  /** The type of an argument, counted from 0. */
  record OfArgument(int index) implements ResultType {}

  /** What follows from the types of several arguments, or of parts of them. */
  enum Derived implements ResultType {
    /** The type that all arguments fit in. */
    WIDEST,
    /** BIGINT of whole numbers, else a DECIMAL without digits behind the point. */
    QUOTIENT,
    /** TIMESTAMP for a TIMESTAMP_TZ as second argument, and the other way round. */
    OTHER_TIMESTAMP,

    /** TIMESTAMP_TZ if an argument is one, else TIMESTAMP. */
    COMMON_TIMESTAMP,
    /** The array that the first argument is, with elements that may be NULL. */
    WITH_NULLS,
    /** An array of the first argument's type. */
    ARRAY_OF_FIRST,
    /** An array of what the first two arguments have in common. */
    VALUES_BETWEEN,
    /** The enumeration that an argument is of. */
    LABEL,
    /** An array of it. */
    LABELS,
    /** The vector that {@link io.phenixdb.planner.embedding.TextEmbedder} makes. */
    EMBEDDING
  }

  /** The type of an argument, counted from 0. */
  static ResultType typeOf(int argument) {
    return new OfArgument(argument);
  }
}

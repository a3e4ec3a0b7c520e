package io.phenixdb.planner.plan.physical;

import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a filter implies about the columns of an index. Every row that passes the filter satisfies
 * it, but not the other way round. Its values are computed once when the scan starts, and it is
 * turned into ranges of keys then.
 */
public sealed interface KeyCondition {
  /** Holds for every row. */
  KeyCondition TRUE = new And(List.of());

  /** A condition on one column. */
  sealed interface OfColumn extends KeyCondition {
    /** The position of the column in the index. */
    int position();
  }

  /** All parts hold. */
  @WireName("And")
  record And(List<KeyCondition> parts) implements KeyCondition {
    public And {
      parts = List.copyOf(parts);
    }
  }

  /** Some part holds. */
  @WireName("Or")
  record Or(List<KeyCondition> parts) implements KeyCondition {
    public Or {
      parts = List.copyOf(parts);
    }
  }

  /** A condition that reads no row is true, as in {@code ? IS NULL OR x = ?}. */
  @WireName("When")
  record When(Expression condition) implements KeyCondition {}

  /** How a column compares with a value. */
  enum Comparison {
    EQUAL,
    LESS,
    LESS_OR_EQUAL,
    GREATER,
    GREATER_OR_EQUAL;

    /** The comparison with its sides exchanged. */
    public Comparison reversed() {
      return switch (this) {
        case EQUAL -> EQUAL;
        case LESS -> GREATER;
        case LESS_OR_EQUAL -> GREATER_OR_EQUAL;
        case GREATER -> LESS;
        case GREATER_OR_EQUAL -> LESS_OR_EQUAL;
      };
    }

    /** The comparison that holds for equal values too. */
    public Comparison inclusive() {
      return switch (this) {
        case LESS -> LESS_OR_EQUAL;
        case GREATER -> GREATER_OR_EQUAL;
        case EQUAL, LESS_OR_EQUAL, GREATER_OR_EQUAL -> this;
      };
    }
  }

  /** The column compares so with a value, which is represented as the column's values are. */
  @WireName("Compare")
  record Compare(int position, Comparison comparison, Expression value) implements OfColumn {}

  /**
   * The column of an interval index overlaps a range, a network or a single value.
   *
   * @param orEmpty whether empty ranges count too
   */
  @WireName("Overlaps")
  record Overlaps(int position, Expression value, boolean orEmpty) implements OfColumn {}

  /** The period of an interval index has a point between two values, inclusive. */
  @WireName("During")
  record During(int position, Expression from, Expression to) implements OfColumn {}

  /** The column equals an element of an array. */
  @WireName("AnyOf")
  record AnyOf(int position, Expression array) implements OfColumn {}

  /** The column is NULL, or with {@code negated} it is not. */
  @WireName("IsNull")
  record IsNull(int position, boolean negated) implements OfColumn {}

  /**
   * The column starts with a text.
   *
   * @param escape if not null, {@code text} is a pattern of LIKE with this escape character, and
   *     its characters before the first wildcard count
   */
  @WireName("StartsWith")
  record StartsWith(int position, Expression text, @Nullable Expression escape)
      implements OfColumn {}

  /**
   * The row has all terms of an array, or some of them. The conditions of an inverted index are
   * made of these.
   */
  @WireName("HasTerms")
  record HasTerms(Expression terms, boolean all) implements KeyCondition {}

  /**
   * The row may be among those that pass the filter and are nearest to a sparse vector. Unlike
   * other conditions, this one leaves out rows that pass, so it needs the whole filter in the scan.
   *
   * @param distance over the output columns of the scan
   */
  @WireName("Nearest")
  record Nearest(
      Distance metric,
      Expression query,
      Expression distance,
      Expression limit,
      @Nullable Expression offset)
      implements KeyCondition {}
}

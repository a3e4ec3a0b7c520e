package io.phenixdb.planner.plan.physical;

import java.util.List;
import java.util.stream.Stream;

/**
 * The condition of an ASOF join beyond its equality keys, with the parts that let it skip right
 * rows.
 *
 * @param whole over the left columns, then the right ones
 * @param limits over the same: what, once it is not true, is not for any farther right row either
 */
public record AsofCondition(Expression whole, List<Expression> limits, List<Bound> bounds) {

  /** Copies the lists. */
  public AsofCondition {
    limits = List.copyOf(limits);
    bounds = List.copyOf(bounds);
  }

  /**
   * A value of the right row has to lie above or below one of the left row.
   *
   * @param left over left rows; of one type with {@code right}
   * @param right over right rows
   */
  public record Bound(Expression left, Expression right, boolean above, boolean orEqual) {}

  /** All that it computes. */
  Stream<Expression> expressions() {
    return Stream.of(
            Stream.of(whole),
            limits.stream(),
            bounds.stream().flatMap(bound -> Stream.of(bound.left, bound.right)))
        .flatMap(part -> part);
  }
}

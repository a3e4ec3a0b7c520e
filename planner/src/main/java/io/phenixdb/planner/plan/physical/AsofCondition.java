package io.phenixdb.planner.plan.physical;

import java.util.List;
import java.util.stream.Stream;

/**
 * What an ASOF join asks of a pair of rows besides equal keys, and the parts of it by which right
 * rows can be passed over without trying each.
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

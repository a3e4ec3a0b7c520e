package io.phenixdb.planner.plan.physical;

import java.util.List;

/**
 * How a join without common equality keys finds the candidate partners of a left row, instead of
 * comparing it with every right row. The candidates include all partners; the join still evaluates
 * its whole condition on them. Immutable.
 */
public sealed interface JoinSearch {
  /**
   * Two values of one type that the condition compares.
   *
   * @param left over the left row
   * @param right over the right row, whose columns begin at 0
   */
  record Operands(Expression left, Expression right) {}

  /**
   * A range join. It covers a point in a range ({@code x >= lo AND x < hi}), a band ({@code r.t
   * BETWEEN l.t - 5 AND l.t + 5}) and overlapping ranges.
   *
   * @param start a partner's right value is at most the left value
   * @param end a partner's right value is at least the left value
   */
  record Range(Operands start, Operands end) implements JoinSearch {}

  /** A disjunction of equalities: a partner has equal values in at least one of the pairs. */
  record AnyKey(List<Operands> keys) implements JoinSearch {
    public AnyKey {
      keys = List.copyOf(keys);
    }
  }
}

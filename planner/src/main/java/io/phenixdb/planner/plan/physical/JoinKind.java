package io.phenixdb.planner.plan.physical;

/**
 * The type of a join. SEMI and ANTI return only the left columns, and RIGHT_SEMI and RIGHT_ANTI
 * only the right ones. The others return the left columns, then the right.
 */
public enum JoinKind {
  INNER,
  LEFT,
  RIGHT,
  FULL,
  SEMI,
  ANTI,
  /** Right rows with a partner on the left, in their order. */
  RIGHT_SEMI,
  /** Right rows without a partner on the left, in their order. */
  RIGHT_ANTI
}

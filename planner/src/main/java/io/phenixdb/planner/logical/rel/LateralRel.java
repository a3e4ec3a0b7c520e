package io.phenixdb.planner.logical.rel;

import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;

/** A join whose only input is its left side. Its columns begin with those of that side. */
public interface LateralRel extends RelNode {
  /** The type of the join. */
  JoinRelType getJoinType();

  /** The right side, which reads the left row. */
  RelNode right();
}

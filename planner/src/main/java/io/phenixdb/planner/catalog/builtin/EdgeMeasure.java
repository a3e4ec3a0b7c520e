package io.phenixdb.planner.catalog.builtin;

/** What {@link SessionFunction#EDGE_PROBABILITY} computes for an edge. */
public enum EdgeMeasure {
  /** Its probability among all edges that leave its vertex. */
  PROBABILITY,

  /** Its count of uses, after decay. */
  USES,

  /** The number to which its probability is proportional. */
  STRENGTH,

  /** Its strength divided by a total, and at most 1. */
  SHARE
}

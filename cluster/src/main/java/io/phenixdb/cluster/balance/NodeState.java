package io.phenixdb.cluster.balance;

/**
 * A member of the cluster.
 *
 * @param zone empty if the node is a failure domain of its own
 * @param votes false for a read replica of the cluster, which holds only listeners
 * @param up whether it responds
 * @param drained whether it is to lead no shard and to get no further replica
 */
public record NodeState(String id, String zone, boolean votes, boolean up, boolean drained) {
  boolean isAvailable() {
    return up && !drained;
  }
}

package io.phenixdb.storage.engine.report;

/**
 * What one node has asked of a group and done for it since it started.
 *
 * @param requests how often its sessions have needed the group's leader
 * @param routed the statements that a driver has sent to this node because of their key
 * @param fragmentNanos the time that its replica has spent on fragments of queries
 */
public record ShardDemand(long requests, long routed, long fragmentNanos) {
  /** The demand of a node that has not used a group. */
  public static final ShardDemand NONE = new ShardDemand(0, 0, 0);

  /** What was added after an earlier count. A counter starts again with its node or replica. */
  public ShardDemand since(ShardDemand earlier) {
    return new ShardDemand(
        Math.max(0, requests - earlier.requests),
        Math.max(0, routed - earlier.routed),
        Math.max(0, fragmentNanos - earlier.fragmentNanos));
  }
}

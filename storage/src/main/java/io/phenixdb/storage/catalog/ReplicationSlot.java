package io.phenixdb.storage.catalog;

/**
 * The position of a client of logical replication in the change feed. Positions are commit
 * timestamps. Immutable.
 *
 * @param origin identifies the database or cluster that created it; a restored copy has another
 * @param start the snapshot at which it was created
 * @param position the client has all commits up to here
 */
public record ReplicationSlot(String name, String origin, long start, long position) {
  /** The slot at another position. */
  public ReplicationSlot at(long other) {
    return new ReplicationSlot(name, origin, start, other);
  }
}

package io.phenixdb.storage.engine.report;

/**
 * Counters of an engine since it was opened, and sizes as of now.
 *
 * @param rejectedCommits those that failed their validation
 * @param waitingTransactions those that wait for a row which another one has locked
 * @param logFailed whether a write or sync of the log has failed: nothing commits until the
 *     database is opened again
 * @param backgroundFailures how often work in the background - checkpoints, compaction, indexes,
 *     tiers, the journal - has failed; each is tried again
 */
public record EngineMetrics(
    long commits,
    long rollbacks,
    long conflicts,
    long rejectedCommits,
    long walBytes,
    long walSyncs,
    long rowsInserted,
    long rowsDeleted,
    long deltaRows,
    long deltaBytes,
    long derivedIndexBytes,
    int activeTransactions,
    int waitingTransactions,
    long oldestSnapshotTimestamp,
    CommitTimes commitTimes,
    HotUse hotUse,
    CacheUse cacheUse,
    boolean logFailed,
    long backgroundFailures,
    Checkpoints checkpoints) {
  /** The completed checkpoints and their total duration. */
  public record Checkpoints(long count, long nanos) {}

  /** Memory of new rows: delta, key indexes, uncommitted rows; and its limit. */
  public record HotUse(long usedBytes, long budgetBytes) {}

  /** Reads of blocks that were in the cache of warm and cold ones, and those that were not. */
  public record CacheUse(long hits, long misses) {}

  /**
   * How long commits that wrote took, from the call to the acknowledgement, since the opening.
   *
   * @param bounds shares of commits, ascending, 1 for all of them
   * @param nanos what that share did not exceed, to about 6 percent
   */
  public record CommitTimes(long count, long totalNanos, double[] bounds, long[] nanos) {}
}

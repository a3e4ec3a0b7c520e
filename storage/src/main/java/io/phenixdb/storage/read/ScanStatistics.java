package io.phenixdb.storage.read;

import io.phenixdb.storage.catalog.Tier;
import java.util.EnumMap;
import java.util.Map;

/**
 * Counts of what a scan or fetch touched, per tier; for EXPLAIN ANALYZE. Confined to the thread of
 * its cursor.
 */
public final class ScanStatistics {
  private final Map<Tier, long[]> counts = new EnumMap<>(Tier.class);
  private RemoteUse remote = RemoteUse.NONE;
  private Runnable check = () -> {};

  /** Adds rows, bytes, blocks read and blocks skipped for a tier. */
  public void add(Tier tier, long rows, long bytes, long blocksRead, long blocksSkipped) {
    long[] sums = counts.computeIfAbsent(tier, key -> new long[4]);
    sums[0] += rows;
    sums[1] += bytes;
    sums[2] += blocksRead;
    sums[3] += blocksSkipped;
  }

  /** Adds what was asked of object stores in the network. */
  public void add(RemoteUse use) {
    remote = use.equals(RemoteUse.NONE) ? remote : remote.plus(use);
  }

  /** From now on the scan asks whether it is still wanted while it waits for an object store. */
  public ScanStatistics checking(Runnable stillWanted) {
    check = stillWanted;
    return this;
  }

  /** Throws when the scan is no longer wanted. */
  public Runnable check() {
    return check;
  }

  /** What was asked of object stores in the network. */
  public RemoteUse remote() {
    return remote;
  }

  /** Adds the counts of another scan. */
  public void add(ScanStatistics other) {
    other.counts.forEach((tier, sums) -> add(tier, sums[0], sums[1], sums[2], sums[3]));
    add(other.remote);
  }

  /** The rows that were read in a tier. */
  public long rows(Tier tier) {
    long[] sums = counts.get(tier);
    return sums == null ? 0 : sums[0];
  }

  /** The blocks that were scanned in a tier. */
  public long blocks(Tier tier) {
    long[] sums = counts.get(tier);
    return sums == null ? 0 : sums[2];
  }

  /** Forgets all counts. */
  public void clear() {
    counts.clear();
    remote = RemoteUse.NONE;
  }

  /** Tiers touched, each with {rows, bytes, blocks read, blocks skipped}. */
  public Map<Tier, long[]> perTier() {
    return counts;
  }
}

package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.catalog.Tier;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;

/**
 * Counts of what a scan or fetch touched, per tier; for EXPLAIN ANALYZE. Confined to the thread of
 * its cursor.
 */
public final class ScanStatistics {
  private static final Tier[] TIERS = Tier.values();
  private static final int SUMS = 4;

  /** For each tier: rows, bytes, blocks read and blocks skipped. */
  private final long[] counts = new long[SUMS * TIERS.length];

  /** A bit for each tier that was added to. */
  private int touched;

  private RemoteUse remote = RemoteUse.NONE;
  private Runnable check = () -> {};

  /** Adds rows, bytes, blocks read and blocks skipped for a tier. */
  public void add(Tier tier, long rows, long bytes, long blocksRead, long blocksSkipped) {
    int at = SUMS * tier.ordinal();
    touched |= 1 << tier.ordinal();
    counts[at] += rows;
    counts[at + 1] += bytes;
    counts[at + 2] += blocksRead;
    counts[at + 3] += blocksSkipped;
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
    touched |= other.touched;
    for (int i = 0; i < counts.length; i++) {
      counts[i] += other.counts[i];
    }
    add(other.remote);
  }

  /** The rows that were read in a tier. */
  public long rows(Tier tier) {
    return counts[SUMS * tier.ordinal()];
  }

  /** The blocks that were scanned in a tier. */
  public long blocks(Tier tier) {
    return counts[SUMS * tier.ordinal() + 2];
  }

  /** Forgets all counts. */
  public void clear() {
    Arrays.fill(counts, 0);
    touched = 0;
    remote = RemoteUse.NONE;
  }

  /** Tiers touched, each with {rows, bytes, blocks read, blocks skipped}. */
  public Map<Tier, long[]> perTier() {
    Map<Tier, long[]> sums = new EnumMap<>(Tier.class);
    for (Tier tier : TIERS) {
      if ((touched & 1 << tier.ordinal()) != 0) {
        int at = SUMS * tier.ordinal();
        sums.put(tier, Arrays.copyOfRange(counts, at, at + SUMS));
      }
    }
    return sums;
  }
}

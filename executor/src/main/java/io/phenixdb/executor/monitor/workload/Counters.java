package io.phenixdb.executor.monitor.workload;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.read.ScanStatistics;

/**
 * Sums over executions of a statement. One thread writes an instance without synchronization, so a
 * concurrent reader may see a part of the latest execution.
 */
public final class Counters {
  long calls;
  long rows;
  long nanos;
  double squaredNanos;
  long minNanos = Long.MAX_VALUE;
  long maxNanos;
  long cpuNanos;
  long hotRows;
  long warmRows;
  long coldRows;
  long hotBlocks;
  long otherBlocks;
  long requests;

  /** Adds executions that took {@code each} nanoseconds each. */
  void addCalls(long count, long each) {
    calls += count;
    nanos += count * each;
    squaredNanos += (double) count * each * each;
    addExtremes(each);
  }

  void addExtremes(long each) {
    minNanos = Math.min(minNanos, each);
    maxNanos = Math.max(maxNanos, each);
  }

  void addRowsRead(Tier tier, long count) {
    switch (tier) {
      case HOT -> hotRows += count;
      case WARM -> warmRows += count;
      case COLD -> coldRows += count;
    }
  }

  void add(ScanStatistics reads) {
    hotRows += reads.rows(Tier.HOT);
    warmRows += reads.rows(Tier.WARM);
    coldRows += reads.rows(Tier.COLD);
    hotBlocks += reads.blocks(Tier.HOT);
    otherBlocks += reads.blocks(Tier.WARM) + reads.blocks(Tier.COLD);
    requests += reads.remote().requests();
  }

  void add(Counters other) {
    add(other, 1);
    minNanos = Math.min(minNanos, other.minNanos);
    maxNanos = Math.max(maxNanos, other.maxNanos);
  }

  private void add(Counters other, int sign) {
    calls += sign * other.calls;
    rows += sign * other.rows;
    nanos += sign * other.nanos;
    squaredNanos += sign * other.squaredNanos;
    cpuNanos += sign * other.cpuNanos;
    hotRows += sign * other.hotRows;
    warmRows += sign * other.warmRows;
    coldRows += sign * other.coldRows;
    hotBlocks += sign * other.hotBlocks;
    otherBlocks += sign * other.otherBlocks;
    requests += sign * other.requests;
  }

  StatementReport.Sums sums() {
    return new StatementReport.Sums(calls, rows, nanos, (long) deviationNanos(), rowsRead());
  }

  /** Adds executions of which the tiers and the extremes are unknown. */
  void add(StatementReport.Sums sums) {
    double mean = (double) sums.nanos() / sums.calls();
    calls += sums.calls();
    rows += sums.rows();
    nanos += sums.nanos();
    squaredNanos += sums.calls() * (mean * mean + Math.pow((double) sums.deviationNanos(), 2));
    hotRows += sums.rowsRead();
  }

  /** What was added after an earlier copy of the same sums. The extremes are those of all time. */
  public Counters since(Counters earlier) {
    Counters added = new Counters();
    added.add(this);
    added.add(earlier, -1);
    return added;
  }

  public long calls() {
    return calls;
  }

  /** Rows that were returned or changed. */
  public long rows() {
    return rows;
  }

  public long nanos() {
    return nanos;
  }

  public long minNanos() {
    return minNanos;
  }

  public long maxNanos() {
    return maxNanos;
  }

  public long cpuNanos() {
    return cpuNanos;
  }

  public double meanNanos() {
    return (double) nanos / calls;
  }

  /** The population standard deviation of the times. */
  public double deviationNanos() {
    return Math.sqrt(Math.max(0, squaredNanos / calls - meanNanos() * meanNanos()));
  }

  /** Rows that were read in a tier, before any filter. */
  public long rowsRead(Tier tier) {
    return switch (tier) {
      case HOT -> hotRows;
      case WARM -> warmRows;
      case COLD -> coldRows;
    };
  }

  /** Rows that were read in all tiers. */
  public long rowsRead() {
    return hotRows + warmRows + coldRows;
  }

  /** Blocks that were scanned in the HOT tier. */
  public long hotBlocks() {
    return hotBlocks;
  }

  /** Blocks that were scanned in the other tiers. */
  public long otherBlocks() {
    return otherBlocks;
  }

  /** Requests to object stores. */
  public long requests() {
    return requests;
  }
}

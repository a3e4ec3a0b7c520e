package io.phenixdb.executor.monitor.workload;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.engine.read.ScanStatistics;
import org.jspecify.annotations.Nullable;

/**
 * One session's counters for one statement. Written by the session alone; a concurrent reader may
 * see a part of the latest execution.
 *
 * <p>An execution updates plain fields. Anything that costs more is sampled: the shared histogram,
 * the tier of a lookup by key, and the CPU time. A lookup by key takes a few hundred nanoseconds,
 * so it updates as few fields as possible, from which a reader derives the other sums.
 */
public final class SessionCounters {
  /** Quick executions are sampled at a rate that gives at least this many samples. */
  private static final int MIN_SAMPLES = 32;

  private static final int MAX_STRIDE = 1_024;
  private static final long QUICK_NANOS = 100_000;

  /** The CPU time is measured again after this much execution time. */
  private static final long CPU_SAMPLE_NANOS = 1_000_000;

  private final TrackedStatement statement;
  private final Counters counters = new Counters();
  private volatile boolean attached = true;
  private long nanosSinceCpuSample = CPU_SAMPLE_NANOS;
  private double cpuShare = 1;

  /** The quick executions that the histogram has, and the number at which it gets more. */
  private long sampledCalls;

  private long nextSample;
  private long quickCalls;

  // Lookups by key. The counters have their sampled extremes and their earlier squares.
  private long lookups;
  private long lookupNanos;
  private long lookupSquaredNanos;
  private long lookupMisses;
  private long nextLookupSample;
  private long sampledLookups;

  /** The found rows that are in the counters of their tiers. Later ones count for the last tier. */
  private long rowsOfKnownTier;

  private Tier lookupTier = Tier.HOT;

  SessionCounters(TrackedStatement statement) {
    this.statement = statement;
  }

  TrackedStatement statement() {
    return statement;
  }

  void addTo(Counters totals) {
    totals.add(counters);
    long found = lookups - lookupMisses;
    totals.calls += lookups;
    totals.rows += found;
    totals.nanos += lookupNanos;
    totals.cpuNanos += lookupNanos;
    totals.squaredNanos += (double) lookupSquaredNanos;
    totals.addRowsRead(lookupTier, found - rowsOfKnownTier);
  }

  boolean isAttached() {
    return attached;
  }

  void detach() {
    attached = false;
  }

  /** Whether the CPU time of the next execution is to be measured. */
  public boolean wantsCpuTime() {
    return nanosSinceCpuSample >= CPU_SAMPLE_NANOS;
  }

  /**
   * Counts a lookup by key, all of whose time is CPU time.
   *
   * @param found the reader that has found the row, or null if there is none
   */
  public void addLookup(long nanos, @Nullable PointReader found) {
    lookupNanos += nanos;
    if (found == null) {
      lookupMisses++;
    }
    if (++lookups < nextLookupSample && nanos < QUICK_NANOS) {
      lookupSquaredNanos += nanos * nanos;
    } else {
      sampleLookup(nanos, found);
    }
  }

  private void sampleLookup(long nanos, @Nullable PointReader found) {
    counters.addExtremes(nanos);
    counters.squaredNanos += (double) nanos * nanos + (double) lookupSquaredNanos;
    lookupSquaredNanos = 0;
    if (nanos >= QUICK_NANOS) {
      statement.times().add(nanos, 1);
      sampledLookups++;
      countTier(found == null ? lookupTier : found.foundTier(), found == null ? 0 : 1);
    } else {
      statement.times().add(nanos, lookups - sampledLookups);
      sampledLookups = lookups;
      nextLookupSample = lookups + stride(lookups);
      lookupTier = found == null ? lookupTier : found.foundTier();
      countTier(lookupTier, lookups - lookupMisses - rowsOfKnownTier);
    }
  }

  private void countTier(Tier tier, long rows) {
    rowsOfKnownTier += rows;
    counters.addRowsRead(tier, rows);
  }

  private static int stride(long calls) {
    return Math.clamp(calls / MIN_SAMPLES, 1, MAX_STRIDE);
  }

  /**
   * Counts an execution, or the executions of a batch.
   *
   * @param cpuNanos negative if it was not measured
   * @return the CPU time that was counted, which is an estimate in that case
   */
  public long add(int calls, long rows, long nanos, long cpuNanos) {
    addTime(calls, calls == 1 ? nanos : nanos / calls);
    counters.rows += rows;
    if (cpuNanos >= 0) {
      cpuShare = (cpuShare + (double) cpuNanos / Math.max(1, nanos)) / 2;
      nanosSinceCpuSample = 0;
    }
    nanosSinceCpuSample += nanos;
    long counted = cpuNanos >= 0 ? cpuNanos : (long) (nanos * cpuShare);
    counters.cpuNanos += counted;
    return counted;
  }

  /** Counts what an execution has read. */
  public void add(ScanStatistics reads) {
    counters.add(reads);
  }

  /** Counts an execution in a routine. Its CPU time and its tiers are not measured. */
  public void addNested(long rows, long nanos, long rowsRead) {
    add(1, rows, nanos, -1);
    counters.addRowsRead(Tier.HOT, rowsRead);
  }

  private void addTime(int calls, long each) {
    counters.addCalls(calls, each);
    if (each >= QUICK_NANOS || calls > 1) {
      statement.times().add(each, calls);
    } else if (++quickCalls >= nextSample) {
      statement.times().add(each, quickCalls - sampledCalls);
      sampledCalls = quickCalls;
      nextSample = quickCalls + stride(quickCalls);
    }
  }
}

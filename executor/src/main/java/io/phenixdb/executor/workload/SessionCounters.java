package io.phenixdb.executor.workload;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.read.ScanStatistics;
import org.jspecify.annotations.Nullable;

/**
 * What one session has counted for one statement. Confined to the session.
 *
 * <p>An execution updates plain fields. Anything that costs more is sampled: the shared histogram,
 * the tier of a lookup by key, and the CPU time.
 */
public final class SessionCounters {
  /** So many executions are all sampled, and after them one in so many of the quick ones. */
  private static final int STRIDE = 64;

  private static final long QUICK_NANOS = 100_000;

  /** The CPU time is measured again after so much execution time. */
  private static final long CPU_SAMPLE_NANOS = 1_000_000;

  private final TrackedStatement statement;
  private final Counters counters = new Counters();
  private volatile boolean attached = true;
  private Tier lookupTier = Tier.HOT;
  private long nanosSinceCpuSample = CPU_SAMPLE_NANOS;
  private double cpuShare = 1;

  SessionCounters(TrackedStatement statement) {
    this.statement = statement;
  }

  TrackedStatement statement() {
    return statement;
  }

  Counters counters() {
    return counters;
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
    boolean sampled = addTime(1, nanos);
    counters.cpuNanos += nanos;
    if (found != null) {
      if (sampled) {
        lookupTier = found.foundTier();
      }
      counters.rows++;
      if (lookupTier == Tier.HOT) {
        counters.hotRows++;
      } else if (lookupTier == Tier.WARM) {
        counters.warmRows++;
      } else {
        counters.coldRows++;
      }
    }
  }

  /**
   * Counts an execution, or the executions of a batch.
   *
   * @param cpuNanos negative if it was not measured
   */
  public void add(int calls, long rows, long nanos, long cpuNanos) {
    var unused = addTime(calls, calls == 1 ? nanos : nanos / calls);
    counters.rows += rows;
    if (cpuNanos >= 0) {
      cpuShare = (cpuShare + (double) cpuNanos / Math.max(1, nanos)) / 2;
      nanosSinceCpuSample = 0;
    }
    nanosSinceCpuSample += nanos;
    counters.cpuNanos += cpuNanos >= 0 ? cpuNanos : (long) (nanos * cpuShare);
  }

  /** Counts what an execution has read. */
  public void add(ScanStatistics reads) {
    counters.add(reads);
  }

  /** Returns whether the time went into the histogram. */
  private boolean addTime(int calls, long each) {
    counters.addCalls(calls, each);
    boolean exact = counters.calls <= STRIDE || each >= QUICK_NANOS || calls > 1;
    if (!exact && (counters.calls & (STRIDE - 1)) != 0) {
      return false;
    }
    statement.times().add(each, exact ? calls : STRIDE);
    return true;
  }
}

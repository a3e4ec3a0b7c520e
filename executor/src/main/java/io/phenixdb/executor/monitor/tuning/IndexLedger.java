package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.executor.monitor.workload.StatementSample;
import io.phenixdb.executor.monitor.workload.TrackedStatement;
import io.phenixdb.planner.advisor.ExistingIndex;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The running balance of a kept index: what it saves its readers, less its upkeep. The index is due
 * to be dropped when its loss exceeds the cost of building it again, as in Bruno and Chaudhuri, "An
 * Online Approach to Physical Design Tuning", ICDE 2007. It may bank the saving of a few calls, so
 * that a nightly report keeps its index through the day. Not thread-safe.
 */
final class IndexLedger {
  private static final int BANKED_CALLS = 3;
  private static final double LEAST_LOSS_NANOS = 100e6;

  /** So many statements are planned in one update; the others have to wait. */
  private static final int PLANNED_AN_UPDATE = 4;

  private final HypotheticalPlans plans;

  /** The time of one call without the index. */
  private final Map<TrackedStatement, Double> nanosWithout = new WeakHashMap<>();

  private long upkeepSeenNanos;
  private long lastUsedMillis;
  private double balanceNanos;
  private double maxBalanceNanos;

  /**
   * A ledger without a balance.
   *
   * @param before executions without the index; for other statements, that time is estimated
   */
  IndexLedger(
      HypotheticalPlans plans, List<Activity> before, long upkeepNanos, long lastUsedMillis) {
    this.plans = plans;
    this.upkeepSeenNanos = upkeepNanos;
    this.lastUsedMillis = lastUsedMillis;
    before.forEach(old -> nanosWithout.put(old.statement(), old.counters().meanNanos()));
  }

  /**
   * Books a period, and returns what the index has gained in it.
   *
   * @param upkeepNanos the index's total at the end of the period
   */
  double update(
      ExistingIndex index,
      Catalog catalog,
      List<Activity> period,
      long upkeepNanos,
      long nowMillis) {
    List<Activity> readers =
        period.stream().filter(one -> index.isUsedBy(one.footprint())).toList();
    List<Activity> unknown =
        readers.stream().filter(reader -> !nanosWithout.containsKey(reader.statement())).toList();
    unknown.stream()
        .limit(PLANNED_AN_UPDATE)
        .forEach(reader -> nanosWithout.put(reader.statement(), estimate(reader, index, catalog)));
    double saved = 0;
    for (Activity reader : readers) {
      lastUsedMillis = nowMillis;
      double each =
          Math.max(
              0,
              nanosWithout.getOrDefault(reader.statement(), 0.0) - reader.counters().meanNanos());
      saved += each * reader.calls();
      maxBalanceNanos = Math.max(maxBalanceNanos, BANKED_CALLS * each);
    }
    double upkeep =
        IndexEffect.upkeep(
            index,
            Math.max(0, upkeepNanos - upkeepSeenNanos),
            Activity.rowsWritten(period, index.tableId()));
    upkeepSeenNanos = upkeepNanos;
    if (unknown.size() <= PLANNED_AN_UPDATE) {
      balanceNanos = Math.min(maxBalanceNanos, balanceNanos + saved - upkeep);
    }
    return saved - upkeep;
  }

  /** A statement that cannot be planned without the index needs it. */
  private double estimate(Activity reader, ExistingIndex index, Catalog catalog) {
    Catalog without = catalog.after(List.of(new CatalogChange.DropIndex(index.id())));
    return reader.statement().sample() instanceof StatementSample sample
            && plans.plan(sample, catalog) instanceof PhysicalPlan fast
            && plans.plan(sample, without) instanceof PhysicalPlan slow
        ? reader.counters().meanNanos() * plans.cost(slow) / plans.cost(fast)
        : Double.POSITIVE_INFINITY;
  }

  long idleMillis(long nowMillis) {
    return nowMillis - lastUsedMillis;
  }

  /** Why the index is to be dropped; null if it stays. */
  @Nullable String reasonToDrop(ExistingIndex index, long retentionMillis, long nowMillis) {
    if (idleMillis(nowMillis) > retentionMillis) {
      return "no statement has used it since " + Instant.ofEpochMilli(lastUsedMillis);
    }
    double rebuildNanos = plans.rows(index.tableId()) * index.kind().upkeepNanos();
    return -balanceNanos > Math.max(LEAST_LOSS_NANOS, rebuildNanos)
        ? "its upkeep has cost " + Math.round(-balanceNanos / 1e6) + " ms more than it saved"
        : null;
  }
}

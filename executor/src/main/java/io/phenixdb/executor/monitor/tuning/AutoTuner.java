package io.phenixdb.executor.monitor.tuning;

import static java.util.Objects.requireNonNullElse;

import io.phenixdb.executor.monitor.workload.Counters;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.monitor.workload.TrackedStatement;
import io.phenixdb.executor.operator.parallel.CpuClock;
import io.phenixdb.executor.session.GuardedChange;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.planner.advisor.ExistingIndex;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the indexes that recent statements would profit from, keeps those that prove it, and drops
 * its own indexes when they no longer pay. Thread-safe.
 */
public final class AutoTuner {
  /** The pause before the first step. */
  public static final Duration PAUSE = Thresholds.USUAL.pause();

  private static final String DEFAULT_RETENTION = "168h";

  private final StorageEngine engine;
  private final StatementStatistics statistics;
  private final HypotheticalPlans plans;
  private final ManagedIndexes indexes;
  private final Clock clock;
  private final IndexDecisions decisions;
  private volatile boolean enabled;
  private volatile Thresholds thresholds = Thresholds.USUAL;
  private volatile long retentionMillis;
  private final SystemSetting retention =
      SystemSetting.ofDuration(
          "auto_tune_retention",
          "How long auto_tune keeps an index of its own that no statement uses.",
          DEFAULT_RETENTION,
          millis -> retentionMillis = millis);

  // Guarded by this.
  private final IndexTrials trials;
  private final BarredIndexes barred;

  /** For how long indexes without a ledger were idle before the restart. */
  private final Map<Long, Long> restoredIdleMillis = new HashMap<>();

  private final Map<Long, IndexLedger> ledgers = new HashMap<>();
  private Map<TrackedStatement, Counters> lastReview = Map.of();

  /** The time that the kept indexes have saved in the last review. */
  private double gainedNanos;

  /** The time that has to pass before the work so far is within the limit. Of one thread. */
  private long debtNanos;

  /**
   * A tuner that is turned off.
   *
   * @param sessions begins sessions that may do everything
   */
  public AutoTuner(
      StorageEngine engine,
      StatementStatistics statistics,
      HypotheticalPlans plans,
      Supplier<Session> sessions,
      Supplier<GuardedChange> changes,
      Clock clock) {
    this.engine = engine;
    this.statistics = statistics;
    this.plans = plans;
    this.barred = new BarredIndexes(clock);
    this.indexes = new ManagedIndexes(engine, sessions, changes, barred::forget);
    this.clock = clock;
    this.decisions = new IndexDecisions(new DecisionLog(), clock);
    this.trials = new IndexTrials(statistics, plans, indexes, decisions, barred, clock);
  }

  /** The setting {@code auto_tune}. */
  public SystemSetting setting() {
    return SystemSetting.ofFlag(
        "auto_tune",
        "Whether the database builds, measures and drops indexes of its own.",
        () -> enabled,
        on -> enabled = on);
  }

  /** The setting {@code auto_tune_thresholds}. */
  public SystemSetting thresholdsSetting() {
    return SystemSetting.ofFlag(
        "auto_tune_thresholds",
        "Whether auto_tune tries only the indexes that promise a gain; off is for finding faults.",
        () -> thresholds.equals(Thresholds.USUAL),
        on -> thresholds = on ? Thresholds.USUAL : Thresholds.NONE);
  }

  /** The setting {@code auto_tune_retention}. */
  public SystemSetting retentionSetting() {
    return retention;
  }

  boolean isEnabled() {
    return enabled;
  }

  /** What is to survive a restart. */
  synchronized TuningState state() {
    Map<Long, Long> idle = new HashMap<>(restoredIdleMillis);
    ledgers.forEach((id, ledger) -> idle.put(id, ledger.idleMillis(clock.millis())));
    return TuningState.of(statistics.workload(), log().all(), barred.all(), idle);
  }

  /** Takes over the state before a restart. Its statements start no trial until they run again. */
  synchronized void restore(TuningState state) {
    statistics.addReported(state.statements());
    state.decisions().forEach(log()::add);
    barred.restore(state.bars());
    state.idleIndexes().forEach(idle -> restoredIdleMillis.put(idle.indexId(), idle.millis()));
    lastReview = statistics.workload();
    trials.skipPastExecutions();
  }

  /** Its latest decisions. */
  public DecisionLog log() {
    return decisions.log();
  }

  /**
   * Reviews its indexes, and looks for new ones unless it has used up its CPU time. It may also
   * spend the time that its indexes save. Returns the pause before the next run. Called by one
   * thread.
   */
  public Duration run(CpuClock cpu) {
    long start = cpu.nanos();
    int timePerWork = thresholds.timePerWork();
    review();
    Duration pause = thresholds.pause().plusNanos((cpu.nanos() - start) * timePerWork);
    debtNanos = (long) Math.max(0, debtNanos - gain() * timePerWork);
    if (debtNanos <= 0) {
      startTrials();
    }
    debtNanos = Math.max(0, debtNanos + (cpu.nanos() - start) * timePerWork - pause.toNanos());
    return pause;
  }

  private synchronized double gain() {
    return Math.max(0, gainedNanos);
  }

  /** Builds candidates for the statements that have run since the last call. */
  public synchronized void startTrials() {
    if (isActive()) {
      trials.start(engine.catalog(), thresholds);
    }
  }

  private boolean isActive() {
    return enabled && statistics.isEnabled() && engine.mayWrite();
  }

  /** Ends the trials that have a verdict or were interrupted, and drops what no longer pays. */
  public synchronized void review() {
    Catalog catalog = engine.catalog();
    boolean active = isActive();
    List<ManagedIndexes.Marked> all = engine.mayWrite() ? ManagedIndexes.of(catalog) : List.of();
    if (engine.mayWrite()) {
      barred
          .barDropped(catalog, all.stream().map(ManagedIndexes.Marked::index).toList())
          .forEach(decisions::noteUndo);
    } else {
      barred.stopWatching();
    }
    Set<Long> ids = new HashSet<>();
    all.stream().filter(_ -> active).forEach(marked -> ids.add(marked.index().id()));
    trials.retain(ids);
    ledgers.keySet().retainAll(ids);
    Map<TrackedStatement, Counters> now = active ? statistics.workload() : lastReview;
    List<Activity> recent = ids.isEmpty() ? List.of() : Activity.between(lastReview, now);
    lastReview = now;
    gainedNanos = 0;
    for (ManagedIndexes.Marked marked : all) {
      if (marked.onTrial()) {
        decisions.attempt(marked.index().dropSql(), () -> judge(marked, catalog, now));
      } else if (active) {
        decisions.attempt(marked.index().dropSql(), () -> reviewKept(marked, all, recent));
      }
    }
  }

  private void judge(
      ManagedIndexes.Marked marked, Catalog catalog, Map<TrackedStatement, Counters> now) {
    if (trials.judge(marked, catalog, now) instanceof List<Activity> before) {
      ledgers.put(marked.index().id(), newLedger(marked.index(), before));
    }
  }

  private IndexLedger newLedger(ExistingIndex index, List<Activity> before) {
    long idleMillis = requireNonNullElse(restoredIdleMillis.remove(index.id()), 0L);
    return new IndexLedger(plans, before, indexes.upkeepNanos(index), clock.millis() - idleMillis);
  }

  private void reviewKept(
      ManagedIndexes.Marked marked, List<ManagedIndexes.Marked> all, List<Activity> recent) {
    ExistingIndex index = marked.index();
    Catalog catalog = engine.catalog();
    IndexLedger ledger = ledgers.computeIfAbsent(index.id(), id -> newLedger(index, List.of()));
    gainedNanos +=
        ledger.update(index, catalog, recent, indexes.upkeepNanos(index), clock.millis());
    String reason =
        replacement(index, catalog, all) instanceof ExistingIndex other
            ? "index " + other.name().name() + " serves the same reads"
            : ledger.reasonToDrop(index, retentionMillis, clock.millis());
    if (reason != null) {
      indexes.drop(marked);
      decisions.noteDrop(index, reason, catalog);
    }
  }

  /** An index that makes one of the tuner's redundant, and is not on trial; or null. */
  private static @Nullable ExistingIndex replacement(
      ExistingIndex index, Catalog catalog, List<ManagedIndexes.Marked> all) {
    TableDefinition table = catalog.table(index.tableId());
    return table == null
        ? null
        : ExistingIndex.of(table, catalog).stream()
            .filter(index::isCoveredBy)
            .filter(other -> !all.contains(new ManagedIndexes.Marked(other, true)))
            .findAny()
            .orElse(null);
  }
}

package io.phenixdb.executor.tuning;

import io.phenixdb.executor.parallel.CpuClock;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.executor.workload.Counters;
import io.phenixdb.executor.workload.StatementStatistics;
import io.phenixdb.executor.workload.TrackedStatement;
import io.phenixdb.planner.advice.IndexCandidate;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Builds the indexes that recent statements would profit from, keeps those that prove it, and drops
 * its own indexes once they are unused. Thread-safe.
 */
public final class AutoTuner {
  /** The shortest pause between two steps. */
  public static final Duration PAUSE = Duration.ofSeconds(1);

  /** A pause lasts so many times the CPU time of its step, which limits that to 4% of a core. */
  private static final int PAUSE_PER_WORK = 24;

  private static final Duration RETRY_AFTER = Duration.ofDays(1);
  private static final Duration UNUSED = Duration.ofDays(7);
  private static final int MIN_CALLS = 3;
  private static final double NANOS_PER_MILLI = 1e6;

  private final StorageEngine engine;
  private final StatementStatistics statistics;
  private final Workload workload;
  private final ManagedIndexes indexes;
  private final Clock clock;
  private final DecisionLog log = new DecisionLog();
  private volatile boolean enabled;

  // Guarded by this.
  private final Map<QualifiedName, IndexTrial> trials = new HashMap<>();
  private final Map<QualifiedName, Long> lastUsedMillis = new HashMap<>();
  private final Map<String, Long> rejectedMillis = new HashMap<>();
  private Map<TrackedStatement, Counters> lastStep = Map.of();

  /**
   * A tuner that is turned off.
   *
   * @param sessions begins sessions that may do everything
   */
  public AutoTuner(
      StorageEngine engine,
      StatementStatistics statistics,
      Workload workload,
      Supplier<Session> sessions,
      Clock clock) {
    this.engine = engine;
    this.statistics = statistics;
    this.workload = workload;
    this.indexes = new ManagedIndexes(sessions);
    this.clock = clock;
  }

  /** The setting {@code auto_tune}. */
  public SystemSetting setting() {
    return SystemSetting.ofFlag(
        "auto_tune",
        "Whether the database builds, measures and drops indexes of its own.",
        () -> enabled,
        on -> enabled = on);
  }

  /** What it has done since the database was opened. */
  public DecisionLog log() {
    return log;
  }

  /** Runs a step, and returns the pause before the next one. */
  public Duration run(CpuClock cpu) {
    long start = cpu.nanos();
    step();
    return PAUSE.plusNanos(start < 0 ? 0 : (cpu.nanos() - start) * PAUSE_PER_WORK);
  }

  /** Ends the trials that have a verdict, drops unused indexes, and starts new trials. */
  public synchronized void step() {
    if ((!enabled && trials.isEmpty()) || !engine.mayWrite()) {
      lastUsedMillis.clear();
      return;
    }
    Catalog catalog = engine.catalog();
    Map<TrackedStatement, Counters> now = statistics.snapshot();
    List<Workload.Activity> recent = workload.between(lastStep, now, catalog, () -> {});
    lastStep = now;
    List<ManagedIndexes.Marked> marked = ManagedIndexes.of(catalog);
    List<QualifiedName> names = marked.stream().map(ManagedIndexes.Marked::name).toList();
    trials.keySet().retainAll(names);
    lastUsedMillis.keySet().retainAll(names);
    rejectedMillis.values().removeIf(at -> clock.millis() - at > RETRY_AFTER.toMillis());
    Set<Long> onTrial = new HashSet<>();
    for (ManagedIndexes.Marked index : marked) {
      if (index.onTrial()) {
        onTrial.add(index.tableId());
        attempt(index.dropSql(), () -> judge(index, catalog, now));
      } else {
        attempt(index.dropSql(), () -> dropIfUnused(index, recent));
      }
    }
    if (enabled) {
      startTrials(recent, now, onTrial);
    }
  }

  private void judge(
      ManagedIndexes.Marked index, Catalog catalog, Map<TrackedStatement, Counters> now) {
    IndexTrial trial = trials.get(index.name());
    if (trial == null || !enabled) {
      indexes.drop(index);
      trials.remove(index.name());
      note(index.dropSql(), "dropped", "its trial was interrupted");
      return;
    }
    IndexTrial.Verdict verdict =
        trial.judge(workload.between(trial.start(), now, catalog, () -> {}), clock.millis());
    if (verdict == null) {
      return;
    }
    if (verdict.keep()) {
      indexes.keep(index);
    } else {
      indexes.drop(index);
      rejectedMillis.put(key(trial.proposal().index()), clock.millis());
    }
    trials.remove(index.name());
    log.add(
        new DecisionLog.Decision(
            clock.millis(),
            trial.proposal().sql(),
            verdict.keep() ? "kept" : "rejected",
            verdict.measured(),
            verdict.withoutNanos() / NANOS_PER_MILLI,
            verdict.withNanos() / NANOS_PER_MILLI));
  }

  private void dropIfUnused(ManagedIndexes.Marked index, List<Workload.Activity> recent) {
    Long lastUsed = lastUsedMillis.get(index.name());
    if (lastUsed == null
        || !enabled
        || !statistics.isEnabled()
        || recent.stream()
            .anyMatch(one -> one.footprint().uses(index.tableId(), index.name().name()))) {
      lastUsedMillis.put(index.name(), clock.millis());
    } else if (clock.millis() - lastUsed > UNUSED.toMillis()) {
      indexes.drop(index);
      note(index.dropSql(), "dropped", "no statement has used it for " + UNUSED.toDays() + " days");
    }
  }

  /** A table has one trial at a time, so that a change in its writes has one cause. */
  private void startTrials(
      List<Workload.Activity> recent, Map<TrackedStatement, Counters> now, Set<Long> onTrial) {
    List<IndexSelection.Proposal> proposals =
        new IndexSelection(workload.plans(), engine.catalog(), () -> {})
            .select(
                recent,
                index ->
                    index.isSafe()
                        && !onTrial.contains(index.table().id())
                        && !rejectedMillis.containsKey(key(index)));
    Map<TrackedStatement, Double> means = new HashMap<>();
    now.forEach((statement, totals) -> means.put(statement, totals.meanNanos()));
    recent.forEach(activity -> means.put(activity.statement(), activity.meanNanos()));
    for (IndexSelection.Proposal proposal : proposals) {
      if (proposal.target().statement().totals().calls() >= MIN_CALLS
          && onTrial.add(proposal.index().table().id())) {
        attempt(proposal.sql(), () -> start(proposal, means));
      }
    }
  }

  private void start(IndexSelection.Proposal proposal, Map<TrackedStatement, Double> means) {
    try {
      indexes.create(proposal);
    } catch (DatabaseException e) {
      if (!isConflict(e)) {
        rejectedMillis.put(key(proposal.index()), clock.millis());
      }
      throw e;
    }
    trials.put(
        ManagedIndexes.nameOf(proposal),
        new IndexTrial(proposal, means, statistics.snapshot(), clock.millis()));
    note(proposal.sql(), "trying", proposal.reason());
  }

  private void attempt(String statement, Runnable action) {
    try {
      action.run();
    } catch (DatabaseException e) {
      note(statement, "failed", String.valueOf(e.getMessage()));
    }
  }

  private static boolean isConflict(DatabaseException failure) {
    return failure.state() == SqlState.SERIALIZATION_FAILURE
        || failure.state() == SqlState.LOCK_NOT_AVAILABLE;
  }

  private void note(String statement, String outcome, String reason) {
    log.add(new DecisionLog.Decision(clock.millis(), statement, outcome, reason, null, null));
  }

  private static String key(IndexCandidate index) {
    return index.table().id() + " " + index.definition();
  }
}

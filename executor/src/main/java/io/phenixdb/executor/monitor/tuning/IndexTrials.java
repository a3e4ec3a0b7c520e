package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.executor.monitor.workload.Counters;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.monitor.workload.TrackedStatement;
import io.phenixdb.planner.advisor.ExistingIndex;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Starts and ends the trials of the tuner. Not thread-safe. */
final class IndexTrials {
  private static final int MIN_CALLS = 3;

  /** A gain for each call that justifies an index of any size. */
  private static final Duration NOTICEABLE = Duration.ofMillis(10);

  private final StatementStatistics statistics;
  private final HypotheticalPlans plans;
  private final ManagedIndexes indexes;
  private final IndexDecisions decisions;
  private final BarredIndexes barred;
  private final Clock clock;
  private final Examinations examinations = new Examinations();

  /** By the ids of their indexes. */
  private final Map<Long, IndexTrial> trials = new HashMap<>();

  private Map<TrackedStatement, Counters> lastSelection = Map.of();

  IndexTrials(
      StatementStatistics statistics,
      HypotheticalPlans plans,
      ManagedIndexes indexes,
      IndexDecisions decisions,
      BarredIndexes barred,
      Clock clock) {
    this.barred = barred;
    this.statistics = statistics;
    this.plans = plans;
    this.indexes = indexes;
    this.decisions = decisions;
    this.clock = clock;
  }

  /** Keeps the executions so far from starting trials. */
  void skipPastExecutions() {
    lastSelection = statistics.workload();
  }

  /** Forgets the trials of all other indexes. */
  void retain(Set<Long> indexIds) {
    trials.keySet().retainAll(indexIds);
  }

  /**
   * Keeps or drops an index on trial once its effect is known.
   *
   * @return the executions without the index if it was kept; else null
   */
  @Nullable List<Activity> judge(
      ManagedIndexes.Marked marked, Catalog catalog, Map<TrackedStatement, Counters> now) {
    ExistingIndex index = marked.index();
    IndexTrial trial = trials.get(index.id());
    if (trial == null) {
      indexes.drop(marked);
      decisions.noteDrop(index, "its trial was interrupted", catalog);
      return null;
    }
    IndexEffect effect = trial.judge(reading(index, now));
    if (effect == null) {
      return null;
    }
    if (effect.helps()) {
      indexes.keep(marked);
    } else {
      indexes.drop(marked);
      barred.reject(trial.proposal().index());
    }
    trials.remove(index.id());
    decisions.noteVerdict(trial.proposal(), index, effect);
    return effect.helps() ? trial.before() : null;
  }

  private IndexTrial.Reading reading(ExistingIndex index, Map<TrackedStatement, Counters> now) {
    return new IndexTrial.Reading(now, indexes.upkeepNanos(index), clock.millis());
  }

  /**
   * Builds the best indexes for the statements that ran since the last call. A table has one trial
   * at a time, so that a change in its writes has one cause.
   */
  void start(Catalog catalog, Thresholds thresholds) {
    long nowMillis = clock.millis();
    Map<TrackedStatement, Counters> now = statistics.workload();
    List<Activity> recent = Activity.between(lastSelection, now);
    lastSelection = now;

    Set<Long> occupied = new HashSet<>();
    trials.values().stream()
        .filter(trial -> trial.occupiesTable(thresholds, nowMillis))
        .forEach(trial -> occupied.add(trial.proposal().index().table().id()));
    List<Activity> targets = dueTargets(recent, occupied, thresholds, nowMillis);
    List<IndexSelection.Proposal> useful =
        new IndexSelection(plans, thresholds, catalog, ManagedIndexes.SUFFIX, () -> {})
            .select(targets, recent, (index, name) -> index.isSafe() && barred.allow(index, name));
    List<IndexSelection.Proposal> proposals = worthTheirSpace(useful, recent, catalog, thresholds);
    Map<TrackedStatement, Activity> before = proposals.isEmpty() ? Map.of() : before(now, recent);
    for (IndexSelection.Proposal proposal : proposals) {
      if (occupied.add(proposal.index().table().id()) || thresholds.occupation().isZero()) {
        decisions.attempt(proposal.sql(), () -> start(proposal, before));
      } else {
        examinations.forget(proposal.target().statement());
      }
    }
  }

  /**
   * The indexes that speed up the workload in proportion to their size, or one statement
   * noticeably. The workload counts as if all were built, so that many equal scans do not hide each
   * other.
   */
  private List<IndexSelection.Proposal> worthTheirSpace(
      List<IndexSelection.Proposal> proposals,
      List<Activity> workload,
      Catalog catalog,
      Thresholds thresholds) {
    if (proposals.isEmpty() || thresholds.spacePrice() == 0) {
      return proposals;
    }
    double remainingNanos =
        workload.stream()
                .filter(activity -> !activity.statement().isNested())
                .mapToDouble(Activity::nanos)
                .sum()
            - proposals.stream().mapToDouble(IndexSelection.Proposal::savedNanos).sum();
    double allRows =
        catalog.tables().values().stream().mapToDouble(table -> plans.rows(table.id())).sum();
    double nanosPerRow = thresholds.spacePrice() * remainingNanos / allRows;
    return proposals.stream()
        .filter(proposal ->
            proposal.savedNanos() >= nanosPerRow * plans.rows(proposal.index().table().id())
                || proposal.savedNanos() >= NOTICEABLE.toNanos() * proposal.target().calls())
        .toList();
  }

  private List<Activity> dueTargets(
      List<Activity> recent, Set<Long> occupied, Thresholds thresholds, long nowMillis) {
    List<Activity> targets =
        IndexSelection.targets(recent, thresholds)
            .filter(
                activity -> activity.statement().totalsWithReported().calls() >= thresholds.calls())
            .filter(activity -> Collections.disjoint(occupied, activity.footprint().read()))
            .filter(activity -> examinations.isDue(activity, nowMillis))
            .limit(IndexSelection.MAX_STATEMENTS)
            .toList();
    targets.forEach(activity -> examinations.note(activity, nowMillis));
    return targets;
  }

  /** The recent executions of each statement, or all of them if there are too few. */
  private static Map<TrackedStatement, Activity> before(
      Map<TrackedStatement, Counters> now, List<Activity> recent) {
    Map<TrackedStatement, Activity> before = new HashMap<>();
    Activity.between(Map.of(), now).forEach(all -> before.put(all.statement(), all));
    recent.stream()
        .filter(activity -> activity.calls() >= MIN_CALLS)
        .forEach(activity -> before.put(activity.statement(), activity));
    return before;
  }

  private void start(IndexSelection.Proposal proposal, Map<TrackedStatement, Activity> before) {
    try {
      if (indexes.create(proposal) instanceof ExistingIndex index) {
        IndexTrial.Reading start = reading(index, statistics.workload());
        trials.put(index.id(), new IndexTrial(index, proposal, before, start));
        decisions.noteTrial(proposal, index);
      }
    } catch (DatabaseException e) {
      if (e.state() != SqlState.SERIALIZATION_FAILURE && e.state() != SqlState.LOCK_NOT_AVAILABLE) {
        barred.reject(proposal.index());
      }
      throw e;
    }
  }
}

package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.executor.monitor.workload.Counters;
import io.phenixdb.executor.monitor.workload.TrackedStatement;
import io.phenixdb.planner.advisor.ExistingIndex;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of real executions with and without a new index. It measures consecutive periods
 * until several agree, so that one pause or a cold start does not decide. Not thread-safe.
 */
final class IndexTrial {
  private static final int ENOUGH_CALLS = 20;
  private static final int FEW_CALLS = 3;
  private static final int PERIODS_TO_KEEP = 2;
  private static final int PERIODS_TO_REJECT = 3;
  private static final int MAX_PERIODS = 8;

  /** A period of this length decides alone, and needs only a few calls. */
  private static final Duration LONG_PERIOD = Duration.ofMinutes(1);

  private static final Duration LONGEST_PERIOD = Duration.ofDays(1);

  private final ExistingIndex index;
  private final IndexSelection.Proposal proposal;
  private final Map<TrackedStatement, Activity> before;
  private final long startMillis;
  private Reading periodStart;
  private boolean helped;
  private int agreeingPeriods;
  private int periods;

  /** The statement statistics and the upkeep of the index at one moment. */
  record Reading(Map<TrackedStatement, Counters> statements, long upkeepNanos, long millis) {}

  /**
   * A trial of an index that is ready.
   *
   * @param before the executions without the index
   */
  IndexTrial(
      ExistingIndex index,
      IndexSelection.Proposal proposal,
      Map<TrackedStatement, Activity> before,
      Reading start) {
    this.index = index;
    this.proposal = proposal;
    this.before = before;
    this.startMillis = start.millis();
    this.periodStart = start;
  }

  IndexSelection.Proposal proposal() {
    return proposal;
  }

  /** The executions without the index of the statements that touch its table. */
  List<Activity> before() {
    return before.values().stream()
        .filter(old -> old.footprint().touches(index.tableId()))
        .toList();
  }

  /** Whether other trials on its table have to wait. A rare statement must not hold them up. */
  boolean occupiesTable(Thresholds thresholds, long nowMillis) {
    return nowMillis - startMillis < thresholds.occupation().toMillis();
  }

  /** The effect in the deciding period; null while the trial continues. */
  @Nullable IndexEffect judge(Reading now) {
    IndexEffect effect =
        IndexEffect.of(
            index,
            proposal.target().statement(),
            before,
            Activity.between(periodStart.statements(), now.statements()),
            now.upkeepNanos() - periodStart.upkeepNanos());
    long elapsed = now.millis() - periodStart.millis();
    if (elapsed >= LONG_PERIOD.toMillis()) {
      return effect.calls() >= FEW_CALLS || elapsed >= LONGEST_PERIOD.toMillis() ? effect : null;
    }
    if (effect.calls() < (effect.isPlain() ? FEW_CALLS : ENOUGH_CALLS)) {
      return null;
    }
    agreeingPeriods = helped == effect.helps() ? agreeingPeriods + 1 : 1;
    helped = effect.helps();
    periodStart = now;
    return agreeingPeriods == (helped ? PERIODS_TO_KEEP : PERIODS_TO_REJECT)
            || ++periods == MAX_PERIODS
        ? effect
        : null;
  }
}

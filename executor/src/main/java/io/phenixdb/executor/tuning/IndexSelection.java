package io.phenixdb.executor.tuning;

import io.phenixdb.planner.advice.Footprint;
import io.phenixdb.planner.advice.IndexCandidate;
import io.phenixdb.planner.advice.IndexCandidates;
import io.phenixdb.planner.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses indexes for a workload greedily. Statements are taken by their total time, and each is
 * planned with the indexes chosen before it. Confined to one thread and used once.
 */
final class IndexSelection {
  private static final int MAX_STATEMENTS = 50;
  private static final int MAX_INDEXES_A_STATEMENT = 3;
  private static final int MIN_TABLE_ROWS = 1_000;
  private static final int MIN_ROWS_READ_A_CALL = 100;

  /** An index must bring the cost of a statement below this share. */
  private static final double CLEAR_GAIN = 0.7;

  /** An index with more columns must bring the cost below this share of a narrower one's. */
  private static final double WIDER_GAIN = 0.9;

  private final HypotheticalPlans plans;
  private final Runnable check;
  private final List<Proposal> proposals = new ArrayList<>();
  private Catalog catalog;

  /**
   * A chosen index.
   *
   * @param target the statement that it was chosen for
   * @param costShare the cost of that statement with the index, as a share of that without
   */
  record Proposal(
      IndexCandidate index,
      String name,
      Workload.Activity target,
      double costShare,
      double savedNanos) {

    String sql() {
      return index.sql(name);
    }

    String reason() {
      return String.format(
          Locale.ROOT,
          "lowers the estimated cost by %.0f%% of: %s (%d calls, %d rows read per call)%s",
          Math.floor(100 * (1 - costShare)),
          target.statement().text(),
          target.calls(),
          target.rowsRead() / target.calls(),
          index.kind() == IndexCandidate.Kind.APPROXIMATE_VECTOR
              ? "; its results become approximate"
              : "");
    }

    Proposal saving(double moreNanos) {
      return new Proposal(index, name, target, costShare, savedNanos + moreNanos);
    }
  }

  private record Option(IndexCandidate index, String name, Catalog catalog, PhysicalPlan plan) {}

  IndexSelection(HypotheticalPlans plans, Catalog catalog, Runnable check) {
    this.plans = plans;
    this.catalog = catalog;
    this.check = check;
  }

  /** The estimated time that an index takes in the background for each written row. */
  static double upkeepNanos(IndexCandidate.Kind kind) {
    return switch (kind) {
      case ORDERED -> 500;
      case INVERTED, TEXT -> 5_000;
      case VECTOR, APPROXIMATE_VECTOR -> 20_000;
    };
  }

  /** The indexes that save more than their upkeep costs, the largest saving first. */
  List<Proposal> select(List<Workload.Activity> workload, Predicate<IndexCandidate> allowed) {
    Catalog real = catalog;
    workload.stream()
        .filter(activity -> activity.rowsRead() >= MIN_ROWS_READ_A_CALL * activity.calls())
        .limit(MAX_STATEMENTS)
        .forEach(activity -> improve(activity, real, allowed));
    return proposals.stream()
        .map(proposal ->
            proposal.saving(
                -upkeepNanos(proposal.index().kind())
                    * Workload.rowsWritten(workload, proposal.index().table().id())))
        .filter(proposal -> proposal.savedNanos() > 0)
        .sorted(Comparator.comparingDouble(Proposal::savedNanos).reversed())
        .toList();
  }

  private void improve(
      Workload.Activity activity, Catalog real, Predicate<IndexCandidate> allowed) {
    PhysicalPlan original = plans.plan(activity.sample(), real);
    PhysicalPlan plan = proposals.isEmpty() ? original : plans.plan(activity.sample(), catalog);
    if (original == null || plan == null) {
      return;
    }
    double nanosPerCost = activity.nanos() / plans.cost(original);
    credit(Footprint.of(plan), (plans.cost(original) - plans.cost(plan)) * nanosPerCost);
    for (int i = 0; i < MAX_INDEXES_A_STATEMENT; i++) {
      Option best = best(activity, plan, allowed);
      if (best == null) {
        return;
      }
      double before = plans.cost(plan);
      double after = plans.cost(best.plan());
      proposals.add(
          new Proposal(
              best.index(),
              best.name(),
              activity,
              after / before,
              (before - after) * nanosPerCost));
      catalog = best.catalog();
      plan = best.plan();
    }
  }

  /** Adds a saving to the first chosen index that a plan uses. */
  private void credit(Footprint footprint, double nanos) {
    for (int i = 0; i < proposals.size(); i++) {
      Proposal proposal = proposals.get(i);
      if (footprint.uses(proposal.index().table().id(), proposal.name())) {
        proposals.set(i, proposal.saving(nanos));
        return;
      }
    }
  }

  private @Nullable Option best(
      Workload.Activity activity, PhysicalPlan plan, Predicate<IndexCandidate> allowed) {
    Option best = null;
    double bound = plans.cost(plan) * CLEAR_GAIN;
    for (IndexCandidate index : IndexCandidates.of(plan)) {
      check.run();
      if (plans.rows(index.table().id()) < MIN_TABLE_ROWS || !allowed.test(index)) {
        continue;
      }
      String name = index.freeName(catalog);
      Catalog with = plans.after(index.sql(name), catalog);
      PhysicalPlan other = with == null ? null : plans.plan(activity.sample(), with);
      if (with != null
          && other != null
          && Footprint.of(other).uses(index.table().id(), name)
          && plans.cost(other) < bound) {
        best = new Option(index, name, with, other);
        bound = plans.cost(other) * WIDER_GAIN;
      }
    }
    return best;
  }
}

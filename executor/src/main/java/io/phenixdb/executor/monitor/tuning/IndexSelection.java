package io.phenixdb.executor.monitor.tuning;

import static java.util.Objects.requireNonNullElse;

import io.phenixdb.executor.monitor.workload.StatementSample;
import io.phenixdb.planner.advisor.ExistingIndex;
import io.phenixdb.planner.advisor.Footprint;
import io.phenixdb.planner.advisor.IndexCandidate;
import io.phenixdb.planner.advisor.IndexCandidates;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses indexes for a workload greedily. Statements are taken by their total time, and each is
 * planned with the indexes chosen before it. Confined to one thread and used once.
 */
final class IndexSelection {
  /** So many statements are planned for one selection. */
  static final int MAX_STATEMENTS = 50;

  private static final int MAX_INDEXES_A_STATEMENT = 3;

  /** An index with more columns must bring the cost below this share of a narrower one's. */
  private static final double WIDER_GAIN = 0.9;

  private final HypotheticalPlans plans;
  private final Thresholds thresholds;
  private final String suffix;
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
      IndexCandidate index, String name, Activity target, double costShare, double savedNanos) {

    QualifiedName qualifiedName() {
      return new QualifiedName(index.table().name().schema(), name);
    }

    String sql() {
      return index.sql(name);
    }

    String reason() {
      return String.format(
          Locale.ROOT,
          "lowers the estimated cost by %.0f%% of: %s%s",
          Math.floor(100 * (1 - costShare)),
          target.description(),
          index.kind() == IndexCandidate.Kind.APPROXIMATE_VECTOR
              ? "; its results become approximate"
              : "");
    }

    Proposal saving(double moreNanos) {
      return new Proposal(index, name, target, costShare, savedNanos + moreNanos);
    }
  }

  private record Option(IndexCandidate index, String name, Catalog catalog, PhysicalPlan plan) {}

  private record Target(Activity activity, StatementSample sample, double nanosPerCost) {}

  /**
   * A selection that has chosen nothing yet.
   *
   * @param suffix the last word of the indexes' names
   * @param check throws when the caller is cancelled
   */
  IndexSelection(
      HypotheticalPlans plans,
      Thresholds thresholds,
      Catalog catalog,
      String suffix,
      Runnable check) {
    this.thresholds = thresholds;
    this.suffix = suffix;
    this.plans = plans;
    this.catalog = catalog;
    this.check = check;
  }

  /** The statements that read enough rows to profit from an index, the longest first. */
  static Stream<Activity> targets(List<Activity> workload, Thresholds thresholds) {
    return workload.stream()
        .filter(activity -> activity.rowsReadPerCall() >= thresholds.rowsReadPerCall());
  }

  /**
   * The indexes that save more than their upkeep costs, the largest saving first.
   *
   * @param targets the statements to improve
   * @param workload all statements of the same period, for their writes
   * @param allowed takes a candidate and the name that it would get
   */
  List<Proposal> select(
      List<Activity> targets,
      List<Activity> workload,
      BiPredicate<IndexCandidate, String> allowed) {
    Catalog real = catalog;
    targets.forEach(activity -> improve(activity, real, allowed));
    return proposals.stream()
        .map(proposal ->
            proposal.saving(
                -proposal.index().kind().upkeepNanos()
                    * Activity.rowsWritten(workload, proposal.index().table().id())))
        .filter(proposal -> proposal.savedNanos() > thresholds.savedNanos())
        .sorted(Comparator.comparingDouble(Proposal::savedNanos).reversed())
        .toList();
  }

  private void improve(
      Activity activity, Catalog real, BiPredicate<IndexCandidate, String> allowed) {
    StatementSample sample = activity.statement().sample();
    PhysicalPlan original = sample == null ? null : plans.plan(sample, real);
    // A name may mean another table by now, or may have meant a temporary one.
    if (sample == null
        || original == null
        || !activity.footprint().read().containsAll(Footprint.of(original).read())) {
      return;
    }
    boolean changed =
        proposals.stream().anyMatch(one -> activity.footprint().touches(one.index().table().id()));
    PhysicalPlan plan = changed ? plans.plan(sample, catalog) : original;
    if (plan != null) {
      double nanosPerCost = activity.nanos() / plans.cost(original);
      credit(Footprint.of(plan), (plans.cost(original) - plans.cost(plan)) * nanosPerCost);
      addIndexes(new Target(activity, sample, nanosPerCost), plan, allowed);
    }
  }

  private void addIndexes(
      Target target, PhysicalPlan first, BiPredicate<IndexCandidate, String> allowed) {
    PhysicalPlan plan = first;
    for (int i = 0; i < MAX_INDEXES_A_STATEMENT; i++) {
      Option best = best(target.sample(), plan, allowed);
      if (best == null) {
        return;
      }
      double before = plans.cost(plan);
      double after = plans.cost(best.plan());
      double saved = (before - after) * target.nanosPerCost();
      proposals.add(
          new Proposal(best.index(), best.name(), target.activity(), after / before, saved));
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

  /**
   * A plan shows the computed keys of its indexes as hidden columns. Wider indexes with the same
   * keys are found in the plan without those indexes.
   */
  private List<IndexCandidate> candidates(StatementSample sample, PhysicalPlan plan) {
    Footprint footprint = Footprint.of(plan);
    Catalog without = catalog;
    for (long tableId : footprint.read()) {
      if (catalog.table(tableId) instanceof TableDefinition table
          && table.columns().stream().anyMatch(ColumnDefinition::isHidden)) {
        for (ExistingIndex index : ExistingIndex.of(table, catalog)) {
          if (index.isUsedBy(footprint)) {
            without = requireNonNullElse(plans.after(index.dropSql(), without), without);
          }
        }
      }
    }
    PhysicalPlan plain = without.equals(catalog) ? null : plans.plan(sample, without);
    return Stream.concat(Stream.of(plan), Stream.ofNullable(plain))
        .flatMap(each -> IndexCandidates.of(each).stream())
        .distinct()
        .toList();
  }

  private @Nullable Option best(
      StatementSample sample, PhysicalPlan plan, BiPredicate<IndexCandidate, String> allowed) {
    Option best = null;
    double bound = plans.cost(plan) * thresholds.costShare();
    for (IndexCandidate index : candidates(sample, plan)) {
      check.run();
      String name = index.freeName(catalog, suffix);
      if (plans.rows(index.table().id()) < thresholds.tableRows() || !allowed.test(index, name)) {
        continue;
      }
      Catalog with = plans.after(index.sql(name), catalog);
      PhysicalPlan other = with == null ? null : plans.plan(sample, with);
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

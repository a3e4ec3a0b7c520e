package io.phenixdb.planner.optimizer.topn;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.logical.convention.LoweredRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.adapter.search.RankedRows;
import io.phenixdb.planner.optimizer.cost.PlanCost;
import io.phenixdb.planner.optimizer.fact.RowOrder;
import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.storage.column.batch.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/** Plans and costs the rounds of incremental top-N operators. Confined to one query. */
final class RoundPlanner {
  /** The first round must be this many times cheaper than the whole query. */
  private static final double MIN_GAIN = 2;

  /** Below this cost, an index search is used without comparing costs, as it is on one table. */
  private static final double CHEAP_ROUND = 1_000_000;

  /** The nearest rows are taken to come in groups of this size, such as chunks of one document. */
  private static final double ROWS_A_GROUP = 3;

  /** Beyond this share of a table, ranking all rows is cheaper than a search. */
  private static final double MAX_SEARCHED_SHARE = 0.05;

  /** A join is trusted to multiply the first rows at most this many times. */
  private static final double MAX_FANOUT = 10;

  /** A prefix may always grow to this size. */
  private static final double FEW_ROWS = 256;

  /** Times the wanted rows: less than a round grows after one that found nothing. */
  private static final double SHORT_PREFIX = 7.5;

  private final PlanLowering lowering;
  private final Function<RelNode, PhysicalPlan> planning;
  private final PlanCost costs;
  private int sourceCount;

  /** {@code planning} gives the physical plan of a normalized one. */
  RoundPlanner(PlanLowering lowering, Function<RelNode, PhysicalPlan> planning) {
    this.lowering = lowering;
    this.planning = planning;
    this.costs = new PlanCost(lowering.context().statistics());
  }

  /**
   * The sort in rounds, or null if they gain too little.
   *
   * @param keyCount how many leading keys the sources are ordered by
   * @param whole the ordinary plan
   */
  @Nullable PhysicalPlan ifCheaper(
      Rule rule, Sort sort, OrderTrace trace, int keyCount, PhysicalPlan whole) {
    List<SortKey> order = RowOrder.keys(sort);
    List<SourcePlanner> sources = sources(trace, keyCount, order);
    List<AdaptivePlan.OrderedSource> planned = sources.stream().map(this::source).toList();
    boolean searches = sources.stream().anyMatch(source -> source.search() != null);
    double selectivity = selectivity(trace, searches);
    double wanted = Math.max(1, count(sort.fetch) + count(sort.offset));
    // A search that would need many rows is confined to its candidates instead.
    double rows = Math.max(1, searches ? wanted * ROWS_A_GROUP : wanted / selectivity);
    List<RelNode> prefixes = new ArrayList<>();
    double roundCost = 0;
    double wholeCost = costs.of(whole);
    for (int i = 0; i < sources.size(); i++) {
      OrderTrace.Source source = sources.get(i).source();
      PhysicalPlan ordered = planned.get(i).rows();
      prefixes.add(
          LoweredRel.workingTable(
              source.rel(),
              planned.get(i).name(),
              ordered.columns().subList(0, ordered.columns().size() - keyCount),
              rows));
      if (sources.get(i).search() instanceof RankedRows search) {
        wholeCost += Plans.rows(source.rel()) * search.rankCost();
      } else {
        roundCost += sourceCost(ordered, rows);
      }
    }
    PhysicalPlan body = planning.apply(trace.replaced(prefixes));
    roundCost += costs.of(body);
    double gain = wholeCost / roundCost;
    if (gain < MIN_GAIN && !(searches && roundCost < CHEAP_ROUND) && !rule.isForced()) {
      return null;
    }
    long maxRows =
        (long)
            (searches
                ? Math.max(
                    Batch.TARGET_ROWS, Math.min(rows * gain, mostRows(trace) * MAX_SEARCHED_SHARE))
                : Math.max(FEW_ROWS, rows * gain / MIN_GAIN));
    return new AdaptivePlan.IncrementalTopN(
        planned,
        body,
        order,
        lowering.bigint(requireNonNull(sort.fetch)),
        sort.offset == null ? null : lowering.bigint(sort.offset),
        new AdaptivePlan.Prefix(
            keyCount,
            trace.groups() || keyCount < order.size(),
            trace.rejectsNulls(),
            trace.omitsNulls(),
            selectivity,
            maxRows),
        whole,
        lowering.notes(sort));
  }

  /**
   * As {@link #ifCheaper}, for a filter that is costly for each row and whose selectivity is not
   * known. The first round reads only the wanted rows, and there is no second one unless at least a
   * fifth of them pass.
   */
  @Nullable PhysicalPlan whileMostPass(Rule rule, Sort sort, OrderTrace trace, PhysicalPlan whole) {
    if (!(ifCheaper(rule, sort, trace, trace.keyCount(), whole)
        instanceof AdaptivePlan.IncrementalTopN top)) {
      return null;
    }
    AdaptivePlan.Prefix prefix = top.prefix();
    long maxRows = (long) (SHORT_PREFIX * Math.max(1, count(sort.fetch) + count(sort.offset)));
    return new AdaptivePlan.IncrementalTopN(
        top.sources(),
        top.body(),
        top.keys(),
        top.limit(),
        top.offset(),
        new AdaptivePlan.Prefix(
            prefix.keyCount(),
            prefix.needsTies(),
            prefix.rejectsNulls(),
            prefix.omitsNulls(),
            1,
            maxRows),
        top.fallback(),
        top.notes());
  }

  /** An ordered scan stops early, so the estimates of the operators above it do not count. */
  private double sourceCost(PhysicalPlan source, double rows) {
    PhysicalPlan leaf = source;
    while (leaf instanceof PhysicalPlan.Unary unary) {
      leaf = unary.input();
    }
    return leaf instanceof PhysicalPlan.IndexScan scan && scan.order() != null
        ? costs.of(leaf) * Math.max(1, rows / PlanCost.UNKNOWN_LIMIT)
        : costs.of(source);
  }

  private AdaptivePlan.OrderedSource source(SourcePlanner source) {
    return new AdaptivePlan.OrderedSource(
        "$first" + ++sourceCount, source.rows(), source.joins(costs));
  }

  private static double selectivity(OrderTrace trace, boolean searches) {
    double joined =
        trace.sources().stream()
            .mapToDouble(source -> Plans.rows(source.joined()))
            .max()
            .orElseThrow();
    double share = Math.min(joined / mostRows(trace), trace.groups() || searches ? 1 : MAX_FANOUT);
    // A search resumes in the next round, so its first one assumes groups of single rows.
    if (searches) {
      return share;
    }
    // A prefix that is too short costs less than one that is too long.
    return Math.sqrt(share);
  }

  private static double mostRows(OrderTrace trace) {
    return trace.sources().stream()
        .mapToDouble(source -> Plans.rows(source.rel()))
        .max()
        .orElseThrow();
  }

  List<SourcePlanner> sources(OrderTrace trace, int keyCount, List<SortKey> order) {
    return trace.sources().stream()
        .map(source -> new SourcePlanner(source, order.subList(0, keyCount), lowering, planning))
        .toList();
  }

  private static double count(@Nullable RexNode clause) {
    return clause == null
        ? 0
        : clause instanceof RexLiteral literal && literal.getValue() instanceof Number number
            ? number.doubleValue()
            : PlanCost.UNKNOWN_LIMIT;
  }
}

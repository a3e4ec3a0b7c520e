package io.phenixdb.planner.lowering.topn;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.logical.convention.LoweredRel;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.lowering.RelLowering;
import io.phenixdb.planner.optimizer.adapter.search.Rank;
import io.phenixdb.planner.optimizer.adapter.search.RankedRows;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.OptimizerBarrier;
import io.phenixdb.planner.optimizer.cost.PlanCost;
import io.phenixdb.planner.optimizer.rule.PerRowJoin;
import io.phenixdb.planner.optimizer.rule.QueryOptimizer;
import io.phenixdb.planner.optimizer.rule.VolatileCalls;
import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.RepeatUnion;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Uncollect;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.schema.TransientTable;
import org.jspecify.annotations.Nullable;

/**
 * Plans a query, and passes the row goal of each {@code ORDER BY ... LIMIT} in it down to the
 * indexes that have the order, where that is cheaper. Confined to one query.
 *
 * <pre>
 * Sort(t.k, limit 10)           IncrementalTopN(t.k, limit 10)
 *   Join                  =&gt;      w := the first rows of t by k
 *     Scan(t)                     Join
 *     x                             w
 *                                   x
 * </pre>
 */
public final class TopNPlanner {
  /** The first round must be so many times cheaper than the whole query. */
  private static final double MIN_GAIN = 2;

  /** Below this cost, an index search is used without comparing costs, as it is on one table. */
  private static final double CHEAP_ROUND = 1_000_000;

  /** Below this cost, a limit without an order is left as it is. */
  private static final double CHEAP_QUERY = 100_000;

  /** The nearest rows are taken to come in groups of this size, such as chunks of one document. */
  private static final double ROWS_A_GROUP = 3;

  /** Beyond this share of a table, ranking all rows is cheaper than a search. */
  private static final double MAX_SEARCHED_SHARE = 0.05;

  /** A join is trusted to multiply the first rows at most so many times. */
  private static final double MAX_FANOUT = 10;

  /** A prefix may always grow to this size. */
  private static final double FEW_ROWS = 256;

  private final QueryOptimizer optimizer;
  private final RelLowering lowering;
  private final PlanCost costs;
  private int sourceCount;

  /** A planner for one query. */
  public TopNPlanner(QueryOptimizer optimizer, RelLowering lowering) {
    this.optimizer = optimizer;
    this.lowering = lowering;
    this.costs = new PlanCost(lowering.context().statistics());
  }

  /** The physical plan of a normalized query. */
  public PhysicalPlan plan(RelNode query) {
    return lowered(lowering.context().rewrites() ? rewritten(query) : query);
  }

  /** A query of which only one row is read, with that row goal if it has joins or groups. */
  public static RelNode firstRow(RelNode query) {
    return Plans.has(query, Join.class) || Plans.has(query, Aggregate.class)
        ? LogicalSort.create(
            query,
            RelCollations.EMPTY,
            null,
            query.getCluster().getRexBuilder().makeExactLiteral(BigDecimal.ONE))
        : query;
  }

  private PhysicalPlan lowered(RelNode rel) {
    return lowering.lower(optimizer.optimize(rel));
  }

  private RelNode rewritten(RelNode given) {
    List<RelNode> inputs = given.getInputs().stream().map(this::rewritten).toList();
    RelNode rel = inputs.equals(given.getInputs()) ? given : Plans.replaced(given, inputs);
    PhysicalPlan plan =
        rel instanceof Sort sort && sort.fetch != null && canRepeat(sort)
            ? sort.getCollation().getKeys().isEmpty() ? inAnyOrder(sort) : guarded(sort)
            : null;
    return plan == null ? rel : new LoweredRel(rel, plan, plan.notes().estimatedRows());
  }

  /** Whether a plan can be run several times, at a cost that can be estimated. */
  private static boolean canRepeat(Sort sort) {
    return isRelational(sort)
        && !VolatileCalls.areIn(sort)
        && RelOptUtil.getVariablesUsed(sort).isEmpty();
  }

  private static boolean isRelational(RelNode rel) {
    return switch (rel) {
      case TableScan scan ->
          AccessPath.of(scan) != null || scan.getTable().unwrap(TransientTable.class) != null;
      case Project _,
          Filter _,
          Join _,
          Aggregate _,
          Sort _,
          SetOp _,
          Values _,
          Correlate _,
          PerRowJoin _,
          Uncollect _,
          RepeatUnion _,
          OptimizerBarrier _,
          LoweredRel _ ->
          rel.getInputs().stream().allMatch(TopNPlanner::isRelational);
      default -> false;
    };
  }

  /**
   * A limit without an order may take the order of any index, so that a join or an aggregate below
   * it does not have to read all rows before it returns the first. Null if that gains little.
   */
  private @Nullable PhysicalPlan inAnyOrder(Sort limit) {
    RelNode rows =
        limit.getInput() instanceof Project top && !top.containsOver()
            ? top.getInput()
            : limit.getInput();
    // The rows of a sorted subquery keep their order.
    if (!isBlocking(rows) || Plans.has(rows, Sort.class) || Plans.has(rows, LoweredRel.class)) {
      return null;
    }
    for (int column = 0; column < rows.getRowType().getFieldCount(); column++) {
      Sort sort = LogicalSort.create(rows, RelCollations.of(column), limit.offset, limit.fetch);
      OrderTrace trace = new OrderTrace(rows, order(sort));
      if (sources(trace, 1, order(sort)).stream().allMatch(SourcePlanner::hasIndex)) {
        PhysicalPlan whole =
            lowered(LogicalSort.create(rows, RelCollations.EMPTY, limit.offset, limit.fetch));
        PhysicalPlan first =
            costs.of(whole) < CHEAP_QUERY ? null : ifCheaper(sort, trace, 1, whole);
        return first == null || rows.equals(limit.getInput())
            ? first
            : lowering.lower(
                Plans.withInput(
                    limit.getInput(), 0, new LoweredRel(rows, first, Plans.rows(limit))));
      }
    }
    return null;
  }

  private static boolean isBlocking(RelNode rel) {
    return rel instanceof Join
        || rel instanceof Aggregate
        || rel instanceof PerRowJoin
        || (rel instanceof Filter filter && isBlocking(filter.getInput()));
  }

  private @Nullable PhysicalPlan guarded(Sort sort) {
    SearchArguments arguments = new SearchArguments(sort.getCluster().getRexBuilder());
    Sort unified = (Sort) arguments.unified(sort);
    RexNode assumption = arguments.assumption();
    if (assumption == null || isWithoutThreshold(sort)) {
      return incremental(sort);
    }
    PhysicalPlan body = cheapest(unified);
    return new AdaptivePlan.Guard(
        lowering.expression(assumption), body, cheapest(sort), lowering.notes(sort));
  }

  /** Whether a sort reads one table whose filter does not bound a rank. */
  private static boolean isWithoutThreshold(Sort sort) {
    return sort.getInput() instanceof Project project
        && AccessPath.of(project.getInput()) instanceof AccessPath path
        && path.conjuncts().stream().allMatch(conjunct -> Rank.ofThreshold(conjunct) == null);
  }

  private PhysicalPlan cheapest(Sort sort) {
    return incremental(sort) instanceof PhysicalPlan plan ? plan : lowered(sort);
  }

  /** Null if the sort is left as it is. */
  private @Nullable PhysicalPlan incremental(Sort sort) {
    List<SortKey> order = order(sort);
    OrderTrace trace = new OrderTrace(sort.getInput(), order);
    List<SourcePlanner> sources = sources(trace, 1, order);
    SourcePlanner searched =
        sources.stream().filter(source -> source.search() != null).findFirst().orElse(null);
    boolean oneTable = trace.sources().getFirst().route().isEmpty();
    if (searched == null) {
      if (oneTable || sources.stream().noneMatch(SourcePlanner::hasIndex)) {
        return null;
      }
      return lowered(sort) instanceof PhysicalPlan.Sort whole
          ? ifCheaper(sort, trace, trace.keyCount(), whole)
          : null;
    }
    PhysicalPlan whole = lowered(sort);
    boolean searchesAlready =
        searches(whole, requireNonNull(searched.search()).unbounded().table());
    if (searchesAlready && oneTable) {
      return null;
    }
    if (!searchesAlready
        && lowering.context().exactSearch()
        && sources.stream()
            .anyMatch(
                source -> source.search() instanceof RankedRows search && search.isApproximate())) {
      return whole instanceof PhysicalPlan.Sort all
          ? new PhysicalPlan.Sort(
              all.input(),
              all.keys(),
              all.limit(),
              all.offset(),
              all.columns(),
              lowering.notes(sort, "exact: a vector index is not used, because exact_search is on"))
          : null;
    }
    RelNode narrow =
        new RankPushdown(requireNonNull(searched.rank()).call()).rewritten(sort.getInput());
    return ifCheaper(sort, new OrderTrace(narrow, order), 1, whole);
  }

  private static boolean searches(PhysicalPlan plan, TableDefinition table) {
    return (plan instanceof PhysicalPlan.FilteredSearch search
            && search.limit() != null
            && search.table().id() == table.id()
            && !(plan instanceof PhysicalPlan.VectorSearch vectors && vectors.index() == null))
        || (plan instanceof PhysicalPlan.Unary unary && searches(unary.input(), table));
  }

  private @Nullable PhysicalPlan ifCheaper(
      Sort sort, OrderTrace trace, int keyCount, PhysicalPlan whole) {
    List<SortKey> order = order(sort);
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
    PhysicalPlan body = lowered(trace.replaced(prefixes));
    roundCost += costs.of(body);
    double gain = wholeCost / roundCost;
    if (gain < MIN_GAIN && !(searches && roundCost < CHEAP_ROUND)) {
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
            selectivity,
            maxRows),
        whole,
        lowering.notes(sort));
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
    if (searches) {
      return trace.groups() ? share / ROWS_A_GROUP : share;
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

  private List<SourcePlanner> sources(OrderTrace trace, int keyCount, List<SortKey> order) {
    return trace.sources().stream()
        .map(source ->
            new SourcePlanner(source, order.subList(0, keyCount), lowering, this::lowered))
        .toList();
  }

  private static List<SortKey> order(Sort sort) {
    return sort.getCollation().getFieldCollations().stream().map(RelLowering::sortKey).toList();
  }

  private static double count(@Nullable RexNode clause) {
    return clause == null
        ? 0
        : clause instanceof RexLiteral literal && literal.getValue() instanceof Number number
            ? number.doubleValue()
            : PlanCost.UNKNOWN_LIMIT;
  }
}

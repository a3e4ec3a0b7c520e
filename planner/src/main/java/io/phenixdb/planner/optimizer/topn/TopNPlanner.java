package io.phenixdb.planner.optimizer.topn;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import io.phenixdb.planner.logical.convention.LoweredRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.optimizer.adapter.search.Rank;
import io.phenixdb.planner.optimizer.adapter.search.RankedRows;
import io.phenixdb.planner.optimizer.adapter.search.Threshold;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.text.MatchesByRow;
import io.phenixdb.planner.optimizer.cost.PlanCost;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.LimitPushdown;
import io.phenixdb.planner.optimizer.fact.OperatorFacts;
import io.phenixdb.planner.optimizer.fact.RowOrder;
import io.phenixdb.planner.optimizer.rule.PerRowJoin;
import io.phenixdb.planner.optimizer.rule.QueryOptimizer;
import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.storage.catalog.TableDefinition;
import java.math.BigDecimal;
import java.util.List;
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
  /** Below this cost, a limit without an order is left as it is. */
  private static final double CHEAP_QUERY = 100_000;

  private static final String KEPT_EXACT =
      "exact: a vector index is not used, because the session asks for exact searches";

  private final QueryOptimizer optimizer;
  private final PlanLowering lowering;
  private final PlanCost costs;
  private final RoundPlanner rounds;

  /** A planner for one query. */
  public TopNPlanner(QueryOptimizer optimizer, PlanLowering lowering) {
    this.optimizer = optimizer;
    this.lowering = lowering;
    this.costs = new PlanCost(lowering.context().statistics());
    this.rounds = new RoundPlanner(lowering, this::lowered);
  }

  /** The physical plan of a normalized query. */
  public PhysicalPlan plan(RelNode query) {
    return lowered(rewritten(query));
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
            ? sort.getCollation().getKeys().isEmpty()
                ? Rule.LIMIT_IN_INDEX_ORDER.attempt(() -> inAnyOrder(sort))
                : inOrder(sort)
            : null;
    return plan == null
        ? rel
        : new LoweredRel(rel, OperatorFacts.claimed(plan, rel), plan.notes().estimatedRows());
  }

  /** Whether a plan can be run several times, at a cost that can be estimated. */
  private static boolean canRepeat(Sort sort) {
    return isRelational(sort) && !Dependence.isVolatile(sort) && !Dependence.readsOuterRow(sort);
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
        limit.getInput() instanceof Project top && LimitPushdown.passes(top)
            ? top.getInput()
            : limit.getInput();
    // The rows of a sorted subquery keep their order.
    if (!isBlocking(rows) || Plans.has(rows, Sort.class) || Plans.has(rows, LoweredRel.class)) {
      return null;
    }
    for (int column = 0; column < rows.getRowType().getFieldCount(); column++) {
      Sort sort = LogicalSort.create(rows, RelCollations.of(column), limit.offset, limit.fetch);
      OrderTrace trace = new OrderTrace(rows, RowOrder.keys(sort));
      if (rounds.sources(trace, 1, RowOrder.keys(sort)).stream()
          .allMatch(SourcePlanner::hasIndex)) {
        PhysicalPlan whole =
            lowered(LogicalSort.create(rows, RelCollations.EMPTY, limit.offset, limit.fetch));
        PhysicalPlan first =
            costs.of(whole) < CHEAP_QUERY && !Rule.LIMIT_IN_INDEX_ORDER.isForced()
                ? null
                : rounds.ifCheaper(Rule.LIMIT_IN_INDEX_ORDER, sort, trace, 1, whole);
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

  private @Nullable PhysicalPlan inOrder(Sort sort) {
    if (Rule.QUERY_DIMENSION.attempt(() -> withDimensions(sort)) instanceof PhysicalPlan plan) {
      return plan;
    }
    return guarded(sort);
  }

  /** Null unless the dimension of a query vector lets an index serve the sort. */
  private @Nullable PhysicalPlan withDimensions(Sort sort) {
    Sort completed = QueryDimensions.completed(sort);
    if (completed.equals(sort)) {
      return null;
    }
    PhysicalPlan whole = lowered(sort);
    PhysicalPlan plan = requireNonNullElseGet(guarded(completed), () -> lowered(completed));
    if (!canSearch(plan) || canSearch(whole)) {
      return null;
    }
    return lowering.context().keepsNestedSearchesExact() ? keptExact(sort, whole) : plan;
  }

  private @Nullable PhysicalPlan guarded(Sort sort) {
    return Rule.SEARCH_ARGUMENT.attempt(() -> underAssumptions(sort)) instanceof PhysicalPlan plan
        ? plan
        : incremental(sort);
  }

  /** Null if no assumption about parameters is needed. */
  private @Nullable PhysicalPlan underAssumptions(Sort sort) {
    SearchArguments arguments = new SearchArguments(sort.getCluster().getRexBuilder());
    Sort unified = arguments.unified(sort);
    RexNode assumption = arguments.assumption();
    boolean ranks = sort.getInput() instanceof Project top && top.containsOver();
    if (assumption == null || (!ranks && !arguments.hasWeights() && isWithoutThreshold(unified))) {
      return null;
    }
    // A window may have the order of the sort now, and then needs only its first rows.
    PhysicalPlan body = ranks ? plan(optimizer.normalize(unified)) : cheapest(unified);
    return new AdaptivePlan.Guard(
        lowering.expression(assumption), body, cheapest(sort), lowering.notes(sort));
  }

  /** Whether a sort reads one table whose filter does not bound a rank. */
  private static boolean isWithoutThreshold(Sort sort) {
    return sort.getInput() instanceof Project project
        && AccessPath.of(project.getInput()) instanceof AccessPath path
        && Threshold.conjuncts(path.filter(), sort.getCluster().getRexBuilder()).stream()
            .allMatch(conjunct -> Rank.ofThreshold(conjunct) == null);
  }

  private PhysicalPlan cheapest(Sort sort) {
    return incremental(sort) instanceof PhysicalPlan plan ? plan : lowered(sort);
  }

  /** Null if the sort is left as it is. */
  private @Nullable PhysicalPlan incremental(Sort sort) {
    List<SortKey> order = RowOrder.keys(sort);
    OrderTrace trace = new OrderTrace(sort.getInput(), order);
    List<SourcePlanner> sources = rounds.sources(trace, 1, order);
    if (sources.stream().anyMatch(source -> source.search() != null)) {
      return searching(sort, trace);
    }
    if (trace.isOfOneTable()
        && Rule.MATCHES_IN_KEY_ORDER.attempt(() -> matchesInKeyOrder(sort))
            instanceof PhysicalPlan plan) {
      return plan;
    }
    if (trace.isOfOneTable() || sources.stream().noneMatch(SourcePlanner::hasIndex)) {
      return restated(sort, trace);
    }
    return Rule.INCREMENTAL_TOP_N.attempt(() ->
        lowered(sort) instanceof PhysicalPlan.Sort whole
            ? rounds.ifCheaper(Rule.INCREMENTAL_TOP_N, sort, trace, trace.keyCount(), whole)
            : null);
  }

  /** Null unless a page of text matches is sorted by an indexed key of their table. */
  private @Nullable PhysicalPlan matchesInKeyOrder(Sort sort) {
    if (!(MatchesByRow.of(sort.getInput(), lowering) instanceof RelNode rows)) {
      return null;
    }
    OrderTrace trace = new OrderTrace(rows, RowOrder.keys(sort));
    return rounds.sources(trace, 1, RowOrder.keys(sort)).stream().allMatch(SourcePlanner::hasIndex)
            && lowered(sort) instanceof PhysicalPlan.Sort whole
        ? rounds.whileMostPass(Rule.MATCHES_IN_KEY_ORDER, sort, trace, whole)
        : null;
  }

  /** A search of an equivalent query, where the trace has ended above the tables. Else null. */
  private @Nullable PhysicalPlan restated(Sort sort, OrderTrace trace) {
    if (QueryRow.lateral(sort, trace) instanceof Correlate join) {
      return Rule.QUERY_ROW.attempt(() -> forQueryRow(sort, trace, join));
    }
    return searching(sort, trace.continued(ExtremeSplit::of).pastOuterJoins(optimizer::normalize));
  }

  private @Nullable PhysicalPlan forQueryRow(Sort sort, OrderTrace trace, Correlate join) {
    PhysicalPlan whole = lowered(sort);
    boolean staysKnnJoin =
        canSearch(whole)
            && (lowering.context().keepsNestedSearchesExact() || !QueryRow.selectsRows(trace));
    PhysicalPlan forRow = staysKnnJoin ? null : lowering.forOneRow(join, whole);
    if (forRow == null || !canSearch(forRow)) {
      return null;
    }
    return lowering.context().keepsNestedSearchesExact() ? keptExact(sort, whole) : forRow;
  }

  /** Null if no search has the order of a sort, or if it is not worth it. */
  private @Nullable PhysicalPlan searching(Sort sort, OrderTrace trace) {
    List<SourcePlanner> sources = rounds.sources(trace, 1, RowOrder.keys(sort));
    SourcePlanner searched =
        sources.stream().filter(source -> source.search() != null).findFirst().orElse(null);
    if (searched == null) {
      return null;
    }
    PhysicalPlan whole = lowered(sort);
    boolean searchesAlready =
        searches(whole, requireNonNull(searched.search()).unbounded().table());
    if (searchesAlready && trace.isOfOneTable()) {
      return null;
    }
    if (!searchesAlready
        && lowering.context().keepsNestedSearchesExact()
        && sources.stream()
            .anyMatch(
                source -> source.search() instanceof RankedRows search && search.isApproximate())) {
      return keptExact(sort, whole);
    }
    RankPushdown pushdown = new RankPushdown(requireNonNull(searched.rank()).call());
    return Rule.INCREMENTAL_SEARCH.attempt(() ->
        rounds.ifCheaper(
            Rule.INCREMENTAL_SEARCH,
            sort,
            trace.rewritten(rows -> pushdown.rewritten(withFiltersAtTables(rows))),
            1,
            whole));
  }

  /**
   * A join condition on the row of the query vector becomes a filter or a threshold of a search.
   */
  private RelNode withFiltersAtTables(RelNode rows) {
    RelNode inlined = Lineage.withConstantsInJoins(rows);
    return inlined.equals(rows) ? rows : optimizer.normalize(inlined);
  }

  /** The ordinary plan, with the reason for EXPLAIN. */
  private @Nullable PhysicalPlan keptExact(Sort sort, PhysicalPlan whole) {
    return whole instanceof PhysicalPlan.Sort all
        ? new PhysicalPlan.Sort(
            all.input(),
            all.keys(),
            all.limit(),
            all.offset(),
            all.columns(),
            lowering.notes(sort, KEPT_EXACT))
        : null;
  }

  /** Whether a plan searches an index, or would without {@code exact_search}. */
  private static boolean canSearch(PhysicalPlan plan) {
    return plan.notes().remarks().contains(KEPT_EXACT)
        || (plan instanceof PhysicalPlan.FilteredSearch search && searches(plan, search.table()))
        || plan.inputs().stream().anyMatch(TopNPlanner::canSearch);
  }

  private static boolean searches(PhysicalPlan plan, TableDefinition table) {
    return (plan instanceof PhysicalPlan.FilteredSearch search
            && search.limit() != null
            && search.table().id() == table.id()
            && !(plan instanceof PhysicalPlan.VectorSearch vectors && vectors.index() == null))
        || (plan instanceof PhysicalPlan.Unary unary && searches(unary.input(), table));
  }
}

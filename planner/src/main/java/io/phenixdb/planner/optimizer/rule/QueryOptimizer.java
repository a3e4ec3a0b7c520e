package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.adapter.pgm.GraphTrimmer;
import io.phenixdb.planner.optimizer.adapter.pgm.PgmRules;
import io.phenixdb.planner.optimizer.adapter.rpi.NearestNeighborJoinRule;
import io.phenixdb.planner.optimizer.adapter.rpi.SearchedColumnsRule;
import io.phenixdb.planner.optimizer.adapter.rpi.VectorRangeRule;
import io.phenixdb.planner.optimizer.adapter.rpi.VectorSearchRel;
import io.phenixdb.planner.optimizer.adapter.rpi.VectorTopKRule;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScans;
import io.phenixdb.planner.optimizer.adapter.text.MatchedColumns;
import io.phenixdb.planner.optimizer.adapter.text.TextMatchRule;
import io.phenixdb.planner.optimizer.adapter.text.TextTopKRule;
import io.phenixdb.planner.optimizer.joinorder.JoinReordering;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.Contexts;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.rules.CoreRules;
import org.apache.calcite.rel.rules.JoinPushExpressionsRule;
import org.apache.calcite.rel.rules.ProjectMergeRule;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.tools.RelBuilderFactory;

/**
 * The fixed program of rewrites between a bound query and its lowering.
 *
 * <ol>
 *   <li>EXISTS and IN become semi-joins; other correlated subqueries become lateral joins; lateral
 *       nearest-neighbour queries become kNN joins
 *   <li>decorrelation, where it keeps the result
 *   <li>filters go down, projections merge, unused columns go away
 *   <li>searches of vectors and texts, and graph expansions, are recognised
 *   <li>inner joins get the order that is estimated to be cheapest
 *   <li>foreign servers get the parts that they compute
 *   <li>aggregates go below joins where that is estimated to be cheaper
 *   <li>tables get their access paths
 * </ol>
 */
public final class QueryOptimizer {
  /**
   * Leaves a projection that picks columns of a table where it is: merged into the one above, the
   * table would be read whole.
   */
  private static final RelBuilderFactory UNMERGED =
      RelBuilder.proto(Contexts.of(RelBuilder.Config.DEFAULT.withBloat(-1)));

  /** Merges projections above a vector search. */
  private static final RelOptRule SEARCH_PROJECT_MERGE =
      ProjectMergeRule.Config.DEFAULT
          .withOperandSupplier(above ->
              above
                  .operand(Project.class)
                  .oneInput(below ->
                      below
                          .operand(Project.class)
                          .oneInput(search -> search.operand(VectorSearchRel.class).anyInputs())))
          .toRule();

  /** Computes the operands of a join condition below the join, where they are not plain columns. */
  private static final RelOptRule JOIN_PUSH_EXPRESSIONS =
      JoinPushExpressionsRule.Config.DEFAULT
          .withOperandSupplier(
              join -> join.operand(Join.class).predicate(QueryOptimizer::computes).anyInputs())
          .toRule();

  private final PlanningContext context;
  private final List<RelOptRule> graphRules;
  private final PlanLowering lowering;
  private final UnaryOperator<RelNode> pushdown;

  /**
   * An optimizer for one query.
   *
   * @param graphRules rules of the graph adapter
   * @param pushdown hands the parts that foreign servers compute over to them
   */
  public QueryOptimizer(
      PlanLowering lowering, List<RelOptRule> graphRules, UnaryOperator<RelNode> pushdown) {
    this.context = lowering.context();
    this.lowering = lowering;
    this.graphRules = List.copyOf(graphRules);
    this.pushdown = pushdown;
  }

  /** Steps 1 to 3, which do not depend on costs. */
  public RelNode normalize(RelNode query) {
    RelNode rel = decorrelated(KeptOrder.of(query), UNMERGED.create(query.getCluster(), null));
    if (!context.rewrites()) {
      return rel;
    }
    rel = pushDown(rel.accept(new CommonFactors()));
    rel = rel.accept(new EmptyBranches());
    RelNode implied = rel.accept(new ImpliedFilters()).accept(new NullRejectingJoins());
    rel = implied.equals(rel) ? rel : pushDown(implied);
    return Rules.apply(pruned(rel), new FirstPlacesRule(), new RowNumberLimitRule());
  }

  /** A plan without the columns that nothing reads. */
  public static RelNode pruned(RelNode plan) {
    // The trimmer drops columns that a correlated side still reads.
    RelNode rel =
        Plans.has(plan, Correlate.class)
            ? plan
            : new ColumnPruner(UNMERGED.create(plan.getCluster(), null)).trim(plan);
    return TreeRewriter.apply(rel, CoreRules.FILTER_PROJECT_TRANSPOSE, CoreRules.PROJECT_REMOVE);
  }

  /** The remaining steps, for a normalized plan. The leaves of the result are access paths. */
  public RelNode optimize(RelNode plan) {
    if (!context.rewrites()) {
      return SegmentScans.gather(pushdown.apply(Rules.apply(plan, graphRules)));
    }
    RelBuilder builder = UNMERGED.create(plan.getCluster(), null);
    RelNode rel = Rules.apply(plan, new VectorTopKRule(lowering), new VectorRangeRule(context));
    rel = Rules.apply(rel, new TextTopKRule(context), new TextMatchRule(context));
    rel = Rules.apply(rel, SEARCH_PROJECT_MERGE, new SearchedColumnsRule());
    rel = Rules.apply(rel, graphRules);
    rel = Rules.apply(rel, PgmRules.finishingRules());
    rel = new GraphTrimmer(builder).trimGraphs(rel);
    rel = rel.accept(new DistinctOperands());
    rel = new JoinReordering().reorder(rel).accept(new WantedGroups()).accept(new WantedPaths());
    return SegmentScans.gather(pushdown.apply(rel).accept(new EagerAggregation()));
  }

  /** Subqueries as joins: what every query needs. */
  private RelNode decorrelated(RelNode plan, RelBuilder builder) {
    RelNode rel =
        NestedQueries.areIn(plan) ? withoutSubqueries(plan, builder) : prepared(plan, builder);
    // Of two filters that read one outer row the decorrelator would forget that it is one.
    rel = Rules.apply(rel, JOIN_PUSH_EXPRESSIONS, CoreRules.FILTER_MERGE);
    // A search for each outer row is made for those alone that a condition leaves.
    rel = Rules.apply(rel, CoreRules.FILTER_CORRELATE);
    rel = Rules.apply(rel, new NearestNeighborJoinRule(context, true));
    if (!Plans.has(rel, Correlate.class)) {
      return rel;
    }
    rel = context.rewrites() ? PerRowJoin.extracted(rel, lowering) : rel;
    rel = Rules.apply(rel, new NearestNeighborJoinRule(context, false));
    rel = PlacedScan.placed(AggregateColumns.hide(OrderedAggregates.hide(rel)));
    rel = new LateralJoins(builder).decorrelated(rel);
    return PlacedScan.replaced(OrderedAggregates.reveal(AggregateColumns.reveal(rel)));
  }

  private RelNode withoutSubqueries(RelNode plan, RelBuilder builder) {
    RelNode rel =
        new NestedQueries(query -> preparedWithSubqueries(query, builder))
            .rewritten(ExplicitOrders.of(plan));
    rel = Rules.apply(rel, new SemiJoinRule()).accept(new PassedValues());
    return Rules.apply(
        OnlyRows.checked(rel, builder),
        CoreRules.FILTER_SUB_QUERY_TO_CORRELATE,
        CoreRules.PROJECT_SUB_QUERY_TO_CORRELATE,
        CoreRules.JOIN_SUB_QUERY_TO_CORRELATE);
  }

  private RelNode prepared(RelNode query, RelBuilder builder) {
    return VolatileBarrier.placed(query.accept(new MatchedColumns(context.catalog())))
        .accept(new SimplifiedConditions())
        .accept(new ConstantGroups(builder));
  }

  private RelNode preparedWithSubqueries(RelNode query, RelBuilder builder) {
    return prepared(query.accept(new GuardedSubqueries()), builder)
        .accept(new JoinSubqueries())
        .accept(new LateralAggregates())
        .accept(new OperandSubqueries())
        .accept(new RowMembership());
  }

  private static boolean computes(Join join) {
    return !RelOptUtil.conjunctions(join.getCondition()).stream()
        .allMatch(conjunct ->
            conjunct instanceof RexCall call
                && call.getOperands().stream().allMatch(RexInputRef.class::isInstance));
  }

  private static RelNode pushDown(RelNode plan) {
    return TreeRewriter.apply(
        plan,
        CoreRules.FILTER_INTO_JOIN,
        CoreRules.JOIN_CONDITION_PUSH,
        CoreRules.FILTER_PROJECT_TRANSPOSE,
        new FilterPushdownRule(),
        new FilterBelowGroups(),
        CoreRules.FILTER_MERGE,
        CoreRules.PROJECT_MERGE,
        CoreRules.PROJECT_REMOVE,
        CoreRules.AGGREGATE_REMOVE,
        CoreRules.UNION_MERGE);
  }
}

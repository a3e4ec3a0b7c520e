package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.adapter.pgm.DistinctPathEnds;
import io.phenixdb.planner.optimizer.adapter.pgm.GraphTrimmer;
import io.phenixdb.planner.optimizer.adapter.pgm.PgmRules;
import io.phenixdb.planner.optimizer.adapter.rpi.NearestNeighborJoinRule;
import io.phenixdb.planner.optimizer.adapter.rpi.SearchedColumnsRule;
import io.phenixdb.planner.optimizer.adapter.rpi.VectorRangeRule;
import io.phenixdb.planner.optimizer.adapter.rpi.VectorSearchRel;
import io.phenixdb.planner.optimizer.adapter.rpi.VectorTopKRule;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScans;
import io.phenixdb.planner.optimizer.adapter.text.TextMatchRule;
import io.phenixdb.planner.optimizer.adapter.text.TextTopKRule;
import io.phenixdb.planner.optimizer.fact.NestedQueries;
import io.phenixdb.planner.optimizer.joinorder.JoinReordering;
import io.phenixdb.planner.optimizer.joinorder.PatternKeys;
import io.phenixdb.planner.optimizer.joinorder.PatternOrder;
import io.phenixdb.planner.optimizer.joinorder.SelfJoins;
import io.phenixdb.planner.optimizer.pass.Passes;
import io.phenixdb.planner.optimizer.pass.Rewrite;
import io.phenixdb.planner.optimizer.pass.Rules;
import io.phenixdb.planner.optimizer.pass.TreeRewriter;
import io.phenixdb.planner.plan.verification.Rule;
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
 *   <li>searches of vectors and texts are recognised; graph patterns start at their cheapest end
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

  private static final Rewrite MERGE_FILTERS =
      new Rewrite(Rule.MERGE_FILTERS, CoreRules.FILTER_MERGE);
  private static final Rewrite REMOVE_PROJECT =
      new Rewrite(Rule.REMOVE_PROJECT, CoreRules.PROJECT_REMOVE);

  private final PlanningContext context;
  private final List<Rewrite> graphRules;
  private final PlanLowering lowering;
  private final UnaryOperator<RelNode> pushdown;

  /**
   * An optimizer for one query.
   *
   * @param graphRules rules of the graph adapter
   * @param pushdown hands the parts that foreign servers compute over to them
   */
  public QueryOptimizer(
      PlanLowering lowering, List<Rewrite> graphRules, UnaryOperator<RelNode> pushdown) {
    this.context = lowering.context();
    this.lowering = lowering;
    this.graphRules = List.copyOf(graphRules);
    this.pushdown = pushdown;
  }

  /** Steps 1 to 3, which do not depend on costs. */
  public RelNode normalize(RelNode query) {
    RelNode rel = Passes.run(Rule.UNUSED_SORT, query, KeptOrder::of);
    rel = decorrelated(rel, UNMERGED.create(query.getCluster(), null));
    rel = pushDown(Passes.visit(Rule.COMMON_FACTOR, rel, new CommonFactors()));
    rel = Passes.visit(Rule.EMPTY_BRANCH, rel, new EmptyBranches());
    RelNode implied = Passes.visit(Rule.IMPLIED_FILTER, rel, new ImpliedFilters());
    implied = Passes.visit(Rule.NULL_REJECTING_JOIN, implied, new NullRejectingJoins());
    rel = implied.equals(rel) ? rel : pushDown(implied);
    return Rules.apply(
        pruned(rel),
        new Rewrite(Rule.FIRST_PLACES, new FirstPlacesRule()),
        new Rewrite(Rule.ROW_NUMBER_LIMIT, new RowNumberLimitRule()));
  }

  /** A plan without the columns that nothing reads. */
  public static RelNode pruned(RelNode plan) {
    // The trimmer drops columns that a correlated side still reads.
    RelNode rel =
        Plans.has(plan, Correlate.class)
            ? plan
            : Passes.run(
                Rule.PRUNE_COLUMNS,
                plan,
                new ColumnPruner(UNMERGED.create(plan.getCluster(), null))::trim);
    return TreeRewriter.apply(rel, FilterBelowProject.REWRITE, REMOVE_PROJECT);
  }

  /** The remaining steps, for a normalized plan. The leaves of the result are access paths. */
  public RelNode optimize(RelNode plan) {
    RelNode rel =
        context.catalog().graphs().isEmpty()
            ? withoutSelfJoins(withSearches(plan))
            : withPatterns(plan);
    rel = Rules.apply(rel, graphRules);
    rel = Rules.apply(rel, PgmRules.finishingRules());
    rel =
        Passes.run(
            Rule.PRUNE_GRAPH_COLUMNS,
            rel,
            new GraphTrimmer(UNMERGED.create(plan.getCluster(), null))::trimGraphs);
    rel = Passes.visit(Rule.DISTINCT_OPERAND, rel, new DistinctOperands());
    rel = Passes.run(Rule.JOIN_ORDER, rel, new JoinReordering()::reorder);
    rel = Passes.visit(Rule.WANTED_GROUPS, rel, new WantedGroups());
    rel = Passes.run(Rule.FOREIGN_PUSHDOWN, rel, pushdown);
    return SegmentScans.gather(Passes.visit(Rule.EAGER_AGGREGATION, rel, new EagerAggregation()));
  }

  private RelNode withPatterns(RelNode plan) {
    RelNode rel = Passes.run(Rule.DISTINCT_PATH_ENDS, plan, DistinctPathEnds::rewrite);
    rel = withSearches(Passes.run(Rule.PATTERN_KEYS, rel, new PatternKeys(lowering)::rewrite));
    rel = withoutSelfJoins(Rules.apply(rel, PgmRules.wholePatternRules(context)));
    return Passes.run(Rule.PATTERN_ORDER, rel, new PatternOrder(context)::reorder);
  }

  private static RelNode withoutSelfJoins(RelNode plan) {
    return Passes.run(Rule.SELF_JOIN, plan, SelfJoins::removed);
  }

  private RelNode withSearches(RelNode plan) {
    RelNode rel =
        Rules.apply(
            plan,
            new Rewrite(Rule.VECTOR_TOP_K, new VectorTopKRule(lowering)),
            new Rewrite(Rule.VECTOR_RANGE, new VectorRangeRule(context)));
    rel =
        Rules.apply(
            rel,
            new Rewrite(Rule.TEXT_TOP_K, new TextTopKRule(lowering)),
            new Rewrite(Rule.TEXT_MATCH, new TextMatchRule(lowering)));
    return Rules.apply(
        rel,
        new Rewrite(Rule.MERGE_PROJECTS, SEARCH_PROJECT_MERGE),
        new Rewrite(Rule.SEARCHED_COLUMNS, new SearchedColumnsRule()));
  }

  /** Turns subqueries into lateral joins, and those into ordinary joins where that is valid. */
  private RelNode decorrelated(RelNode plan, RelBuilder builder) {
    RelNode rel = NestedQueries.areIn(plan) ? withoutSubqueries(plan, builder) : prepared(plan);
    // Of two filters that read one outer row the decorrelator would forget that it is one.
    rel = Rules.apply(rel, new Rewrite(Rule.JOIN_EXPRESSION, JOIN_PUSH_EXPRESSIONS), MERGE_FILTERS);
    if (!Plans.has(rel, Correlate.class)) {
      return rel;
    }
    // A search for each outer row is made for those alone that a condition leaves.
    rel = Rules.apply(rel, new Rewrite(Rule.FILTER_BELOW_LATERAL_JOIN, CoreRules.FILTER_CORRELATE));
    rel =
        Rules.apply(
            rel,
            new Rewrite(Rule.NEAREST_NEIGHBOR_JOIN, new NearestNeighborJoinRule(context, true)));
    rel = Passes.run(Rule.PER_ROW_JOIN, rel, each -> PerRowJoin.extracted(each, lowering));
    rel =
        Rules.apply(
            rel,
            new Rewrite(Rule.NEAREST_NEIGHBOR_JOIN, new NearestNeighborJoinRule(context, false)));
    rel = Passes.visit(Rule.LATERAL_ROLLUP, rel, new LateralRollups());
    return Passes.run(Rule.DECORRELATION, rel, LateralJoins::decorrelated);
  }

  private RelNode withoutSubqueries(RelNode plan, RelBuilder builder) {
    RelNode rel =
        Plans.has(plan, Correlate.class)
            ? Passes.run(Rule.LATERAL_VALUES, plan, LateralValues::of)
            : plan;
    rel = Passes.run(Rule.EXPLICIT_ORDER, rel, ExplicitOrders::of);
    if (!context.catalog().graphs().isEmpty()) {
      rel = Passes.run(Rule.DISTINCT_PATH_ENDS, rel, DistinctPathEnds::rewriteSubqueries);
    }
    rel = new NestedQueries(this::preparedWithSubqueries).rewritten(rel);
    rel = Rules.apply(rel, new Rewrite(Rule.SEMI_JOIN, new SemiJoinRule()));
    rel = Passes.visit(Rule.PASSED_VALUE, rel, new PassedValues());
    return Rules.apply(
        Passes.run(Rule.ONLY_ROW, rel, each -> OnlyRows.checked(each, builder)),
        new Rewrite(Rule.SUBQUERY_TO_LATERAL_JOIN, CoreRules.FILTER_SUB_QUERY_TO_CORRELATE),
        new Rewrite(Rule.SUBQUERY_TO_LATERAL_JOIN, CoreRules.PROJECT_SUB_QUERY_TO_CORRELATE),
        new Rewrite(Rule.SUBQUERY_TO_LATERAL_JOIN, CoreRules.JOIN_SUB_QUERY_TO_CORRELATE));
  }

  private RelNode prepared(RelNode query) {
    RelNode rel = Passes.run(Rule.VOLATILE_BARRIER, query, VolatileCalls::protect);
    return Passes.visit(Rule.SIMPLIFY_CONDITION, rel, new SimplifiedConditions());
  }

  private RelNode preparedWithSubqueries(RelNode query) {
    RelNode rel = prepared(Passes.visit(Rule.GUARDED_SUBQUERY, query, new GuardedSubqueries()));
    rel = Passes.visit(Rule.JOIN_SUBQUERY, rel, new JoinSubqueries());
    rel = Passes.visit(Rule.OPERAND_SUBQUERY, rel, new OperandSubqueries());
    return Passes.visit(Rule.ROW_MEMBERSHIP, rel, new RowMembership());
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
        new Rewrite(Rule.FILTER_INTO_JOIN, CoreRules.FILTER_INTO_JOIN),
        new Rewrite(Rule.JOIN_CONDITION_PUSHDOWN, CoreRules.JOIN_CONDITION_PUSH),
        FilterBelowProject.REWRITE,
        new Rewrite(Rule.FILTER_PUSHDOWN, new FilterPushdownRule()),
        new Rewrite(Rule.FILTER_BELOW_GROUPS, new FilterBelowGroups()),
        MERGE_FILTERS,
        new Rewrite(Rule.MERGE_PROJECTS, CoreRules.PROJECT_MERGE),
        REMOVE_PROJECT,
        new Rewrite(Rule.REMOVE_AGGREGATE, CoreRules.AGGREGATE_REMOVE),
        new Rewrite(Rule.MERGE_UNIONS, CoreRules.UNION_MERGE));
  }
}

package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.catalog.builtin.VectorFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.convention.NestedQueries;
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
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScans;
import io.phenixdb.planner.optimizer.adapter.text.TextMatchRule;
import io.phenixdb.planner.optimizer.adapter.text.TextTopKRule;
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
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.Contexts;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rel.core.Union;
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
 *
 * <p>A step is skipped, and its classes are not loaded, if the plan lacks what it rewrites.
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

  private static final Rewrite FILTER_PUSHDOWN =
      new Rewrite(Rule.FILTER_PUSHDOWN, new FilterPushdownRule());
  private static final Rewrite FILTER_BELOW_GROUPS =
      new Rewrite(Rule.FILTER_BELOW_GROUPS, new FilterBelowGroups());

  private final PlanningContext context;
  private final Supplier<List<Rewrite>> graphRules;
  private final PlanLowering lowering;
  private final UnaryOperator<RelNode> pushdown;

  /**
   * An optimizer for one query.
   *
   * @param graphRules gives the rules of the graph adapter and of table functions
   * @param pushdown hands the parts that foreign servers compute over to them
   */
  public QueryOptimizer(
      PlanLowering lowering, Supplier<List<Rewrite>> graphRules, UnaryOperator<RelNode> pushdown) {
    this.context = lowering.context();
    this.lowering = lowering;
    this.graphRules = graphRules;
    this.pushdown = pushdown;
  }

  /** Steps 1 to 3, which do not depend on costs. */
  public RelNode normalize(RelNode query) {
    RelNode rel =
        Plans.has(query, Sort.class) ? Passes.run(Rule.UNUSED_SORT, query, KeptOrder::of) : query;
    rel = decorrelated(rel);
    rel = pushDown(Passes.visit(Rule.COMMON_FACTOR, rel, new CommonFactors()));
    if (Plans.has(rel, Union.class)) {
      rel = Passes.visit(Rule.EMPTY_BRANCH, rel, new EmptyBranches());
    }
    RelNode implied = Passes.visit(Rule.IMPLIED_FILTER, rel, new ImpliedFilters());
    implied = Passes.visit(Rule.NULL_REJECTING_JOIN, implied, new NullRejectingJoins());
    rel = pruned(implied.equals(rel) ? rel : pushDown(implied));
    return hasWindows(rel)
        ? Rules.apply(
            rel,
            new Rewrite(Rule.FIRST_PLACES, new FirstPlacesRule()),
            new Rewrite(Rule.ROW_NUMBER_LIMIT, new RowNumberLimitRule()))
        : rel;
  }

  private static boolean hasWindows(RelNode plan) {
    return Plans.any(plan, rel -> rel instanceof Project project && project.containsOver());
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
    return TreeRewriter.apply(rel, FilterBelowProject.REWRITE, CalciteRules.REMOVE_PROJECT);
  }

  /** The remaining steps, for a normalized plan. The leaves of the result are access paths. */
  public RelNode optimize(RelNode plan) {
    RelNode rel =
        context.catalog().graphs().isEmpty()
            ? withoutSelfJoins(withSearches(plan))
            : withPatterns(plan);
    if (!context.catalog().graphs().isEmpty() || Plans.has(rel, TableFunctionScan.class)) {
      rel = Rules.apply(Rules.apply(rel, graphRules.get()), PgmRules.finishingRules());
      rel =
          Passes.run(
              Rule.PRUNE_GRAPH_COLUMNS,
              rel,
              new GraphTrimmer(UNMERGED.create(plan.getCluster(), null))::trimGraphs);
    }
    if (Plans.has(rel, SetOp.class)) {
      rel = Passes.visit(Rule.DISTINCT_OPERAND, rel, new DistinctOperands());
    }
    boolean joins = Plans.has(rel, Join.class);
    if (joins) {
      rel = Passes.run(Rule.JOIN_ORDER, rel, new JoinReordering()::reorder);
    }
    boolean groups = joins && (Plans.has(rel, Aggregate.class) || hasWindows(rel));
    if (groups) {
      rel = Passes.visit(Rule.WANTED_GROUPS, rel, new WantedGroups());
    }
    rel = Passes.run(Rule.FOREIGN_PUSHDOWN, rel, pushdown);
    return SegmentScans.gather(
        groups ? Passes.visit(Rule.EAGER_AGGREGATION, rel, new EagerAggregation()) : rel);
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
    RelNode rel = plan;
    if (Plans.calls(rel, VectorFunction.class)) {
      rel =
          Rules.apply(
              rel,
              new Rewrite(Rule.VECTOR_TOP_K, new VectorTopKRule(lowering)),
              new Rewrite(Rule.VECTOR_RANGE, new VectorRangeRule(context)));
    }
    if (Plans.any(rel, this::readsIndexedTexts)) {
      rel =
          Rules.apply(
              rel,
              new Rewrite(Rule.TEXT_TOP_K, new TextTopKRule(lowering)),
              new Rewrite(Rule.TEXT_MATCH, new TextMatchRule(lowering)));
    }
    return Plans.has(rel, VectorSearchRel.class)
        ? Rules.apply(
            rel,
            new Rewrite(Rule.MERGE_PROJECTS, SEARCH_PROJECT_MERGE),
            new Rewrite(Rule.SEARCHED_COLUMNS, new SearchedColumnsRule()))
        : rel;
  }

  private boolean readsIndexedTexts(RelNode rel) {
    return rel.getInputs().isEmpty()
        && AccessPath.of(rel) instanceof AccessPath path
        && !context.catalog().textIndexesOf(path.table().id()).isEmpty();
  }

  /** Turns subqueries into lateral joins, and those into ordinary joins where that is valid. */
  private RelNode decorrelated(RelNode plan) {
    RelNode rel = NestedQueries.areIn(plan) ? withoutSubqueries(plan) : prepared(plan);
    // Of two filters that read one outer row the decorrelator would forget that it is one.
    rel =
        Rules.apply(
            rel,
            new Rewrite(Rule.JOIN_EXPRESSION, JOIN_PUSH_EXPRESSIONS),
            CalciteRules.MERGE_FILTERS);
    if (!Plans.has(rel, Correlate.class)) {
      return rel;
    }
    // A search for each outer row is made for those alone that a condition leaves.
    rel = Rules.apply(rel, CalciteRules.Rare.FILTER_BELOW_LATERAL_JOIN);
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

  private RelNode withoutSubqueries(RelNode plan) {
    RelBuilder builder = UNMERGED.create(plan.getCluster(), null);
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
        CalciteRules.Rare.SUBQUERY_TO_LATERAL_JOIN);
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
        CalciteRules.FILTER_INTO_JOIN,
        CalciteRules.JOIN_CONDITION_PUSHDOWN,
        FilterBelowProject.REWRITE,
        FILTER_PUSHDOWN,
        FILTER_BELOW_GROUPS,
        CalciteRules.MERGE_FILTERS,
        CalciteRules.MERGE_PROJECTS,
        CalciteRules.REMOVE_PROJECT,
        CalciteRules.REMOVE_AGGREGATE,
        CalciteRules.MERGE_UNIONS);
  }
}

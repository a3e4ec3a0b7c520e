package io.phenixdb.planner.optimizer.adapter.pgm;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.plan.physical.PathSpecification;
import io.phenixdb.planner.rewrite.graph.PathExpandFunction;
import io.phenixdb.storage.index.pgm.path.PathSearch;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.RelOptUtil.InputFinder;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.logical.LogicalTableFunctionScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Searches for one path between two vertices instead of all, where only the ends of paths are read
 * and duplicates do not change the result.
 *
 * <pre>
 * Aggregate(DISTINCT b.id)            Aggregate(DISTINCT b.id)
 *   Join                      =&gt;        Join
 *     ALL paths                           ANY path
 * </pre>
 *
 * <p>Duplicates do not matter below DISTINCT, MIN, MAX and the set operations without ALL, on the
 * right of a semi-join or an anti-join, and below LIMIT 1. Stateless.
 */
public final class DistinctPathEnds {
  private static final Set<AggregateFunction> IDEMPOTENT =
      EnumSet.of(
          AggregateFunction.MIN,
          AggregateFunction.MAX,
          AggregateFunction.EVERY,
          AggregateFunction.ANY_TRUE,
          AggregateFunction.BIT_AND,
          AggregateFunction.BIT_OR);

  private DistinctPathEnds() {}

  /** The plan with such searches. */
  public static RelNode rewrite(RelNode plan) {
    return PathSource.isIn(plan) ? rewrite(plan, all(plan), false) : plan;
  }

  /** The same for the subqueries of IN, before they become joins that count their rows. */
  public static RelNode rewriteSubqueries(RelNode plan) {
    return Rewrites.everywhere(
        plan,
        new RexShuttle() {
          @Override
          public RexNode visitSubQuery(RexSubQuery written) {
            RexSubQuery subquery = (RexSubQuery) super.visitSubQuery(written);
            RelNode rows =
                subquery.isA(SqlKind.IN)
                    ? rewrite(subquery.rel, all(subquery.rel), true)
                    : subquery.rel;
            return rows.equals(subquery.rel) ? subquery : subquery.clone(rows);
          }
        });
  }

  /**
   * Rewrites the searches in a subplan.
   *
   * @param read the columns that matter above it
   * @param asSet whether only the distinct values of those columns matter
   */
  private static RelNode rewrite(RelNode rel, ImmutableBitSet read, boolean asSet) {
    if (rel instanceof LogicalTableFunctionScan scan && asSet) {
      return withOnePath(scan, read);
    }
    List<RelNode> inputs =
        switch (rel) {
          case Aggregate aggregate -> List.of(below(aggregate));
          case Project project when !project.containsOver() && isDeterministic(project) -> {
            List<RexNode> values = read.asList().stream().map(project.getProjects()::get).toList();
            yield List.of(rewrite(project.getInput(), InputFinder.bits(values, null), asSet));
          }
          case Filter filter when isPlain(filter.getCondition()) ->
              List.of(
                  rewrite(
                      filter.getInput(),
                      read.union(InputFinder.bits(filter.getCondition())),
                      asSet));
          case Sort sort -> List.of(below(sort, read, asSet));
          case LogicalJoin join when isPlain(join.getCondition()) ->
              sides(
                  join,
                  join.getJoinType(),
                  read.union(InputFinder.bits(join.getCondition())),
                  asSet);
          case Correlate join when !Dependence.isVolatile(join.getRight()) ->
              sides(join, join.getJoinType(), read.union(join.getRequiredColumns()), asSet);
          case Union union when union.all -> each(rel, input -> rewrite(input, read, asSet));
          case SetOp operation -> each(rel, input -> rewrite(input, all(input), !operation.all));
          default -> each(rel, input -> rewrite(input, all(input), false));
        };
    return inputs.equals(rel.getInputs()) ? rel : Plans.replaced(rel, inputs);
  }

  private static List<RelNode> each(RelNode rel, UnaryOperator<RelNode> change) {
    return rel.getInputs().stream().map(change).toList();
  }

  private static ImmutableBitSet all(RelNode rel) {
    return ImmutableBitSet.range(rel.getRowType().getFieldCount());
  }

  private static boolean isDeterministic(Project project) {
    return project.getProjects().stream().allMatch(DistinctPathEnds::isPlain);
  }

  /** A subquery could be volatile, or read columns through a correlation variable. */
  private static boolean isPlain(RexNode expression) {
    return RexUtil.isDeterministic(expression) && RexUtil.SubQueryFinder.find(expression) == null;
  }

  private static RelNode below(Aggregate aggregate) {
    return rewrite(
        aggregate.getInput(),
        ImmutableBitSet.of(RelOptUtil.getAllFields(aggregate)),
        aggregate.getAggCallList().stream().allMatch(DistinctPathEnds::ignoresDuplicates));
  }

  private static boolean ignoresDuplicates(AggregateCall call) {
    return call.isDistinct()
        || (call.getAggregation() instanceof AggregateOperator operator
            && IDEMPOTENT.contains(operator.function()));
  }

  private static RelNode below(Sort sort, ImmutableBitSet read, boolean asSet) {
    boolean firstRow =
        sort.fetch instanceof RexLiteral count
            && count.getValue() instanceof Number rows
            && rows.doubleValue() == 1
            && sort instanceof LogicalSort;
    return rewrite(
        sort.getInput(),
        read.union(ImmutableBitSet.of(sort.getCollation().getKeys())),
        sort.offset == null && (firstRow || (asSet && sort.fetch == null)));
  }

  private static List<RelNode> sides(
      RelNode join, JoinRelType type, ImmutableBitSet read, boolean asSet) {
    RelNode left = join.getInput(0);
    RelNode right = join.getInput(1);
    int width = left.getRowType().getFieldCount();
    boolean existence = type == JoinRelType.SEMI || type == JoinRelType.ANTI;
    ImmutableBitSet ofRight = read.except(all(left)).shift(-width);
    return List.of(
        rewrite(left, read.intersect(all(left)), asSet),
        rewrite(right, ofRight, asSet || existence));
  }

  private static RelNode withOnePath(LogicalTableFunctionScan scan, ImmutableBitSet read) {
    if (!(scan.getCall() instanceof RexCall call
        && call.getOperator() instanceof PathExpandFunction function)) {
      return scan;
    }
    PathSpecification path = function.path();
    int ends = function.columns().source().size() + function.columns().destination().size();
    boolean isReducible =
        switch (path.selector()) {
          case ALL -> path.maxHops() > 2; // up to there, both searches read the same edges
          case ALL_SHORTEST, ANY_K, SHORTEST_K -> true;
          case ANY, ANY_SHORTEST -> false;
          case CHEAPEST_K -> false; // it does not follow edges with a NULL cost
        };
    // Long paths under a mode can take an enumeration for each destination instead of one for all.
    boolean isHard =
        path.selector() == PathSearch.Selector.ALL
            && path.mode() != PathSearch.Mode.WALK
            && path.minHops() > 2;
    if (!isReducible
        || isHard
        || read.intersects(ImmutableBitSet.range(ends, ends + 1 + path.outputs().size()))) {
      return scan;
    }
    PathExpandFunction any =
        new PathExpandFunction(function.graph(), path.withOnePath(), function.columns());
    return scan.copy(
        scan.getTraitSet(),
        scan.getInputs(),
        scan.getCluster().getRexBuilder().makeCall(call.getType(), any, call.getOperands()),
        scan.getElementType(),
        scan.getRowType(),
        scan.getColumnMappings());
  }
}

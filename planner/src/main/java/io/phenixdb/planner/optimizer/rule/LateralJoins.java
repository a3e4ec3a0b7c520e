package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.pass.TreeRewriter;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Turns lateral joins into ordinary joins with the right side for all outer values together, from
 * the outermost join inwards. A join stays as it is unless {@link Decorrelation} allows the change,
 * and the plan stays small enough. Stateless.
 */
final class LateralJoins {
  /** A domain repeats the left side with its own domains, so each one can double a plan. */
  private static final int MAX_REPEATED_OPERATORS = 200;

  private LateralJoins() {}

  /** The plan without the lateral joins that can be decorrelated. */
  static RelNode decorrelated(RelNode plan) {
    if (plan instanceof Correlate join) {
      return decorrelated(
          join.copy(join.getTraitSet(), List.of(decorrelated(join.getLeft()), join.getRight())));
    }
    List<RelNode> inputs = plan.getInputs().stream().map(LateralJoins::decorrelated).toList();
    return inputs.equals(plan.getInputs()) ? plan : Plans.replaced(plan, inputs);
  }

  /** A join whose left side is done. */
  private static RelNode decorrelated(Correlate given) {
    ImmutableBitSet read =
        RelOptUtil.correlationColumns(given.getCorrelationId(), given.getRight());
    if (read.isEmpty()) {
      return product(given.getLeft(), given.getJoinType(), decorrelated(given.getRight()));
    }
    Correlate join = requiring(given, read);
    if (Dependence.readsOuterRow(join)
        || !Decorrelation.isValid(join)
        || (operators(join.getLeft()) > MAX_REPEATED_OPERATORS && usesDomain(join))) {
      return join.copy(join.getTraitSet(), List.of(join.getLeft(), decorrelated(join.getRight())));
    }
    RelNode joins = decorrelated(OuterDomain.withExactDomain(join, LateralJoins::unnested));
    return TreeRewriter.apply(
        OuterDomain.withoutEarlierJoins(joins),
        FilterBelowProject.REWRITE,
        CalciteRules.FILTER_INTO_JOIN,
        CalciteRules.MERGE_PROJECTS,
        CalciteRules.REMOVE_PROJECT);
  }

  /** The size of a plan as a tree, in which a shared part counts for each of its places. */
  private static int operators(RelNode plan) {
    return 1 + plan.getInputs().stream().mapToInt(LateralJoins::operators).sum();
  }

  private static Correlate requiring(Correlate join, ImmutableBitSet columns) {
    return join.copy(
        join.getTraitSet(),
        join.getLeft(),
        join.getRight(),
        join.getCorrelationId(),
        columns,
        join.getJoinType());
  }

  /** Whether the decorrelated form of a join reads its left side a second time. */
  static boolean usesDomain(Correlate join) {
    ImmutableBitSet read = RelOptUtil.correlationColumns(join.getCorrelationId(), join.getRight());
    return read.isEmpty()
        || occurrences(
                join.getLeft(),
                OuterDomain.withExactDomain(requiring(join, read), LateralJoins::unnested))
            != 1;
  }

  private static int occurrences(RelNode part, RelNode plan) {
    return plan.equals(part)
        ? 1
        : plan.getInputs().stream().mapToInt(input -> occurrences(part, input)).sum();
  }

  private static RelNode unnested(Correlate join) {
    // A condition on the outer row is worth most where it reaches a table.
    RelNode right =
        TreeRewriter.apply(
            join.getRight(),
            CalciteRules.MERGE_FILTERS,
            FilterBelowProject.REWRITE,
            CalciteRules.FILTER_INTO_JOIN,
            CalciteRules.Rare.FILTER_BELOW_LATERAL_JOIN);
    return Plans.leadingColumns(joined(new Unnesting(join, right), join, right), join);
  }

  /**
   * The left side joined with a part of the right side, and then other columns. An aggregate
   * without groups has a row for each left row, so its outer join needs no domain.
   */
  private static RelNode joined(Unnesting unnesting, Correlate join, RelNode right) {
    int width = join.getLeft().getRowType().getFieldCount();
    if (right instanceof Aggregate aggregate && aggregate.hasEmptyGroup()) {
      return unnesting.reads(aggregate)
          ? unnesting.totalFor(join.getLeft(), join.getRequiredColumns().asList(), aggregate)
          : product(join.getLeft(), JoinRelType.INNER, aggregate);
    }
    if (right instanceof Project project
        && !project.containsOver()
        && isTotal(project.getInput())) {
      RelNode rows = joined(unnesting, join, project.getInput());
      List<RexNode> columns = Plans.columns(rows);
      List<RexNode> values = new ArrayList<>(columns.subList(0, width));
      RexShuttle outer =
          unnesting.outerValues(key -> columns.get(join.getRequiredColumns().nth(key)));
      project.getProjects().forEach(value -> values.add(RexUtil.shift(value, width).accept(outer)));
      return Plans.project(rows, values, null);
    }
    return unnesting.joinedTo(
        join.getLeft(), join.getRequiredColumns().asList(), join.getJoinType(), right);
  }

  private static RelNode product(RelNode left, JoinRelType type, RelNode right) {
    return Plans.join(left, type, right, left.getCluster().getRexBuilder().makeLiteral(true));
  }

  private static boolean isTotal(RelNode rel) {
    return rel instanceof Project project
        ? !project.containsOver() && isTotal(project.getInput())
        : rel instanceof Aggregate aggregate && aggregate.hasEmptyGroup();
  }
}

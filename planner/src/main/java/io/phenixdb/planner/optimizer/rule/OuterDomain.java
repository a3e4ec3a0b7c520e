package io.phenixdb.planner.optimizer.rule;

import static java.util.Objects.requireNonNullElseGet;

import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.logical.convention.NestedQueries;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.EqualValues;
import io.phenixdb.planner.optimizer.fact.Failure;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Makes decorrelation compute a right side for exactly the outer values, where that matters.
 *
 * <p>The domain of a lateral join is the set of distinct outer values. {@link Unnesting} makes one
 * of all values that are equal. If the right side equates each outer column with one of its own, it
 * omits the domain, and computes the right side for all of its own values. A further column in the
 * domain prevents both:
 *
 * <ul>
 *   <li>the text of each outer column whose equal values the right side can tell apart
 *   <li>otherwise, if the right side may fail for some rows, a copy of an outer column
 * </ul>
 *
 * <p>Stateless.
 */
final class OuterDomain {
  private OuterDomain() {}

  /** Rewrites a join after giving its domain the further columns that it needs. */
  static RelNode withExactDomain(Correlate join, Function<Correlate, RelNode> rewrite) {
    RelNode right = SelectedRows.computedFirst(join.getRight());
    List<RexNode> further = furtherColumns(join, right);
    if (further.isEmpty()) {
      return rewrite.apply(join);
    }
    List<RexNode> left = Plans.columns(join.getLeft());
    int width = left.size();
    List<String> names = new ArrayList<>(join.getLeft().getRowType().getFieldNames());
    for (RexNode column : further) {
      names.add("$domain" + left.size());
      left.add(column);
    }
    RelNode wider =
        rewrite.apply(
            join.copy(
                join.getTraitSet(),
                Plans.project(join.getLeft(), left, names),
                right,
                join.getCorrelationId(),
                join.getRequiredColumns().union(ImmutableBitSet.range(width, left.size())),
                join.getJoinType()));
    List<RexNode> columns = Plans.columns(wider);
    columns.subList(width, left.size()).clear();
    return Plans.projectAs(wider, columns, join);
  }

  private static List<RexNode> furtherColumns(Correlate join, RelNode right) {
    List<RexNode> columns = Plans.columns(join.getLeft());
    ImmutableBitSet distinguished = EqualValues.distinguishedBy(right, join.getCorrelationId());
    if (!distinguished.isEmpty()) {
      return distinguished.asList().stream().map(i -> text(columns.get(i), join)).toList();
    }
    return Decorrelation.anyDependent(right, OuterDomain::mayFail)
        ? List.of(columns.get(RelOptUtil.correlationColumns(join.getCorrelationId(), right).nth(0)))
        : List.of();
  }

  private static RexNode text(RexNode value, RelNode owner) {
    RexBuilder builder = owner.getCluster().getRexBuilder();
    RelDataType type =
        ((PhenixTypeFactory) builder.getTypeFactory())
            .of(DataType.VARCHAR, value.getType().isNullable());
    // The console's notation writes 24 hours as one day.
    return builder.makeCall(
        type, new BuiltinOperator(ValueFunction.POSTGRES_TEXT, type), List.of(value));
  }

  /** Whether an operator may fail for rows that the outer row selects. */
  private static boolean mayFail(RelNode rel) {
    boolean selected = rel.getInputs().stream().anyMatch(Dependence::readsOuterRow);
    return switch (rel) {
      case Project project ->
          selected && Failure.forSomeRows(project).isAtLeast(Failure.ON_OVERFLOW);
      case Filter filter ->
          RelOptUtil.conjunctions(filter.getCondition()).stream()
              .anyMatch(term -> mayFail(term, selected || SelectedRows.isGuarded(term)));
      case Join join -> mayFail(join.getCondition(), selected);
      // Overflow does not count: most subqueries have some arithmetic.
      case Correlate join ->
          Dependence.readsOuterRow(join.getLeft())
              && NestedQueries.anyCall(
                  join.getRight(), call -> Failure.ofCall(call) == Failure.POSSIBLE);
      case Aggregate aggregate ->
          aggregate.getAggCallList().stream()
              .anyMatch(call -> Failure.ofAggregate(call.getAggregation()) == Failure.POSSIBLE);
      default -> false;
    };
  }

  /** Without a domain, a condition is computed with the inner values in place of the outer ones. */
  private static boolean mayFail(RexNode condition, boolean readsSelectedRows) {
    Failure failure =
        readsSelectedRows ? Failure.forSomeRows(condition) : Failure.overOuterValues(condition);
    return failure.isAtLeast(Failure.ON_OVERFLOW);
  }

  /**
   * A decorrelated plan whose domains do not read the subqueries that were joined before. With
   * them, each further subquery would double the plan.
   */
  static RelNode withoutEarlierJoins(RelNode plan) {
    return Rewrites.bottomUp(
        plan,
        rel ->
            rel instanceof Aggregate distinct
                    && distinct.getAggCallList().isEmpty()
                    && Aggregate.isSimple(distinct)
                    && source(distinct.getInput(), columns(distinct)) instanceof RelNode values
                ? LogicalAggregate.create(
                    Plans.projectAs(values, Plans.columns(values), distinct),
                    List.of(),
                    ImmutableBitSet.range(distinct.getGroupCount()),
                    null,
                    List.of())
                : rel);
  }

  private static List<RexNode> columns(Aggregate distinct) {
    return distinct.getGroupSet().asList().stream()
        .map(Plans.columns(distinct.getInput())::get)
        .toList();
  }

  /** Some values of a plan, read from below its left joins; null if no join can be left out. */
  private static @Nullable RelNode source(RelNode rel, List<RexNode> values) {
    if (rel instanceof Project project && !project.containsOver()) {
      return source(project.getInput(), RelOptUtil.pushPastProject(values, project));
    }
    if (rel instanceof Join join
        && join.getJoinType() == JoinRelType.LEFT
        && RelOptUtil.InputFinder.bits(values, null).length()
            <= join.getLeft().getRowType().getFieldCount()) {
      return requireNonNullElseGet(
          source(join.getLeft(), values), () -> Plans.project(join.getLeft(), values, null));
    }
    return null;
  }
}

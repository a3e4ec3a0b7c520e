package io.phenixdb.planner.optimizer.topn;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Retyping;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.rel.LateralRel;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.fact.LimitPushdown;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AsofJoin;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/**
 * An expression over an operator's output, restated over the one input that it comes from. The
 * operator makes each of its rows from one row of that input, whatever other rows the input has.
 */
record Lineage(int input, RexNode value) {

  /** Null if the operator is not of that kind, or the value comes from no such input. */
  static @Nullable Lineage of(RelNode rel, RexNode value) {
    return switch (rel) {
      case Filter _ -> new Lineage(0, value);
      case OptimizerBarrier barrier when !barrier.isMaterialized() -> new Lineage(0, value);
      case Sort sort when sort.fetch == null && sort.offset == null -> new Lineage(0, value);
      case Project project when LimitPushdown.passes(project) ->
          new Lineage(0, RelOptUtil.pushPastProject(value, project));
      case Correlate _, LateralRel _ -> ofSide(rel, 0, value);
      case Join join when !(join instanceof AsofJoin) -> ofJoin(join, value);
      default -> null;
    };
  }

  private static @Nullable Lineage ofJoin(Join join, RexNode given) {
    RexNode value = withConstants(join, given);
    if (!join.getJoinType().generatesNullsOnLeft()
        && ofSide(join, 0, value) instanceof Lineage left) {
      return left;
    }
    return join.getJoinType().generatesNullsOnRight() ? null : ofSide(join, 1, value);
  }

  /** A plan whose inner joins have constants in their conditions instead of constant columns. */
  static RelNode withConstantsInJoins(RelNode plan) {
    return Rewrites.bottomUp(
        plan,
        rel ->
            rel instanceof Join join
                ? Plans.withCondition(join, condition -> withConstants(join, condition))
                : rel);
  }

  private static RexNode withConstants(Join join, RexNode value) {
    return value.accept(
        Rewrites.columns(
            column -> Objects.requireNonNullElse(constant(join, column.getIndex()), column)));
  }

  private static @Nullable Lineage ofSide(RelNode join, int side, RexNode value) {
    int width = join.getInput(0).getRowType().getFieldCount();
    return RelOptUtil.InputFinder.bits(value).allMatch(field -> (field < width ? 0 : 1) == side)
        ? new Lineage(side, RexUtil.shift(value, -side * width))
        : null;
  }

  /**
   * The constant in a column, such as the query vector of {@code WITH q AS (SELECT ?)}; or null.
   */
  private static @Nullable RexNode constant(RelNode rel, int field) {
    if (rel instanceof Join join && join.getJoinType() == JoinRelType.INNER) {
      int width = join.getLeft().getRowType().getFieldCount();
      return field < width
          ? constant(join.getLeft(), field)
          : constant(join.getRight(), field - width);
    }
    if (!(rel instanceof Project project) || project.containsOver()) {
      return null;
    }
    RexNode value = project.getProjects().get(field);
    return value instanceof RexInputRef column
        ? constant(project.getInput(), column.getIndex())
        : RexUtil.isConstant(value) ? value : null;
  }

  /**
   * An operator with one more column, which is added at the table that a value comes from.
   *
   * @param atTable appends the column to an access path, given the value over that path
   * @return null if the column cannot be passed up
   */
  static @Nullable RelNode appended(
      RelNode rel, RexNode value, BiFunction<RelNode, RexNode, RelNode> atTable) {
    if (AccessPath.of(rel) != null) {
      return atTable.apply(rel, value);
    }
    if (rel instanceof Union union && union.all) {
      List<RelNode> inputs =
          union.getInputs().stream()
              .flatMap(input -> Stream.ofNullable(appended(input, retyped(value, input), atTable)))
              .toList();
      return inputs.size() < union.getInputs().size()
          ? null
          : union.copy(union.getTraitSet(), inputs);
    }
    if (rel instanceof Correlate
        || rel instanceof LateralRel
        || !(of(rel, value) instanceof Lineage from)
        || !(appended(rel.getInput(from.input), from.value, atTable) instanceof RelNode input)) {
      return null;
    }
    return switch (rel) {
      case Project project ->
          Plans.project(
              input,
              plus(project.getProjects(), Plans.columns(input).getLast()),
              plus(project.getRowType().getFieldNames(), "$" + project.getProjects().size()));
      case Join join when from.input == 0 -> withWiderLeft(join, input);
      case Join join -> Plans.join(join.getLeft(), join.getJoinType(), input, join.getCondition());
      default -> rel.copy(rel.getTraitSet(), List.of(input));
    };
  }

  private static RelNode withWiderLeft(Join join, RelNode left) {
    int width = join.getLeft().getRowType().getFieldCount();
    RelNode wider =
        Plans.join(
            left,
            join.getJoinType(),
            join.getRight(),
            RexUtil.shift(join.getCondition(), width, 1));
    List<RexNode> columns = Plans.columns(wider);
    columns.add(columns.remove(width));
    return Plans.project(
        wider, columns, plus(join.getRowType().getFieldNames(), "$" + (columns.size() - 1)));
  }

  /** An expression over the same columns of another operator, where more or fewer may be NULL. */
  static RexNode retyped(RexNode value, RelNode input) {
    List<RexNode> columns = Plans.columns(input);
    return value.accept(
        new Retyping(input.getCluster().getTypeFactory()) {
          @Override
          public RexNode visitInputRef(RexInputRef column) {
            return columns.get(column.getIndex());
          }
        });
  }

  static <T> List<T> plus(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }
}

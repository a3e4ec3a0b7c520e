package io.phenixdb.planner.optimizer.rule;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeUtil;

/**
 * Copies the comparisons of a join key with constants to the other side, where that is a grouped
 * query. Pushed down, they save computing groups that no row would join.
 *
 * <pre>
 * Join(a.year = b.year)            Join(a.year = b.year)
 *   Filter(year = 2000)      =&gt;      Filter(year = 2000)
 *     a                                a
 *   Aggregate(by year) b             Filter(year = 2000)
 *                                      Aggregate(by year) b
 * </pre>
 */
final class ImpliedFilters extends RelHomogeneousShuttle {
  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    if (!(rel instanceof Join join)) {
      return rel;
    }
    JoinRelType type = join.getJoinType();
    RelNode left = join.getLeft();
    RelNode right = join.getRight();
    if (type == JoinRelType.INNER || type == JoinRelType.RIGHT) {
      left = filtered(join, 0);
    }
    if (type == JoinRelType.INNER || type == JoinRelType.LEFT || type == JoinRelType.SEMI) {
      right = filtered(join, 1);
    }
    return left.equals(join.getLeft()) && right.equals(join.getRight())
        ? rel
        : join.copy(join.getTraitSet(), List.of(left, right));
  }

  private static RelNode filtered(Join join, int side) {
    RelNode input = join.getInput(side);
    if (!isGrouped(input)) {
      return input;
    }
    RexBuilder builder = join.getCluster().getRexBuilder();
    int width = join.getLeft().getRowType().getFieldCount();
    List<RexNode> implied = new ArrayList<>();
    for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
      if (conjunct.isA(SqlKind.EQUALS)
          && ((RexCall) conjunct).getOperands().getFirst() instanceof RexInputRef a
          && ((RexCall) conjunct).getOperands().getLast() instanceof RexInputRef b
          && a.getIndex() < width != b.getIndex() < width
          && SqlTypeUtil.equalSansNullability(builder.getTypeFactory(), a.getType(), b.getType())) {
        int[] fields = {
          Math.min(a.getIndex(), b.getIndex()), Math.max(a.getIndex(), b.getIndex()) - width
        };
        RexNode key = builder.makeInputRef(input, fields[side]);
        if (comparisons(input, fields[side]).isEmpty()) {
          for (RexCall known : comparisons(join.getInput(1 - side), fields[1 - side])) {
            implied.add(builder.makeCall(known.getOperator(), key, known.getOperands().getLast()));
          }
        }
      }
    }
    return implied.isEmpty()
        ? input
        : LogicalFilter.create(input, RexUtil.composeConjunction(builder, implied));
  }

  private static boolean isGrouped(RelNode rel) {
    return rel instanceof Aggregate
        || ((rel instanceof Project || rel instanceof Filter) && isGrouped(rel.getInput(0)));
  }

  /** Comparisons {@code field op constant} that hold wherever the field is not NULL. */
  private static List<RexCall> comparisons(RelNode rel, int field) {
    return switch (rel) {
      case Filter filter -> {
        List<RexCall> all = new ArrayList<>(comparisons(filter.getInput(), field));
        for (RexNode conjunct : RelOptUtil.conjunctions(filter.getCondition())) {
          if ((conjunct.isA(SqlKind.BINARY_COMPARISON) || conjunct.isA(SqlKind.SEARCH))
              && ((RexCall) conjunct).getOperands().getFirst() instanceof RexInputRef column
              && column.getIndex() == field
              && isConstant(((RexCall) conjunct).getOperands().getLast())) {
            all.add((RexCall) conjunct);
          }
        }
        yield all;
      }
      case Project project when project.getProjects().get(field) instanceof RexInputRef below ->
          comparisons(project.getInput(), below.getIndex());
      case Aggregate aggregate when field < aggregate.getGroupCount() ->
          comparisons(aggregate.getInput(), aggregate.getGroupSet().nth(field));
      case Join join -> {
        int width = join.getLeft().getRowType().getFieldCount();
        yield field < width
            ? comparisons(join.getLeft(), field)
            : comparisons(join.getRight(), field - width);
      }
      default -> List.of();
    };
  }

  private static boolean isConstant(RexNode node) {
    return node.isA(SqlKind.LITERAL) || node.isA(SqlKind.DYNAMIC_PARAM);
  }
}

package io.phenixdb.planner.optimizer.rule;

import com.google.common.collect.ImmutableSet;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Takes subqueries out of join conditions, so that they occur only in filters and select lists:
 *
 * <pre>
 * Join(a = b AND b IN (SELECT ...))        Join(a = b)
 *   l                               =&gt;       l
 *   r                                        Filter(b IN (SELECT ...))
 *                                              r
 * </pre>
 *
 * <ul>
 *   <li>a condition on one input filters it, unless the join keeps all rows of that input; then it
 *       becomes a column that the join compares
 *   <li>a condition on both inputs filters what an inner join gives
 *   <li>an outer join with such a condition becomes a lateral one, whose right side has all
 *       conditions; of a full join that is not supported
 * </ul>
 */
final class JoinSubqueries extends RelHomogeneousShuttle {

  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    // A join keeps its variable when its subquery is simplified away.
    return rel instanceof Join join
            && (RexUtil.SubQueryFinder.find(join.getCondition()) != null
                || !join.getVariablesSet().isEmpty())
        ? rewritten(join)
        : rel;
  }

  private static RelNode rewritten(Join join) {
    RexBuilder rex = join.getCluster().getRexBuilder();
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    JoinRelType type = join.getJoinType();
    Side left = new Side(join, join.getLeft(), 0, type.generatesNullsOnRight());
    Side right = new Side(join, join.getRight(), leftWidth, type.generatesNullsOnLeft());
    List<RexNode> compared = new ArrayList<>();
    List<RexNode> above = new ArrayList<>();
    for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
      ImmutableBitSet fields = RowReferences.fields(conjunct, join.getVariablesSet());
      if (RexUtil.SubQueryFinder.find(conjunct) == null) {
        compared.add(conjunct);
      } else if (fields.length() <= leftWidth) {
        left.conditions.add(conjunct);
      } else if (fields.nth(0) >= leftWidth) {
        right.conditions.add(conjunct);
      } else if (type == JoinRelType.INNER) {
        above.add(conjunct);
      } else {
        return lateral(join);
      }
    }
    RelNode joined = joined(join, left, right, compared);
    return above.isEmpty()
        ? joined
        : LogicalFilter.create(
            joined,
            RexUtil.composeConjunction(rex, above),
            ImmutableSet.copyOf(join.getVariablesSet()));
  }

  /** Joins the inputs by the other conditions and by columns that those on one input became. */
  private static RelNode joined(Join join, Side left, Side right, List<RexNode> compared) {
    RexBuilder rex = join.getCluster().getRexBuilder();
    RelNode newLeft = left.restricted();
    RelNode newRight = right.restricted();
    int width = join.getRowType().getFieldCount();
    int leftAdded = newLeft.getRowType().getFieldCount() - right.offset;
    int rightAdded = newRight.getRowType().getFieldCount() - (width - right.offset);
    List<RexNode> conditions = new ArrayList<>();
    compared.forEach(node -> conditions.add(RexUtil.shift(node, right.offset, leftAdded)));
    for (int i = 0; i < leftAdded; i++) {
      conditions.add(rex.makeInputRef(newLeft, right.offset + i));
    }
    for (int i = 0; i < rightAdded; i++) {
      conditions.add(
          RexUtil.shift(
              rex.makeInputRef(newRight, width - right.offset + i), right.offset + leftAdded));
    }
    RelNode joined =
        LogicalJoin.create(
            newLeft,
            newRight,
            join.getHints(),
            RexUtil.composeConjunction(rex, conditions),
            Set.of(),
            join.getJoinType());
    return leftAdded + rightAdded == 0 ? joined : fields(joined, join, right.offset, leftAdded);
  }

  /** The fields of the original join; those from {@code first} on have moved. */
  private static RelNode fields(RelNode input, Join join, int first, int moved) {
    int count = input.getRowType().getFieldCount();
    List<RexNode> fields = new ArrayList<>();
    for (int i = 0; i < join.getRowType().getFieldCount(); i++) {
      int position = i < first ? i : (i + moved) % count;
      fields.add(input.getCluster().getRexBuilder().makeInputRef(input, position));
    }
    return Plans.projectAs(input, fields, join);
  }

  private static RelNode lateral(Join join) {
    if (join.getJoinType() == JoinRelType.FULL) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a subquery in the condition of a FULL JOIN may refer to one side alone");
    }
    RexBuilder rex = join.getCluster().getRexBuilder();
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    int width = join.getRowType().getFieldCount();
    boolean leftKept = join.getJoinType() == JoinRelType.LEFT;
    RelNode kept = leftKept ? join.getLeft() : join.getRight();
    RelNode matched = leftKept ? join.getRight() : join.getLeft();
    int matchedOffset = leftKept ? leftWidth : 0;
    CorrelationId outer = join.getCluster().createCorrel();
    CorrelationId inner = join.getCluster().createCorrel();
    RexNode outerRow = rex.makeCorrel(kept.getRowType(), outer);
    RexNode innerRow = rex.makeCorrel(matched.getRowType(), inner);
    ImmutableBitSet.Builder used = ImmutableBitSet.builder();
    IntFunction<@Nullable RexNode> outerField =
        field -> {
          int position = field - (leftKept ? 0 : leftWidth);
          boolean isOuter = field < leftWidth == leftKept;
          if (isOuter) {
            used.set(position);
          }
          return isOuter ? rex.makeFieldAccess(outerRow, position) : null;
        };
    RexNode condition =
        join.getCondition()
            .accept(
                new RowReferences(
                    join.getVariablesSet(),
                    field ->
                        Objects.requireNonNullElseGet(
                            outerField.apply(field),
                            () -> rex.makeInputRef(matched, field - matchedOffset)),
                    field ->
                        Objects.requireNonNullElseGet(
                            outerField.apply(field),
                            () -> rex.makeFieldAccess(innerRow, field - matchedOffset))));
    RelNode correlate =
        LogicalCorrelate.create(
            kept,
            LogicalFilter.create(matched, condition, ImmutableSet.of(inner)),
            List.of(),
            outer,
            used.build(),
            JoinRelType.LEFT);
    return leftKept ? correlate : fields(correlate, join, 0, width - leftWidth);
  }

  /** One input of a join with the conditions that are on it alone. */
  private static final class Side {
    private final Join join;
    private final RelNode input;
    private final int offset;
    private final boolean kept;
    private final List<RexNode> conditions = new ArrayList<>();

    /**
     * A side without conditions.
     *
     * @param offset of its first field in the join's row
     * @param kept whether the join keeps rows that match nothing
     */
    Side(Join join, RelNode input, int offset, boolean kept) {
      this.join = join;
      this.input = input;
      this.offset = offset;
      this.kept = kept;
    }

    /** The input filtered, or, when its rows are kept, with a column for each condition. */
    RelNode restricted() {
      if (conditions.isEmpty()) {
        return input;
      }
      RexBuilder rex = input.getCluster().getRexBuilder();
      CorrelationId variable = input.getCluster().createCorrel();
      RexNode row = rex.makeCorrel(input.getRowType(), variable);
      RowReferences references =
          new RowReferences(
              join.getVariablesSet(),
              field -> rex.makeInputRef(input, field - offset),
              field -> rex.makeFieldAccess(row, field - offset));
      List<RexNode> own = conditions.stream().map(node -> node.accept(references)).toList();
      if (!kept) {
        return LogicalFilter.create(
            input, RexUtil.composeConjunction(rex, own), ImmutableSet.of(variable));
      }
      List<RexNode> columns = new ArrayList<>(rex.identityProjects(input.getRowType()));
      List<String> names = new ArrayList<>(input.getRowType().getFieldNames());
      for (int i = 0; i < own.size(); i++) {
        columns.add(own.get(i));
        names.add("$on" + i);
      }
      return LogicalProject.create(input, List.of(), columns, names, Set.of(variable));
    }
  }
}

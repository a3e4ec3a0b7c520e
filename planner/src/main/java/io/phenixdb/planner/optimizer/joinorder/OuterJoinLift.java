package io.phenixdb.planner.optimizer.joinorder;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Takes a left join out of a group of inner joins whose conditions do not read what it adds, so
 * that it runs over the rows that the group leaves:
 *
 * <pre>
 * Join(a.x = c.x)                Project(fields as before)
 *   LeftJoin(a.y = b.y)    =&gt;      LeftJoin(a.y = b.y)
 *     a                              Join(a.x = c.x)
 *     b                                a
 *   c                                  c
 *                                    b
 * </pre>
 *
 * Only where the group is estimated to have no more rows than {@code a}. Used once.
 */
final class OuterJoinLift {
  private final RelNode group;
  private final List<Integer> fields;
  private final List<RelNode> inputs;
  private final List<RexNode> conjuncts;

  private OuterJoinLift(RelNode group) {
    JoinGraphReader reader = new JoinGraphReader();
    this.group = group;
    this.fields = reader.read(group);
    this.inputs = reader.inputs();
    this.conjuncts = reader.conjuncts();
  }

  /** The plan of a group with one left join above it, or null when none is worth it. */
  static @Nullable RelNode lift(RelNode group) {
    return new OuterJoinLift(group).lift();
  }

  private @Nullable RelNode lift() {
    ImmutableBitSet compared =
        ImmutableBitSet.union(conjuncts.stream().map(RelOptUtil.InputFinder::bits).toList());
    int offset = 0;
    for (int i = 0; i < inputs.size() && inputs.size() > 1; i++) {
      int end = offset + inputs.get(i).getRowType().getFieldCount();
      if (inputs.get(i) instanceof Join join && join.getJoinType() == JoinRelType.LEFT) {
        int added = offset + join.getLeft().getRowType().getFieldCount();
        if (!compared.intersects(ImmutableBitSet.range(added, end))) {
          RelNode lifted = lifted(i, join, offset, added, end);
          if (lifted != null) {
            return lifted;
          }
        }
      }
      offset = end;
    }
    return null;
  }

  /**
   * Lifts one join.
   *
   * @param offset of its first field in the group
   * @param added first field of its right side
   * @param end behind its last field
   */
  private @Nullable RelNode lifted(int input, Join join, int offset, int added, int end) {
    List<RelNode> kept = new ArrayList<>(inputs);
    kept.set(input, join.getLeft());
    RexBuilder builder = group.getCluster().getRexBuilder();
    RelNode rest = kept.getFirst();
    List<RexNode> moved = new ArrayList<>();
    RexShuttle closer = Rewrites.moved(field -> position(field, added, end, 0));
    conjuncts.forEach(conjunct -> moved.add(conjunct.accept(closer)));
    for (int i = 1; i < kept.size(); i++) {
      RexNode condition =
          i == kept.size() - 1
              ? RexUtil.composeConjunction(builder, moved)
              : builder.makeLiteral(true);
      rest = Plans.join(rest, JoinRelType.INNER, kept.get(i), condition);
    }
    RelMetadataQuery query = group.getCluster().getMetadataQuery();
    if (query.getRowCount(rest) > query.getRowCount(join.getLeft())) {
      return null;
    }
    int width = rest.getRowType().getFieldCount();
    int leftWidth = added - offset;
    RexNode condition =
        join.getCondition()
            .accept(
                Rewrites.moved(
                    field -> field < leftWidth ? field + offset : field - leftWidth + width));
    RelNode outer =
        LogicalJoin.create(
            rest, join.getRight(), join.getHints(), condition, Set.of(), JoinRelType.LEFT);
    List<RexNode> projects = new ArrayList<>();
    for (int field : fields) {
      projects.add(builder.makeInputRef(outer, position(field, added, end, width)));
    }
    return Plans.projectAs(outer, projects, group);
  }

  /** Where a field of the group is when those of the lifted side stand behind {@code width}. */
  private static int position(int field, int added, int end, int width) {
    if (field < added) {
      return field;
    }
    return field < end ? width + field - added : field - (end - added);
  }
}

package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.adapter.pgm.PathExpandRel;
import io.phenixdb.planner.plan.verification.Rule;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/**
 * Paths of whose starts a join wants few, such as the hits of a search, followed from these alone:
 *
 * <pre>
 * Join(a.key = h.key)          PathExpand(from a.key)
 *   PathExpand(from a.key) =&gt;    Join(a.key = h.key)
 *     a                            h
 *   h                              a
 * </pre>
 *
 * <p>For inner and semi-joins whose condition reads nothing of the paths but their start.
 */
final class WantedPaths extends RelHomogeneousShuttle {
  /** How many times more starts there must be than rows that want them. */
  private static final double FEWER = 2;

  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    if (!(rel instanceof Join join) || !RexUtil.isDeterministic(join.getCondition())) {
      return rel;
    }
    boolean inner = join.getJoinType() == JoinRelType.INNER;
    RelNode moved = inner || join.getJoinType() == JoinRelType.SEMI ? moved(join, true) : null;
    if (moved == null && inner) {
      moved = moved(join, false);
    }
    return moved == null ? rel : moved;
  }

  /** The join below the paths of one of its sides; null where that cannot be or does not pay. */
  private static @Nullable RelNode moved(Join join, boolean left) {
    RelNode side = left ? join.getLeft() : join.getRight();
    RelNode wanting = left ? join.getRight() : join.getLeft();
    Project picked = side instanceof Project project && project.isMapping() ? project : null;
    if (!((picked == null ? side : picked.getInput()) instanceof PathExpandRel paths)) {
      return null;
    }
    RelNode starts = paths.getInput();
    RelMetadataQuery estimates = join.getCluster().getMetadataQuery();
    if (estimates.getRowCount(wanting) * FEWER > estimates.getRowCount(starts)
        && !Rule.WANTED_PATHS.isForced()) {
      return null;
    }
    // The join's fields among the columns of the starts, the wanting rows and the paths.
    int width = width(starts);
    List<RexNode> ofPaths = new ArrayList<>();
    boolean inner = join.getJoinType() == JoinRelType.INNER;
    for (RexNode field : picked == null ? fields(paths) : picked.getProjects()) {
      boolean behind = inner && ((RexInputRef) field).getIndex() >= width;
      ofPaths.add(behind ? RexUtil.shift(field, width(wanting)) : field);
    }
    List<RexNode> fields = new ArrayList<>(RexUtil.shift(fields(wanting), width));
    fields.addAll(left ? 0 : fields.size(), ofPaths);
    int first = left ? 0 : width(wanting);
    for (int read : RelOptUtil.InputFinder.bits(join.getCondition())) {
      boolean ofSide = read >= first && read < first + ofPaths.size();
      if (ofSide && ((RexInputRef) fields.get(read)).getIndex() >= width) {
        return null;
      }
    }
    RexNode condition = replaced(join.getCondition(), fields);
    RelNode wanted =
        inner
            ? lookedUp(starts, wanting, condition)
            : Plans.join(starts, JoinRelType.SEMI, wanting, condition);
    return Plans.projectAs(
        paths.copy(paths.getTraitSet(), List.of(wanted)), inner ? fields : ofPaths, join);
  }

  /** The starts beside the rows that want them; these lead, so that the starts can be looked up. */
  private static RelNode lookedUp(RelNode starts, RelNode wanting, RexNode condition) {
    List<RexNode> turned = new ArrayList<>(RexUtil.shift(fields(starts), width(wanting)));
    turned.addAll(fields(wanting));
    RelNode join = Plans.join(wanting, JoinRelType.INNER, starts, replaced(condition, turned));
    return Plans.project(join, turned, null);
  }

  private static RexNode replaced(RexNode expression, List<RexNode> fields) {
    return expression.accept(Rewrites.substituted(fields::get));
  }

  private static List<RexNode> fields(RelNode rel) {
    return List.copyOf(rel.getCluster().getRexBuilder().identityProjects(rel.getRowType()));
  }

  private static int width(RelNode rel) {
    return rel.getRowType().getFieldCount();
  }
}

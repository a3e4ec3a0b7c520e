package io.phenixdb.planner.optimizer.estimate;

import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.selectivity.ConditionShare;
import io.phenixdb.planner.optimizer.selectivity.KnownColumn;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Estimates how many distinct combinations some fields of a plan have. Columns count as
 * independent, but no part of the plan has more combinations than rows. So the columns of a
 * dimension table have no more than that table has rows, however often a join repeats them.
 */
record DistinctRows(RelMetadataQuery estimates) {
  /** The share of the rows in which a computed field is taken to be distinct. */
  private static final double COMPUTED_SHARE = 0.1;

  double of(RelNode rel, ImmutableBitSet fields) {
    if (fields.isEmpty()) {
      return 1;
    }
    RelNode node = rel.stripped();
    double rows = estimates.getRowCount(node);
    AccessPath path = AccessPath.of(node);
    double most =
        path == null
            ? ofInputs(node, fields)
            : ofTable(path, fields, node.getCluster().getRexBuilder());
    return Math.max(1, Math.min(Math.min(rows, most), independent(node, fields, rows)));
  }

  private static double independent(RelNode rel, ImmutableBitSet fields, double rows) {
    double product = 1;
    for (int field : fields) {
      KnownColumn column = ColumnOrigins.of(rel, field);
      product *= column == null ? Math.max(1, rows * COMPUTED_SHARE) : column.distinct();
    }
    return product;
  }

  /** The bound that the inputs set, or infinity. */
  private double ofInputs(RelNode rel, ImmutableBitSet fields) {
    return switch (rel) {
      case Filter filter -> of(filter.getInput(), fields);
      case Project project when !project.containsOver() -> {
        List<RexNode> used = fields.asList().stream().map(project.getProjects()::get).toList();
        yield used.stream().allMatch(RexUtil::isDeterministic)
            ? of(project.getInput(), RelOptUtil.InputFinder.bits(used, null))
            : Double.POSITIVE_INFINITY;
      }
      case Join join -> {
        int width = join.getLeft().getRowType().getFieldCount();
        ImmutableBitSet left = fields.intersect(ImmutableBitSet.range(width));
        yield of(join.getLeft(), left) * of(join.getRight(), fields.except(left).shift(-width));
      }
      default -> Double.POSITIVE_INFINITY;
    };
  }

  /** A condition on one column alone keeps about the same share of its values as of the rows. */
  private static double ofTable(AccessPath path, ImmutableBitSet fields, RexBuilder builder) {
    double product = 1;
    for (int field : fields) {
      int ordinal = path.columns().get(field);
      if (ordinal < 0) {
        return Double.POSITIVE_INFINITY;
      }
      ImmutableBitSet alone = ImmutableBitSet.of(path.field(ordinal));
      List<RexNode> own =
          path.conjuncts().stream()
              .filter(conjunct -> RelOptUtil.InputFinder.bits(conjunct).equals(alone))
              .toList();
      double values = new KnownColumn(path.optTable(), path.table(), ordinal).distinct();
      product *=
          own.isEmpty()
              ? values
              : Math.max(1, values * new ConditionShare(builder, path::knownField).of(own));
    }
    return product;
  }
}

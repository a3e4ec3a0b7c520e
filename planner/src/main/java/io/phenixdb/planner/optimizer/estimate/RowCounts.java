package io.phenixdb.planner.optimizer.estimate;

import com.google.common.collect.ImmutableList;
import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.planner.catalog.statistics.Perturbation;
import io.phenixdb.planner.logical.convention.LoweredRel;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScan;
import io.phenixdb.planner.optimizer.fact.OperatorFacts;
import io.phenixdb.planner.optimizer.selectivity.ConditionShare;
import io.phenixdb.planner.plan.verification.Verification;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.plan.RelOptPredicateList;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Intersect;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Row counts from statistics, where Calcite's metadata would guess. Keeps its answers; Calcite
 * makes a new one when a plan changes. Confined to one planning.
 */
public final class RowCounts extends RelMetadataQuery {
  private static final double UNKNOWN_GROUP_SHARE = 0.1;

  /** A limit that is a parameter is taken to be the size of a page. */
  private static final double UNKNOWN_LIMIT = 50;

  private final Map<RelNode, Double> rows = new IdentityHashMap<>();

  /** Knows nothing yet. */
  public RowCounts() {
    super(MetadataHandlers.INSTANCE);
  }

  @Override
  public Double getRowCount(RelNode rel) {
    CancelPoint.check();
    RelNode node = rel.stripped();
    Double known = rows.get(node);
    if (known == null) {
      Double estimate = estimate(node);
      known = estimate == null ? 1.0 : Math.max(1, estimate * error(node));
      rows.put(node, known);
    }
    return known;
  }

  /** Calcite asks for each operator whose columns it prunes, and most plans sort nothing. */
  @Override
  public @Nullable ImmutableList<RelCollation> collations(RelNode rel) {
    return Plans.any(
            rel,
            each ->
                !(each instanceof TableScan
                    || each instanceof Filter
                    || each instanceof Project
                    || each instanceof Join))
        ? super.collations(rel)
        : ImmutableList.of();
  }

  @Override
  public Boolean areColumnsUnique(RelNode rel, ImmutableBitSet columns, boolean ignoreNulls) {
    return OperatorFacts.of(rel).isUnique(columns.asList());
  }

  /**
   * At most all rows of the left side pass an anti-join: Calcite takes none for none on the right.
   * It also forgets that each empty grouping set has a row without input.
   */
  @Override
  public @Nullable Double getMaxRowCount(RelNode rel) {
    return switch (rel.stripped()) {
      case Join join when join.getJoinType() == JoinRelType.ANTI -> getMaxRowCount(join.getLeft());
      case Aggregate groups when groups.getGroupSets().size() > 1 ->
          getMaxRowCount(groups.getInput()) instanceof Double rows
              ? Double.valueOf(Math.max(1, rows) * groups.getGroupSets().size())
              : null;
      default -> super.getMaxRowCount(rel);
    };
  }

  /** A limit or an offset that is a parameter may leave no row: Calcite ignores it. */
  @Override
  public @Nullable Double getMinRowCount(RelNode rel) {
    if (rel.stripped() instanceof Sort sort && (isUnknown(sort.fetch) || isUnknown(sort.offset))) {
      return 0.0;
    }
    return super.getMinRowCount(rel);
  }

  private static boolean isUnknown(@Nullable RexNode count) {
    return count != null && !(count instanceof RexLiteral);
  }

  /** What is known of all rows; nothing where Calcite infers a comparison with NULL and fails. */
  @Override
  public RelOptPredicateList getPulledUpPredicates(RelNode rel) {
    if (rel.stripped() instanceof Intersect intersect) {
      // Calcite compares the inputs' predicates by compiling them, which fails for subqueries.
      return getPulledUpPredicates(intersect.getInput(0));
    }
    try {
      return super.getPulledUpPredicates(rel);
    } catch (AssertionError e) {
      return RelOptPredicateList.EMPTY;
    }
  }

  /** The factor by which a seed falsifies the estimate of a filter, a join or an aggregate. */
  private static double error(RelNode node) {
    Perturbation perturbation = Verification.settings().perturbation();
    if (!perturbation.isActive()) {
      return 1;
    }
    String subject =
        switch (node) {
          case RelNode _ when AccessPath.of(node) instanceof AccessPath path ->
              path.filter() == null ? null : "filter of " + path.table().name();
          case Filter _, Join _, Aggregate _ -> node.getRelTypeName();
          default -> null;
        };
    return subject == null ? 1 : perturbation.factor(subject, 1, 1, 1, 1e-6, 1e-3, 0.1, 10);
  }

  private @Nullable Double estimate(RelNode node) {
    AccessPath path = AccessPath.of(node);
    if (path != null) {
      return new SegmentScan(node.getCluster(), path).estimateRowCount(this);
    }
    return switch (node) {
      case Filter filter -> getRowCount(filter.getInput()) * share(filter);
      case Project project -> getRowCount(project.getInput());
      case Join join -> joined(join);
      case Sort sort when sort.fetch instanceof RexDynamicParam ->
          Math.min(getRowCount(sort.getInput()), UNKNOWN_LIMIT);
      case Aggregate aggregate -> groups(aggregate);
      default -> super.getRowCount(node);
    };
  }

  private double share(Filter filter) {
    double unmatched = 1;
    List<RexNode> others = new ArrayList<>();
    for (RexNode conjunct : RelOptUtil.conjunctions(filter.getCondition())) {
      Join outer = null;
      if (conjunct.isA(SqlKind.IS_NULL)
          && ((RexCall) conjunct).getOperands().getFirst() instanceof RexInputRef field) {
        outer = leftJoinAdding(filter.getInput(), field.getIndex());
      }
      if (outer == null) {
        others.add(conjunct);
      } else {
        // The statistics of the column know nothing of the NULLs that the join adds.
        double left = getRowCount(outer.getLeft());
        double pairs = pairs(outer, left, getRowCount(outer.getRight()));
        unmatched = Math.min(unmatched, unmatched(left, pairs) / getRowCount(outer));
      }
    }
    return unmatched
        * new ConditionShare(
                filter.getCluster().getRexBuilder(),
                field -> ColumnOrigins.of(filter.getInput(), field))
            .of(others);
  }

  /** The left join whose right side a field comes from, or null. */
  private static @Nullable Join leftJoinAdding(RelNode rel, int field) {
    return switch (rel.stripped()) {
      case Project project when project.getProjects().get(field) instanceof RexInputRef below ->
          leftJoinAdding(project.getInput(), below.getIndex());
      case Join join when field < join.getLeft().getRowType().getFieldCount() ->
          leftJoinAdding(join.getLeft(), field);
      case Join join when join.getJoinType() == JoinRelType.LEFT -> join;
      default -> null;
    };
  }

  /** Left rows without a partner. */
  private static double unmatched(double left, double pairs) {
    return Math.max(left * UNKNOWN_GROUP_SHARE, left - pairs);
  }

  private double joined(Join join) {
    double left = getRowCount(join.getLeft());
    double right = getRowCount(join.getRight());
    double pairs = pairs(join, left, right);
    return switch (join.getJoinType()) {
      case INNER -> pairs;
      case LEFT -> Math.max(left, pairs);
      case RIGHT -> Math.max(right, pairs);
      case FULL -> Math.max(left + right, pairs);
      case SEMI -> Math.min(left, pairs);
      case ANTI -> unmatched(left, pairs);
      default -> left;
    };
  }

  private static double pairs(Join join, double left, double right) {
    JoinSelectivity selectivity = JoinSelectivity.of(join, left, right);
    double pairs = left * right * selectivity.of(RelOptUtil.conjunctions(join.getCondition()));
    boolean existence =
        join.getJoinType() == JoinRelType.SEMI || join.getJoinType() == JoinRelType.ANTI;
    return existence ? Math.min(left, pairs) : pairs;
  }

  private double groups(Aggregate aggregate) {
    // The keys that a join passes on have no statistics, and are taken to be distinct.
    if (aggregate.getGroupCount() > 0
        && aggregate.getInput().stripped() instanceof Project keys
        && keys.getInput().stripped() instanceof LoweredRel outer) {
      return getRowCount(outer);
    }
    double groups = 0;
    for (ImmutableBitSet set : aggregate.getGroupSets()) {
      groups += new DistinctRows(this).of(aggregate.getInput(), set);
    }
    return groups;
  }
}

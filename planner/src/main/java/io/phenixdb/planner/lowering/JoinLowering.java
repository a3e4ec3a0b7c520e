package io.phenixdb.planner.lowering;

import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.logical.convention.PhysicalPlans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.scalar.Comparisons;
import io.phenixdb.planner.optimizer.join.JoinKeys;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/** Lowers a join that reads both sides whole: by hashing, or by comparing all pairs. */
final class JoinLowering {
  private static final String ATTRIBUTES = "pg_attribute";
  private static final double MIN_SWAPPED_ROWS = 50_000;

  private final RelLowering lowering;
  private final Join join;
  private final int leftWidth;
  private final JoinKeys keys;

  JoinLowering(RelLowering lowering, Join join) {
    this.lowering = lowering;
    this.join = join;
    this.leftWidth = join.getLeft().getRowType().getFieldCount();
    this.keys = JoinKeys.of(join);
  }

  PhysicalPlan lower() {
    if (keys.left().isEmpty()) {
      return new PhysicalPlan.NestedLoopJoin(
          lowering.lower(join.getLeft()),
          lowering.lower(join.getRight()),
          kind(),
          condition(keys.rest()),
          lowering.columns(join.getRowType()),
          lowering.notes(join));
    }
    return Rule.SWAP_JOIN_SIDES.attempt(this::withLeftHashed) instanceof PhysicalPlan swapped
        ? swapped
        : hashed();
  }

  /** Null if the right side is the better one to hash. */
  private @Nullable PhysicalPlan withLeftHashed() {
    boolean forced = Rule.SWAP_JOIN_SIDES.isForced();
    if (isExistence()) {
      return forced || rows(join.getLeft()) * 2 < rows(join.getRight()) ? turnedExistence() : null;
    }
    return forced || (join.getJoinType() == JoinRelType.INNER ? buildsLeft() : isRightMuchLarger())
        ? swapped()
        : null;
  }

  /**
   * Whether an inner join hashes its left side: the smaller one. Among catalog tables pg_attribute
   * is never hashed, because clients such as ADBC rely on the order of its rows without ORDER BY.
   */
  private boolean buildsLeft() {
    Set<String> left = new HashSet<>();
    Set<String> right = new HashSet<>();
    boolean ofCatalog =
        readsCatalogOnly(join.getLeft(), left) && readsCatalogOnly(join.getRight(), right);
    return ofCatalog && left.contains(ATTRIBUTES) != right.contains(ATTRIBUTES)
        ? right.contains(ATTRIBUTES)
        : rows(join.getLeft()) < rows(join.getRight());
  }

  /** An outer join hashes its left side only for a clear gain, because that reorders its rows. */
  private boolean isRightMuchLarger() {
    return rows(join.getRight()) > Math.max(MIN_SWAPPED_ROWS, 4 * rows(join.getLeft()));
  }

  /** Whether all leaves of a plan are system tables, whose names it collects. */
  private static boolean readsCatalogOnly(RelNode rel, Set<String> names) {
    if (rel instanceof TableScan scan
        && scan.getTable().unwrap(SystemTable.class) instanceof SystemTable table) {
      names.add(table.name());
      return true;
    }
    return !rel.getInputs().isEmpty()
        && rel.getInputs().stream().allMatch(input -> readsCatalogOnly(input, names));
  }

  private boolean isExistence() {
    return join.getJoinType() == JoinRelType.SEMI || join.getJoinType() == JoinRelType.ANTI;
  }

  /** A semi- or anti-join with few left rows: these are hashed, and marked by the right ones. */
  private PhysicalPlan turnedExistence() {
    return turned(
        join.getJoinType() == JoinRelType.SEMI ? JoinKind.RIGHT_SEMI : JoinKind.RIGHT_ANTI,
        lowering.columns(join.getRowType()));
  }

  /** A hash join whose sides have changed places. */
  private PhysicalPlan turned(JoinKind kind, List<PlanColumn> columns) {
    List<Expression> left = expressions(keys.left());
    List<Expression> right = expressions(keys.right());
    List<DataType> types = keyTypes(left, right);
    int rightWidth = join.getRight().getRowType().getFieldCount();
    return new PhysicalPlan.HashJoin(
        lowering.lower(join.getRight()),
        lowering.lower(join.getLeft()),
        kind,
        cast(right, types),
        cast(left, types),
        keys.nullSafe(),
        condition(Rewrites.swapped(leftWidth, rightWidth).apply(keys.rest())),
        columns,
        lowering.notes(join));
  }

  private double rows(RelNode rel) {
    Double rows = rel.getCluster().getMetadataQuery().getRowCount(rel);
    return rows == null ? 1 : rows;
  }

  private JoinKind kind() {
    return switch (join.getJoinType()) {
      case INNER -> JoinKind.INNER;
      case LEFT -> JoinKind.LEFT;
      case RIGHT -> JoinKind.RIGHT;
      case FULL -> JoinKind.FULL;
      case SEMI -> JoinKind.SEMI;
      case ANTI -> JoinKind.ANTI;
      default -> throw new IllegalStateException(join.getJoinType() + " join");
    };
  }

  private @Nullable Expression condition(List<RexNode> conjuncts) {
    return conjuncts.isEmpty()
        ? null
        : lowering.expression(
            RexUtil.composeConjunction(join.getCluster().getRexBuilder(), conjuncts));
  }

  private List<DataType> keyTypes(List<Expression> left, List<Expression> right) {
    List<DataType> types = new ArrayList<>();
    for (int i = 0; i < left.size(); i++) {
      types.add(
          Comparisons.common(
              keys.left().get(i).getType(),
              left.get(i).type(),
              keys.right().get(i).getType(),
              right.get(i).type(),
              join.getCluster().getTypeFactory()));
    }
    return types;
  }

  private static List<Expression> cast(List<Expression> values, List<DataType> types) {
    List<Expression> cast = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      cast.add(RelLowering.keyOf(values.get(i), types.get(i)));
    }
    return cast;
  }

  private List<Expression> expressions(List<RexNode> nodes) {
    List<Expression> lowered = new ArrayList<>();
    for (RexNode node : nodes) {
      lowered.add(lowering.expression(node));
    }
    return lowered;
  }

  private PhysicalPlan hashed() {
    List<Expression> left = expressions(keys.left());
    List<Expression> right = expressions(keys.right());
    List<DataType> types = keyTypes(left, right);
    return new PhysicalPlan.HashJoin(
        lowering.lower(join.getLeft()),
        lowering.lower(join.getRight()),
        kind(),
        cast(left, types),
        cast(right, types),
        keys.nullSafe(),
        condition(keys.rest()),
        lowering.columns(join.getRowType()),
        lowering.notes(join));
  }

  /**
   * A join with the smaller left side built: sides change places, a projection restores the order
   * of columns.
   */
  private PhysicalPlan swapped() {
    List<PlanColumn> columns = lowering.columns(join.getRowType());
    int rightWidth = columns.size() - leftWidth;
    List<PlanColumn> turnedColumns = new ArrayList<>(columns.subList(leftWidth, columns.size()));
    turnedColumns.addAll(columns.subList(0, leftWidth));
    JoinKind kind =
        switch (kind()) {
          case LEFT -> JoinKind.RIGHT;
          case RIGHT -> JoinKind.LEFT;
          default -> kind();
        };
    List<Integer> order = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      order.add(i < leftWidth ? i + rightWidth : i - leftWidth);
    }
    return PhysicalPlans.picked(turned(kind, turnedColumns), order, columns);
  }
}

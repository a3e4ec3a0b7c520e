package io.phenixdb.planner.optimizer.join;

import io.phenixdb.planner.catalog.statistics.ColumnStatistics;
import io.phenixdb.planner.logical.convention.PhysicalPlans;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScan;
import io.phenixdb.planner.optimizer.adapter.segment.TableIndexes;
import io.phenixdb.planner.optimizer.selectivity.KnownColumn;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.IndexPrefix;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Joins whose right side is one large table, of which each left row needs few rows: these are
 * looked up by a unique key, a secondary index, or the adjacency of a graph whose edges they are.
 */
final class LookupJoin {
  /**
   * A unique key is looked up rather than hashed when the table has this many times the rows of the
   * input.
   */
  private static final double KEY_ADVANTAGE = 4;

  /** Rows that a scan reads while an index finds one. */
  private static final double ROWS_AN_INDEX_LOOKUP = 16;

  private final PlanLowering lowering;
  private final Join join;
  private final JoinKeys keys;
  private final AccessPath path;

  private LookupJoin(PlanLowering lowering, Join join, AccessPath path) {
    this.lowering = lowering;
    this.join = join;
    this.keys = JoinKeys.of(join);
    this.path = path;
  }

  /**
   * The join with lookups into its right side, or null when they are not possible or not worth it.
   */
  static @Nullable PhysicalPlan lower(PlanLowering lowering, Join join) {
    AccessPath path = kind(join) == null ? null : AccessPath.of(join.getRight());
    return path == null
        ? null
        : Rule.LOOKUP_JOIN.attempt(new LookupJoin(lowering, join, path)::lower);
  }

  private static @Nullable JoinKind kind(Join join) {
    return switch (join.getJoinType()) {
      case INNER -> JoinKind.INNER;
      case LEFT -> JoinKind.LEFT;
      case SEMI -> JoinKind.SEMI;
      case ANTI -> JoinKind.ANTI;
      default -> null;
    };
  }

  private @Nullable PhysicalPlan lower() {
    double table = path.optTable().getRowCount();
    double input = Rule.LOOKUP_JOIN.isForced() ? 0 : Plans.rows(join.getLeft());
    if (keys.left().isEmpty() || input * KEY_ADVANTAGE > table) {
      return null;
    }
    List<KeyDefinition> unique = path.table().keys();
    for (int key = 0; key < unique.size(); key++) {
      Values values = values(unique.get(key).columns());
      if (values != null) {
        return lookups(key, null, values, "by unique key " + unique.get(key).name());
      }
    }
    LookupIndex best = null;
    double bestCost = table;
    for (LookupIndex index : indexes()) {
      double cost =
          input
              * (1 + table * withValues(index.columns()) / distinct(index.columns()))
              * ROWS_AN_INDEX_LOOKUP;
      if ((best == null ? cost <= bestCost : cost < bestCost) && values(index.columns()) != null) {
        best = index;
        bestCost = cost;
      }
    }
    return best == null
        ? null
        : lookups(
            -1, best, Objects.requireNonNull(values(best.columns())), "by " + best.description());
  }

  /** The indexes of the table, and the longest prefix of each whose values are known. */
  private List<LookupIndex> indexes() {
    Catalog catalog = lowering.context().catalog();
    List<LookupIndex> indexes = new ArrayList<>(catalog.lookupIndexesOf(path.table().id()));
    for (IndexPrefix index : TableIndexes.of(path.table(), catalog)) {
      int width = TableIndexes.isPartial(path.table(), index) ? 0 : index.columns().size();
      while (width > 0 && values(index.columns().subList(0, width)) == null) {
        width--;
      }
      if (width > 0) {
        indexes.add(new IndexPrefix(index.columns().subList(0, width), index.description()));
      }
    }
    return indexes;
  }

  /** The share of the rows that an index has. */
  private double withValues(List<Integer> columns) {
    ColumnStatistics first =
        new KnownColumn(path.optTable(), path.table(), columns.getFirst()).statistics();
    return first == null ? 1 : 1 - first.nullShare();
  }

  private double distinct(List<Integer> columns) {
    double distinct = 1;
    for (int column : columns) {
      distinct *= new KnownColumn(path.optTable(), path.table(), column).distinct();
    }
    return Math.min(distinct, Math.max(1, path.optTable().getRowCount()));
  }

  /**
   * What is looked up.
   *
   * @param expressions over the left side, one a column of the key
   * @param used the equalities that they come from
   */
  private record Values(List<Expression> expressions, List<RexNode> used) {}

  /** The values for all columns of a key, or null when one is unknown or none is from the left. */
  private @Nullable Values values(List<Integer> columns) {
    Values values = new Values(new ArrayList<>(), new ArrayList<>());
    for (int column : columns) {
      if (!addValue(column, values) && !addConstant(column, values)) {
        return null;
      }
    }
    return values.used().isEmpty() ? null : values;
  }

  private boolean addValue(int column, Values values) {
    DataType type = path.table().columns().get(column).type();
    for (int i = 0; i < keys.right().size(); i++) {
      if (keys.right().get(i) instanceof RexInputRef reference
          && path.columns().get(reference.getIndex()) == column
          && !matchesNulls(i, column)) {
        Expression value = lowering.expression(keys.left().get(i));
        if (isLookedUpAsItIs(value.type(), type)) {
          values.expressions().add(value);
          values.used().add(keys.equalities().get(i));
          return true;
        }
      }
    }
    return false;
  }

  /** Whether an equality can match two NULLs, which a lookup does not find. */
  private boolean matchesNulls(int equality, int column) {
    return keys.nullSafe().get(equality)
        && keys.left().get(equality).getType().isNullable()
        && keys.right().get(equality).getType().isNullable()
        && path.conjuncts().stream()
            .noneMatch(conjunct ->
                conjunct.isA(SqlKind.IS_NOT_NULL)
                    && ((RexCall) conjunct).getOperands().getFirst() instanceof RexInputRef tested
                    && AccessPath.column(path.table(), tested.getIndex()) == column);
  }

  /** Takes a value that the filter of the table gives a column. The filter is still applied. */
  private boolean addConstant(int column, Values values) {
    Expression value = path.constantOf(column, lowering);
    return value != null && values.expressions().add(value);
  }

  /** Whether a value finds its equals in a column without a cast. */
  private static boolean isLookedUpAsItIs(DataType value, DataType column) {
    return value.equals(column)
        || (value.layout() == Layout.LONG && Casts.isInteger(value) && Casts.isInteger(column))
        || (value.isText() && value.kind() == column.kind());
  }

  private PhysicalPlan lookups(int key, @Nullable LookupIndex index, Values values, String remark) {
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    List<Integer> tableColumns = new ArrayList<>(path.columns());
    // The table's own conditions go first: among them are those of row policies.
    List<RexNode> conditions =
        new ArrayList<>(path.placedIn(tableColumns, leftWidth).apply(path.conjuncts()));
    RelOptUtil.conjunctions(join.getCondition()).stream()
        .filter(conjunct -> !values.used().contains(conjunct))
        .forEach(conditions::add);
    AccessPath wide =
        new AccessPath(path.optTable(), path.table(), tableColumns, null, path.tiers());
    List<PlanColumn> columns = new ArrayList<>(lowering.columns(join.getLeft().getRowType()));
    JoinKind kind = Objects.requireNonNull(kind(join));
    if (kind == JoinKind.INNER || kind == JoinKind.LEFT) {
      lowering
          .columns(SegmentScan.rowType(join.getCluster().getTypeFactory(), wide))
          .forEach(column -> columns.add(kind == JoinKind.LEFT ? column.orNull() : column));
    }
    PhysicalPlan looked =
        new PhysicalPlan.KeyLookupJoin(
            lowering.lower(join.getLeft()),
            path.table(),
            key,
            index,
            values.expressions(),
            index == null
                ? null
                : Rule.LOOKUP_RANGE.attempt(() -> path.rangeAfter(index, lowering)),
            tableColumns,
            path.tiers(),
            kind,
            conditions.isEmpty()
                ? null
                : lowering.expression(
                    RexUtil.composeConjunction(join.getCluster().getRexBuilder(), conditions)),
            columns,
            lowering.notes(join, remark));
    List<PlanColumn> wanted = lowering.columns(join.getRowType());
    return wanted.size() == columns.size()
        ? looked
        : PhysicalPlans.picked(looked, IntStream.range(0, wanted.size()).boxed().toList(), wanted);
  }
}

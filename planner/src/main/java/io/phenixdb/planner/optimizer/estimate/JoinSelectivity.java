package io.phenixdb.planner.optimizer.estimate;

import io.phenixdb.planner.catalog.statistics.ColumnStatistics;
import io.phenixdb.planner.catalog.statistics.Corrections;
import io.phenixdb.planner.optimizer.selectivity.ConditionShare;
import io.phenixdb.planner.optimizer.selectivity.KnownColumn;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.Layout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the share of all pairs of rows that a join condition keeps.
 *
 * <p>An equality of two columns keeps {@code 1 / max(distinct values)} of the pairs: the values of
 * the side with fewer are taken to be among those of the other. Several equalities that cover a
 * unique key of a table keep one pair for each of its rows, however they multiply. Without a key,
 * the columns still have no more combinations than the larger table has rows.
 *
 * <p>The result is multiplied by the {@link Corrections} that were learned for the equalities.
 */
public final class JoinSelectivity {
  /** The share of a side's rows that a computed key is taken to have distinct. */
  private static final double COMPUTED_DISTINCT_SHARE = 0.25;

  /** The ranges of two columns are compared when one has this many times the distinct values. */
  private static final double MUCH_WIDER = 4;

  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  private final RexBuilder builder;
  private final IntFunction<@Nullable KnownColumn> columns;
  private final IntFunction<Double> inputRows;

  /**
   * An estimator over the joined fields.
   *
   * @param columns tells which table column a field comes from, or null
   * @param inputRows rows of the input that a field belongs to
   */
  public JoinSelectivity(
      RexBuilder builder,
      IntFunction<@Nullable KnownColumn> columns,
      IntFunction<Double> inputRows) {
    this.builder = builder;
    this.columns = columns;
    this.inputRows = inputRows;
  }

  /** An estimator for a join whose inputs have some numbers of rows. */
  static JoinSelectivity of(Join join, double leftRows, double rightRows) {
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    return new JoinSelectivity(
        join.getCluster().getRexBuilder(),
        field ->
            field < leftWidth
                ? ColumnOrigins.of(join.getLeft(), field)
                : ColumnOrigins.of(join.getRight(), field - leftWidth),
        field -> field < leftWidth ? leftRows : rightRows);
  }

  /** The keys in {@link Corrections} of a join's equalities between two table columns. */
  public static List<Long> signatures(Join join) {
    return of(join, 1, 1).equalities(RelOptUtil.conjunctions(join.getCondition())).stream()
        .map(Equality::signature)
        .toList();
  }

  private record Equality(KnownColumn first, KnownColumn second) {
    /** The same for both orders of the columns. */
    long signature() {
      return hash(first) + hash(second);
    }

    private static long hash(KnownColumn column) {
      long hash = ((column.table().id() << Short.SIZE) + column.ordinal()) * GOLDEN_RATIO;
      return (hash ^ (hash >>> Integer.SIZE)) * GOLDEN_RATIO;
    }
  }

  private List<Equality> equalities(List<RexNode> conditions) {
    List<Equality> equalities = new ArrayList<>();
    for (RexNode condition : conditions) {
      if (isEquality(condition)
          && column(condition, 0) instanceof KnownColumn first
          && column(condition, 1) instanceof KnownColumn second) {
        equalities.add(new Equality(first, second));
      }
    }
    return equalities;
  }

  private @Nullable KnownColumn column(RexNode condition, int operand) {
    int field = field(condition, operand);
    return field < 0 ? null : columns.apply(field);
  }

  /** The share that all of some conditions between the same two inputs keep. */
  public double of(List<RexNode> conditions) {
    double share = fromStatistics(conditions);
    for (Equality equality : equalities(conditions)) {
      if (equality.first().optTable().unwrap(Corrections.class) instanceof Corrections learned) {
        share *= learned.factor(equality.signature());
      }
    }
    return Math.min(1, share);
  }

  private double fromStatistics(List<RexNode> conditions) {
    double share = 1;
    List<RexNode> rest = new ArrayList<>();
    Map<RelOptTable, Set<Integer>> keyed = new HashMap<>();
    Map<RelOptTable, KnownColumn> tables = new HashMap<>();
    for (RexNode condition : conditions) {
      if (!isEquality(condition)) {
        rest.add(condition);
        continue;
      }
      int first = field(condition, 0);
      int second = field(condition, 1);
      share /= distinct(first) >= distinct(second) ? domain(first, second) : domain(second, first);
      for (int field : new int[] {first, second}) {
        KnownColumn column = field < 0 ? null : columns.apply(field);
        if (column != null) {
          keyed.computeIfAbsent(column.optTable(), key -> new HashSet<>()).add(column.ordinal());
          tables.put(column.optTable(), column);
        }
      }
    }
    for (Map.Entry<RelOptTable, Set<Integer>> entry : keyed.entrySet()) {
      KnownColumn any = tables.get(entry.getKey());
      if (any != null && coversKey(any.table(), entry.getValue())) {
        share = Math.max(share, 1 / any.rows());
      }
    }
    if (conditions.size() - rest.size() > 1 && !tables.isEmpty() && tables.size() <= 2) {
      double mostRows = tables.values().stream().mapToDouble(KnownColumn::rows).max().orElse(1);
      share = Math.max(share, 1 / mostRows);
    }
    return rest.isEmpty() ? share : share * new ConditionShare(builder, columns).of(rest);
  }

  private static boolean coversKey(TableDefinition table, Set<Integer> ordinals) {
    for (KeyDefinition key : table.keys()) {
      if (key.columns().size() > 1 && ordinals.containsAll(key.columns())) {
        return true;
      }
    }
    return false;
  }

  /** Whether a condition equates two values of which one at least is a column. */
  public static boolean isEquality(RexNode condition) {
    return (condition.getKind() == SqlKind.EQUALS
            || condition.getKind() == SqlKind.IS_NOT_DISTINCT_FROM)
        && (field(condition, 0) >= 0 || field(condition, 1) >= 0);
  }

  /** The field that an operand is, casts aside; -1 when it is computed. */
  private static int field(RexNode condition, int operand) {
    RexNode node = ((RexCall) condition).getOperands().get(operand);
    while (node.getKind() == SqlKind.CAST && ((RexCall) node).getOperands().size() == 1) {
      node = ((RexCall) node).getOperands().get(0);
    }
    return node instanceof RexInputRef reference ? reference.getIndex() : -1;
  }

  /**
   * The number of values among which an equality matches. A calendar may span centuries while the
   * facts span a few years. A filter on the calendar is then assumed to ask for days that have
   * facts, so the values outside the range of the facts do not count.
   *
   * @param wide the field with more distinct values
   */
  private double domain(int wide, int narrow) {
    double all = distinct(wide);
    if (narrow < 0 || all < MUCH_WIDER * distinct(narrow) || inputRows.apply(wide) >= all) {
      return all;
    }
    double overlapping = all * shareInRange(columns.apply(wide), columns.apply(narrow));
    return Math.max(Math.max(distinct(narrow), inputRows.apply(wide)), overlapping);
  }

  /** The share of a column's values between the least and greatest of another; 1 if unknown. */
  private static double shareInRange(@Nullable KnownColumn column, @Nullable KnownColumn range) {
    if (column == null
        || range == null
        || column.type().layout() != Layout.LONG
        || column.type().kind() != range.type().kind()) {
      return 1;
    }
    ColumnStatistics values = column.statistics();
    ColumnStatistics ends = range.statistics();
    if (values == null || ends == null || ends.bounds().isEmpty()) {
      return 1;
    }
    Double belowFirst = values.shareBelow(ends.bounds().getFirst());
    Double belowLast = values.shareBelow(ends.bounds().getLast());
    return belowFirst == null || belowLast == null ? 1 : belowLast - belowFirst;
  }

  private double distinct(int field) {
    if (field < 0) {
      return 1;
    }
    KnownColumn column = columns.apply(field);
    return column != null
        ? column.distinct()
        : Math.max(1, inputRows.apply(field) * COMPUTED_DISTINCT_SHARE);
  }
}

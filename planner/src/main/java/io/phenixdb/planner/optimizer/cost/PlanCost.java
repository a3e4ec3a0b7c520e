package io.phenixdb.planner.optimizer.cost;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.statistics.ColumnStatistics;
import io.phenixdb.planner.catalog.statistics.Perturbation;
import io.phenixdb.planner.catalog.statistics.TableStatistics;
import io.phenixdb.planner.optimizer.adapter.segment.IndexMethod;
import io.phenixdb.planner.optimizer.adapter.segment.TableIndexes;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Immutability;
import io.phenixdb.planner.plan.physical.IndexAccess;
import io.phenixdb.planner.plan.physical.IndexOrder;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.planner.plan.verification.Verification;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.Layout;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the work of a physical plan. The unit is roughly a nanosecond, but only the ratio of
 * two plans of one statement is meaningful.
 */
public final class PlanCost {
  private static final double START = 500;
  private static final double SCAN_A_ROW = 4;
  private static final double TEST_A_ROW = 6;
  private static final double FETCH_A_ROW = 100;
  private static final double HASH_A_ROW = 25;
  private static final double PASS_A_ROW = 5;
  private static final double SEARCH_A_VALUE = 40;
  private static final double ANALYZE_A_TEXT = 5_000;
  private static final double COMPARE_A_COMPONENT = 0.25;

  /** A vector index ranks about this many times the square root of its rows. */
  private static final double RANKED_VECTORS = 5;

  /** The share of rows that a full-text query is assumed to match. */
  private static final double MATCHED_TEXTS = 0.01;

  /** Of so many rows, one is assumed to pass a condition that looks into a long value. */
  private static final double ROWS_PER_MATCH = 4;

  /** The rows that a reader is taken to want when its limit is no constant. */
  public static final double UNKNOWN_LIMIT = 10;

  private final TableStatistics statistics;
  private final ToDoubleFunction<PhysicalPlan> output;

  /** Costs for tables of the given sizes. */
  public PlanCost(TableStatistics statistics) {
    this(statistics, plan -> plan.notes().estimatedRows());
  }

  /** Costs for given numbers of rows that the operators return. */
  public PlanCost(TableStatistics statistics, ToDoubleFunction<PhysicalPlan> output) {
    this.statistics = statistics;
    this.output = output;
  }

  /** The cost of an operator with its inputs and subqueries. */
  public double of(PhysicalPlan plan) {
    if (plan instanceof PhysicalPlan.Apply apply) {
      return of(apply.left()) + rows(apply.left()) * of(apply.right());
    }
    return START
        + own(plan) * error(plan)
        + Stream.concat(plan.inputs().stream(), SubqueryPlans.of(plan).stream())
            .mapToDouble(this::of)
            .sum();
  }

  /** The factor by which a seed falsifies the cost of an operator. */
  private static double error(PhysicalPlan plan) {
    Perturbation perturbation = Verification.settings().perturbation();
    return perturbation.isActive()
        ? perturbation.factor("cost " + plan.getClass().getSimpleName(), 1, 1, 1, 0.01, 100)
        : 1;
  }

  private double own(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.SegmentScan scan -> rows(scan.table()) * (SCAN_A_ROW + filterCost(scan));
      case PhysicalPlan.IndexScan scan -> indexScan(scan);
      case PhysicalPlan.KeyLookup lookup -> FETCH_A_ROW * matches(lookup.table(), lookup.index());
      case PhysicalPlan.KeyLookupJoin join ->
          rows(join.input()) * FETCH_A_ROW * matches(join.table(), join.index());
      case PhysicalPlan.VectorSearch search -> rows(search.input()) * vectorSearch(search);
      case PhysicalPlan.TextSearch search -> rows(search.table()) * MATCHED_TEXTS * FETCH_A_ROW;
      case PhysicalPlan.HashJoin join ->
          rows(join.right()) * HASH_A_ROW + rows(join.left()) * PASS_A_ROW;
      case PhysicalPlan.NestedLoopJoin join -> rows(join.left()) * rows(join.right());
      case PhysicalPlan.Sort sort -> rows(sort.input()) * HASH_A_ROW;
      default -> plan.inputs().stream().mapToDouble(this::rows).sum() * PASS_A_ROW;
    };
  }

  private static double filterCost(PhysicalPlan.SegmentScan scan) {
    return scan.filter() instanceof Expression filter ? TEST_A_ROW + callCost(filter) : 0;
  }

  /** The cost of the calls that look into a text, JSON, an array or another long value. */
  private static double callCost(Expression expression) {
    double own = 0;
    if (expression instanceof Expression.Call call
        && !(call.function() instanceof LogicOperator)
        && call.arguments().stream().anyMatch(PlanCost::isLongValueOfRow)) {
      own = call.function() == SearchFunction.TO_TSVECTOR ? ANALYZE_A_TEXT : SEARCH_A_VALUE;
    }
    return own + Operands.of(expression).stream().mapToDouble(PlanCost::callCost).sum();
  }

  private static boolean isLongValueOfRow(Expression value) {
    Layout layout = value.type().layout();
    return (layout == Layout.BYTES || layout == Layout.ARRAY)
        && !Immutability.isSteadyInStatement(value);
  }

  private double vectorSearch(PhysicalPlan.VectorSearch search) {
    double all = rows(search.table());
    double ranked = search.index() == null ? all : Math.min(all, RANKED_VECTORS * Math.sqrt(all));
    int dimension = search.table().columns().get(search.vectorColumn()).type().precision();
    return ranked * (SCAN_A_ROW + dimension * COMPARE_A_COMPONENT);
  }

  /** The operator reads the cheapest of its alternatives, or scans the table. */
  private double indexScan(PhysicalPlan.IndexScan scan) {
    double fetched = Double.POSITIVE_INFINITY;
    for (List<IndexAccess> union : scan.alternatives()) {
      fetched = Math.min(fetched, union.stream().mapToDouble(one -> fetched(scan, one)).sum());
    }
    IndexOrder order = scan.order();
    if (order != null) {
      double limit =
          order.limit() instanceof Expression.Constant constant
                  && constant.value() instanceof Long count
              ? (double) count
              : order.limit() == null ? rows(scan) : UNKNOWN_LIMIT;
      fetched = Math.min(fetched, fetched(scan, order.access()) * Math.min(1, limit / rows(scan)));
    }
    return Math.min(own(scan.scan()), fetched * FETCH_A_ROW);
  }

  /** The cost of an ordered scan that walks all of its range without finding a row. */
  public double ofWholeRange(PhysicalPlan.IndexScan scan) {
    return scan.walked().mapToDouble(access -> fetched(scan, access)).sum() * FETCH_A_ROW;
  }

  /** The rows in the ranges of an index: those of the result, unless other columns are tested. */
  private double fetched(PhysicalPlan.IndexScan scan, IndexAccess access) {
    TableDefinition table = scan.scan().table();
    List<Integer> columns = access.index().columns();
    FilterShape filter = FilterShape.of(scan.scan());
    int equal = 0;
    while (equal < columns.size() && filter.equal().contains(columns.get(equal))) {
      equal++;
    }
    double ofPrefix = Math.max(rows(scan), rowsPerValue(table, columns.subList(0, equal)));
    boolean ranged = equal < columns.size() && filter.ranged().contains(columns.get(equal));
    boolean ordered = IndexMethod.of(table, access.index()) == IndexMethod.ORDERED;
    if (!ordered || equal + (ranged ? 1 : 0) == filter.equal().size() + filter.ranged().size()) {
      return filter.equal().isEmpty()
              && filter.ranged().isEmpty()
              && scan.order() != null
              && !TableIndexes.isPartial(table, access.index())
          ? rows(table)
          : rows(scan) * (ordered && equal > 0 && searchesValues(scan.scan()) ? ROWS_PER_MATCH : 1);
    }
    return ranged ? Math.sqrt(ofPrefix * rows(scan)) : ofPrefix;
  }

  /** Whether a residual condition looks into a long value. */
  private static boolean searchesValues(PhysicalPlan.SegmentScan scan) {
    return FilterShape.others(scan).stream().anyMatch(conjunct -> callCost(conjunct) > 0);
  }

  private double matches(TableDefinition table, @Nullable LookupIndex index) {
    return index == null ? 1 : 1 + rowsPerValue(table, index.columns());
  }

  private double rowsPerValue(TableDefinition table, List<Integer> columns) {
    double rows = rows(table);
    for (int column : columns) {
      ColumnStatistics known = statistics.column(table.id(), table.columns().get(column).id());
      rows /= known == null ? Math.sqrt(rows(table)) : known.distinct();
    }
    return rows;
  }

  private double rows(TableDefinition table) {
    return Math.max(1, statistics.rows(table.id()));
  }

  private double rows(PhysicalPlan plan) {
    return Math.max(1, output.applyAsDouble(plan));
  }
}

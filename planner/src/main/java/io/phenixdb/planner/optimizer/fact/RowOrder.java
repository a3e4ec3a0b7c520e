package io.phenixdb.planner.optimizer.fact;

import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.operator.WindowOperator;
import io.phenixdb.planner.logical.rel.LockRows;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.plan.physical.SortKey;
import java.util.List;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.sql.SqlAggFunction;

/**
 * Which operators keep the order of a sorted subquery, and which depend on it. As in PostgreSQL,
 * {@code SELECT array_agg(x) FROM (SELECT ... ORDER BY y) t} has the subquery's order. Stateless.
 */
public final class RowOrder {
  /** How the result of an operator depends on the order of its input. */
  public enum Use {
    NONE,
    /** It has an order of its own, or none matters but among peers. */
    TIES,
    /** It has no other order. */
    CONSUMED
  }

  private RowOrder() {}

  /** How an operator uses the order of its input. */
  public static Use useBy(RelNode rel) {
    return switch (rel) {
      case Sort sort when sort.getCollation().getKeys().isEmpty() -> Use.CONSUMED;
      case Aggregate aggregate
          when aggregate.getAggCallList().stream().anyMatch(RowOrder::isConsumedBy) ->
          Use.CONSUMED;
      case Aggregate aggregate
          when aggregate.getAggCallList().stream()
              .anyMatch(call -> isSensitive(call.getAggregation())) ->
          Use.TIES;
      case Project project when project.containsOver() ->
          Rewrites.windows(project.getProjects()).stream().anyMatch(RowOrder::isConsumedBy)
              ? Use.CONSUMED
              : Use.TIES;
      default -> Use.NONE;
    };
  }

  /** Whether an aggregate call takes its order from the input. */
  public static boolean isConsumedBy(AggregateCall call) {
    return isSensitive(call.getAggregation())
        && !call.isDistinct()
        && call.getCollation().getKeys().isEmpty();
  }

  /** Whether a window function takes its order from the input. */
  public static boolean isConsumedBy(RexOver over) {
    return over.getWindow().orderKeys.isEmpty() && seesTies(over);
  }

  /** Whether the result of a window function depends on the order among peers. */
  static boolean seesTies(RexOver over) {
    RexWindow window = over.getWindow();
    boolean whole = window.getLowerBound().isUnbounded() && window.getUpperBound().isUnbounded();
    return switch (WindowOperator.functionOf(over)) {
      case ROW_NUMBER, NTILE, LAG, LEAD, FIRST_VALUE, LAST_VALUE, NTH_VALUE, ANOMALY_SCORE -> true;
      case RANK, DENSE_RANK, PERCENT_RANK, CUME_DIST -> false;
      case AGGREGATE -> isSensitive(over.getAggOperator()) || (window.isRows() && !whole);
    };
  }

  /** Whether an operator returns rows in the order of its first input. */
  public static boolean isKeptBy(RelNode rel) {
    return switch (rel) {
      case Project project ->
          Rewrites.windows(project.getProjects()).stream()
              .map(RexOver::getWindow)
              .allMatch(window -> window.partitionKeys.isEmpty() && window.orderKeys.isEmpty());
      case Sort limit -> limit.getCollation().getKeys().isEmpty();
      case Filter _, OptimizerBarrier _, LockRows _, Correlate _ -> true;
      default -> false;
    };
  }

  /** Whether the rows of an operator have the order of a sort, which is at it or below it. */
  public static boolean isSorted(RelNode rel) {
    return isKeptBy(rel) ? isSorted(rel.getInput(0)) : rel instanceof Sort;
  }

  /** Whether an operator depends on the order of a sort below it. */
  public static boolean consumesSort(RelNode rel) {
    return useBy(rel) == Use.CONSUMED && isSorted(rel.getInput(0));
  }

  /** The keys of a sort, each with an explicit position of NULL. */
  public static List<SortKey> keys(Sort sort) {
    return keys(sort.getCollation());
  }

  /** The same for any collation. */
  public static List<SortKey> keys(RelCollation collation) {
    return collation.getFieldCollations().stream().map(RowOrder::key).toList();
  }

  private static SortKey key(RelFieldCollation collation) {
    boolean descending = collation.getDirection().isDescending();
    boolean nullsFirst =
        switch (collation.nullDirection) {
          case FIRST -> true;
          case LAST -> false;
          case UNSPECIFIED -> descending;
        };
    return new SortKey(collation.getFieldIndex(), descending, nullsFirst);
  }

  private static boolean isSensitive(SqlAggFunction aggregate) {
    return aggregate instanceof AggregateOperator operator
        && operator.function().isOrderSensitive();
  }
}

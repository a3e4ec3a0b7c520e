package io.phenixdb.executor.order;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.RowCount;
import io.phenixdb.executor.scan.SegmentScanOperator;
import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.BatchCursor;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.read.ColumnRange;
import io.phenixdb.storage.read.TableReader;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * {@code ORDER BY key LIMIT n} over a scan. Where the order of the key is remembered, the sort is
 * given a few rows among which the first n are; else it is given the scan.
 */
public final class KeyOrderOperator implements Operator {
  /** Smaller tables are scanned in about the time that it takes to fetch some rows. */
  private static final long LEAST_ROWS = 8_192;

  /** A row is fetched by its id in the time in which so many are scanned. */
  private static final int FETCHING_COST = 32;

  private static final int MOST_FETCHED = 1 << 20;

  /**
   * What a run computes.
   *
   * @param ranges and {@code filter} are those of the scan
   * @param limit and {@code offset} are those of the sort
   */
  public record Evaluators(
      List<SegmentScanOperator.Range> ranges,
      @Nullable Evaluator filter,
      @Nullable Evaluator limit,
      @Nullable Evaluator offset) {}

  private final KeyedScan plan;
  private final Evaluators evaluators;
  private final Operator sortOfAll;
  private final UnaryOperator<Operator> sortOf;
  private final KeyOrders orders;

  /**
   * @param sortOfAll the sort over the scan
   * @param sortOf makes the sort over what stands for the scan
   */
  public KeyOrderOperator(
      KeyedScan plan,
      Evaluators evaluators,
      Operator sortOfAll,
      UnaryOperator<Operator> sortOf,
      KeyOrders orders) {
    this.plan = plan;
    this.evaluators = evaluators;
    this.sortOfAll = sortOfAll;
    this.sortOf = sortOf;
    this.orders = orders;
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    try (Buffer buffer = context.workBuffer()) {
      List<Batch> rows = candidates(context, buffer);
      if (rows != null) {
        // A sort has read all of its input when it is open.
        return sortOf.apply(_ -> Cursors.of(rows)).open(context);
      }
    }
    return sortOfAll.open(context);
  }

  /** Rows of the scan among which the wanted ones are, or null when all have to be read. */
  private @Nullable List<Batch> candidates(ExecutionContext context, Buffer buffer) {
    // There a scan counts as a read of its range, but a remembered order as one of the table.
    if (context.transaction().isolation() == IsolationLevel.SERIALIZABLE) {
      return null;
    }
    TableReader table = context.transaction().read(plan.scan().table());
    long rows = table.estimatedRows();
    long mostFetched = Math.min(MOST_FETCHED, rows / FETCHING_COST);
    long limit = RowCount.limit(evaluators.limit(), context, Long.MAX_VALUE);
    long offset = RowCount.offset(evaluators.offset(), context);
    if (rows < LEAST_ROWS || limit == 0 || limit > mostFetched - offset) {
      return null;
    }
    List<ColumnRange> ranges = SegmentScanOperator.bounds(evaluators.ranges(), context);
    if (ranges == null) {
      return null;
    }
    KeyOrders.Entry known = orders.of(table, plan.column(), context);
    KeyOrder order = known.order(table);
    if (order == null) {
      known.waste(rows);
      return null;
    }
    KeyWalk walk = new KeyWalk(plan, evaluators.filter(), table, context, buffer);
    List<Batch> found = walk.find(order, ranges, (int) (limit + offset), (int) mostFetched);
    known.waste(walk.wastedRows());
    return found;
  }
}

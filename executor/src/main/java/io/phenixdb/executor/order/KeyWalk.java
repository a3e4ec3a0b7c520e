package io.phenixdb.executor.order;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.BatchCursor;
import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.batch.LongColumn;
import io.phenixdb.storage.read.ColumnRange;
import io.phenixdb.storage.read.ScanRequest;
import io.phenixdb.storage.read.TableReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One search for the first rows of a scan by a remembered order. Confined to its statement.
 *
 * <ol>
 *   <li>Walk the order from the bound of the key, and fetch the rows that are still visible, until
 *       enough have passed the filter.
 *   <li>Read the keys of the rows that came later and of the transaction's own, and fetch those
 *       that lie between the bound and where the walk ended.
 * </ol>
 */
final class KeyWalk {
  private final KeyedScan plan;
  private final @Nullable Evaluator filter;
  private final TableReader table;
  private final ExecutionContext context;
  private final Buffer buffer;
  private final int[] columns;
  private final List<Batch> found = new ArrayList<>();
  private @Nullable Object lower;
  private @Nullable Object upper;
  private int fetchesLeft;
  private int passed;
  private long wastedRows;

  /**
   * @param buffer counts the rows that are found
   */
  KeyWalk(
      KeyedScan plan,
      @Nullable Evaluator filter,
      TableReader table,
      ExecutionContext context,
      Buffer buffer) {
    this.plan = plan;
    this.filter = filter;
    this.table = table;
    this.context = context;
    this.buffer = buffer;
    this.columns = plan.scan().tableColumns().stream().mapToInt(Integer::intValue).toArray();
  }

  /**
   * Rows that pass the filter, in any order, among which the first ones are; null when that takes
   * more fetches or memory than are allowed.
   *
   * @param ranges that the filter implies
   */
  @Nullable List<Batch> find(
      KeyOrder order, List<ColumnRange> ranges, int wanted, int mostFetched) {
    fetchesLeft = mostFetched;
    // Any bound will do, since the filter has the last word.
    for (ColumnRange range : ranges) {
      if (range.column() == plan.column()) {
        lower = lower == null ? range.lower() : lower;
        upper = upper == null ? range.upper() : upper;
      }
    }
    return walk(order, wanted) && addLater(order.nextRowId()) ? found : null;
  }

  /** Rows that were passed over because the order is not fresh. */
  long wastedRows() {
    return wastedRows;
  }

  private boolean walk(KeyOrder order, int wanted) {
    int from = lower == null ? 0 : order.countBelow(lower, false);
    int to = upper == null ? order.rowIds().length : order.countBelow(upper, true);
    int step = plan.descending() ? -1 : 1;
    int next = plan.descending() ? to - 1 : from;
    // One more than is wanted, for the row at a bound that the filter leaves out.
    for (int count = wanted + 1; passed < wanted && next >= from && next < to; count *= 2) {
      long[] rowIds = new long[count];
      int seen = 0;
      for (; seen < count && next >= from && next < to; next += step) {
        if (table.visible(order.rowIds()[next])) {
          rowIds[seen++] = order.rowIds()[next];
        } else {
          wastedRows++;
        }
      }
      if (!fetch(rowIds, seen)) {
        return false;
      }
    }
    if (passed >= wanted && plan.descending()) {
      lower = order.key(next - step);
    } else if (passed >= wanted) {
      upper = order.key(next - step);
    }
    return true;
  }

  private boolean addLater(long firstRowId) {
    ScanRequest request =
        new ScanRequest(
            new int[] {plan.column(), ScanRequest.ROW_ID},
            lower == null && upper == null
                ? List.of()
                : List.of(new ColumnRange(plan.column(), lower, upper)),
            plan.scan().tiers());
    try (BatchCursor rows = table.scan(request.from(firstRowId), context.statistics(plan.scan()))) {
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        context.checkCancelled();
        wastedRows += batch.size();
        if (!fetchWithinBounds(batch)) {
          wastedRows += table.estimatedRows();
          return false;
        }
      }
    }
    return true;
  }

  private boolean fetchWithinBounds(Batch batch) {
    long[] rowIds = new long[batch.size()];
    int count = 0;
    ColumnVector keys = batch.column(0);
    for (int row = 0; row < batch.size(); row++) {
      if ((lower == null || KeyOrder.compare(keys, row, lower) >= 0)
          && (upper == null || KeyOrder.compare(keys, row, upper) <= 0)) {
        rowIds[count++] = ((LongColumn) batch.column(1)).get(row);
      }
    }
    return fetch(rowIds, count);
  }

  private boolean fetch(long[] rowIds, int count) {
    fetchesLeft -= count;
    for (int from = 0; fetchesLeft >= 0 && from < count; from += Batch.TARGET_ROWS) {
      context.checkCancelled();
      long[] some = Arrays.copyOfRange(rowIds, from, Math.min(count, from + Batch.TARGET_ROWS));
      Batch rows = table.fetch(some, some.length, columns, context.statistics(plan.scan()));
      Batch passing = filter == null ? rows : Selection.of(rows, filter, context);
      if (passing.size() > 0) {
        found.add(passing);
        passed += passing.size();
        if (!buffer.tryResize(buffer.sizeBytes() + Columns.sizeBytes(rows))) {
          return false;
        }
      }
    }
    return fetchesLeft >= 0;
  }
}

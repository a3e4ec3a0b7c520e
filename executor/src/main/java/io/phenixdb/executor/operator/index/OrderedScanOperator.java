package io.phenixdb.executor.operator.index;

import static io.phenixdb.executor.operator.index.IndexScanOperator.FEW_ROWS;

import io.phenixdb.executor.expression.ConstantEvaluator;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.RowCount;
import io.phenixdb.executor.operator.index.IndexScanOperator.Choice;
import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.executor.operator.sort.SortOperator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.IndexOrder;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Returns the rows of a filter in the order of an index.
 *
 * <p>It fetches rows in small batches that grow, so a reader that stops early pays for few. A walk
 * can take long when the filter rejects most rows. Once it has cost as much as reading all passing
 * rows would, the operator reads and sorts those that it has not returned yet.
 */
public final class OrderedScanOperator implements Operator {
  /** The size of the first batch when the reader has no limit. */
  private static final int FIRST_BATCH_ROWS = 8;

  private final PhysicalPlan.IndexScan plan;
  private final IndexOrder order;
  private final IndexScanOperator unordered;
  private final KeyBounds bounds;
  private final @Nullable Evaluator limit;
  private final @Nullable Evaluator offset;

  /** Whether some other index may have far fewer entries for the filter. */
  private final boolean hasRivals;

  /** The types of the output columns and of the row id behind them. */
  private final List<DataType> types = new ArrayList<>();

  private final int[] outputColumns;
  private final RowComparator comparator;

  /**
   * Compiles a scan that has an order.
   *
   * @param unordered returns the same rows, with their ids as one more column
   */
  public OrderedScanOperator(
      PhysicalPlan.IndexScan plan,
      IndexScanOperator unordered,
      Function<Expression, Evaluator> compiler) {
    this.plan = plan;
    this.order = Objects.requireNonNull(plan.order());
    this.unordered = unordered;
    this.bounds = unordered.bounds(order.access(), compiler);
    this.limit = order.limit() == null ? null : compiler.apply(order.limit());
    this.offset = order.offset() == null ? null : compiler.apply(order.offset());
    this.hasRivals = plan.alternatives().stream().anyMatch(a -> !a.contains(order.access()));
    plan.columns().forEach(column -> types.add(column.type()));
    this.outputColumns = IntStream.range(0, types.size()).toArray();
    types.add(DataType.BIGINT);
    this.comparator = new RowComparator(order.keys(), types);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    long rows = RowCount.limit(limit, context, Long.MAX_VALUE);
    long skipped = RowCount.offset(offset, context);
    return new Walk(context, rows > Long.MAX_VALUE - skipped ? Long.MAX_VALUE : rows + skipped);
  }

  /** The ranges in the order in which they are read, or null when a leading column is not fixed. */
  private @Nullable List<KeyRange> ranges(ExecutionContext context) {
    List<KeyBox> boxes = bounds.boxes(context);
    for (KeyBox box : boxes) {
      if (!box.fixes(order.position())) {
        return null;
      }
    }
    SortKey first = order.keys().getFirst();
    if (first.nullsFirst() == first.descending()) {
      return directed(boxes);
    }
    List<KeyRange> ranges = new ArrayList<>();
    for (boolean isNull : new boolean[] {first.nullsFirst(), !first.nullsFirst()}) {
      KeyBox part = ColumnBounds.isNull(order.position(), isNull);
      ranges.addAll(directed(KeyBounds.intersect(boxes, List.of(part))));
    }
    return ranges;
  }

  private List<KeyRange> directed(List<KeyBox> boxes) {
    List<KeyRange> ranges = KeyBounds.ranges(boxes);
    return order.keys().getFirst().descending() ? ranges.reversed() : ranges;
  }

  private final class Walk implements BatchCursor {
    private final ExecutionContext context;
    private final TableReader table;
    private final long wanted;
    private final List<KeyRange> ranges;

    /** The ids of the returned rows, by batch. */
    private final List<LongColumn> returned = new ArrayList<>();

    private Candidates.@Nullable RowIds cursor;
    private @Nullable BatchCursor rest;
    private @Nullable Choice alternative;
    private int batchRows;
    private long examined;
    private long passed;

    /** The sort keys of the batch that reached the limit, and the row in it that did. */
    private ColumnVector @Nullable [] limitKeys;

    private int limitRow;

    /** The rows of the last step that were not returned yet. */
    private BatchCursor pending = Cursors.empty();

    Walk(ExecutionContext context, long wanted) {
      this.context = context;
      this.table = context.transaction().read(plan.scan().table());
      this.wanted = wanted;
      List<KeyRange> found = ranges(context);
      this.ranges = found == null ? List.of() : found;
      this.batchRows =
          wanted == Long.MAX_VALUE
              ? FIRST_BATCH_ROWS
              : Math.clamp(order.withTies() ? wanted + 1 : wanted, 1, Batch.TARGET_ROWS);
      if (found == null || (hasRivals && alternative().cost() <= FEW_ROWS && isLong())) {
        rest = rest();
      } else {
        cursor = walk();
      }
    }

    private Candidates.RowIds walk() {
      LookupIndex index = order.access().index();
      for (SortKey key : order.keys()) {
        if (key.descending() != isDescending()) {
          int width = index.columns().indexOf(plan.scan().tableColumns().get(key.column()));
          return new MixedOrderRows(table, index, ranges, width, isDescending());
        }
      }
      return new Candidates.InRanges(table, index, ranges).open(isDescending());
    }

    private boolean isDescending() {
      return order.keys().getFirst().descending();
    }

    private Choice alternative() {
      if (alternative == null) {
        alternative = unordered.choose(context);
      }
      return alternative;
    }

    /** Whether the whole walk would cost more than the alternative. */
    private boolean isLong() {
      return table.estimatedRows(order.access().index(), ranges) > alternative().cost();
    }

    @Override
    public @Nullable Batch next() {
      Batch rows = pending.next();
      while (rows == null && cursor instanceof Candidates.RowIds walk) {
        if (isTooCostly()) {
          cursor = null;
          rest = rest();
        } else {
          pending = step(walk);
          rows = pending.next();
        }
      }
      if (rows != null) {
        count(rows);
      } else if (rest != null) {
        rows = rest.next();
      }
      return rows == null ? null : rows.project(outputColumns);
    }

    private boolean isTooCostly() {
      if (examined > 0 && context.perturbation().oneIn(3, "index walk")) {
        return true;
      }
      if (examined + batchRows <= FEW_ROWS) {
        return false;
      }
      // Without a limit, a reader that has come so far is taken to read all rows.
      long expected = Math.max(examined, wanted);
      return expected > Math.max(FEW_ROWS, alternative().cost()) && isLong();
    }

    private BatchCursor step(Candidates.RowIds walk) {
      long[] rowIds = new long[batchRows];
      int count = walk.next(rowIds, batchRows);
      cursor = count < batchRows ? null : walk;
      examined += count;
      batchRows = Math.min(Batch.TARGET_ROWS, Math.max(2 * batchRows, FIRST_BATCH_ROWS));
      if (count == 0) {
        return Cursors.empty();
      }
      FetchedRows fetched = unordered.rows();
      CoveredColumn covered = walk.covered(fetched.columns());
      return fetched.fetch(table, rowIds, count, covered, context);
    }

    /** Notes that the walk returns some rows. */
    private void count(Batch rows) {
      if (order.withTies() && passed + rows.size() >= wanted) {
        endAfterTies(rows);
      }
      passed += rows.size();
      returned.add((LongColumn) rows.column(outputColumns.length));
    }

    /** Ends the walk when a batch reaches beyond the rows that tie with the last wanted one. */
    private void endAfterTies(Batch rows) {
      ColumnVector[] keys = comparator.keys(rows);
      if (limitKeys == null) {
        limitKeys = keys;
        limitRow = (int) Math.max(0, wanted - passed - 1);
      }
      if (comparator.compare(limitKeys, limitRow, keys, rows.size() - 1, 0) != 0) {
        cursor = null;
      }
    }

    /** The passing rows that were not returned yet. */
    private BatchCursor rest() {
      SeenRows seen = new SeenRows();
      for (LongColumn rowIds : returned) {
        for (int i = 0; i < rowIds.size(); i++) {
          boolean unused = seen.add(rowIds.get(i));
        }
      }
      Operator rows = new UnseenRows(unordered, alternative(), returned.isEmpty() ? null : seen);
      Evaluator most =
          wanted == Long.MAX_VALUE ? null : new ConstantEvaluator(wanted, DataType.BIGINT);
      return order.withTies()
          ? rows.open(context)
          : new SortOperator(rows, order.keys(), most, null, types).open(context);
    }

    @Override
    public void close() {
      Cursors.close(rest);
    }
  }
}

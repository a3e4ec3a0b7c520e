package io.phenixdb.executor.operator.scan;

import io.phenixdb.executor.expression.ConstantEvaluator;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.function.datetime.SpanFunctions;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.FilterOperator;
import io.phenixdb.executor.operator.JoinFilter;
import io.phenixdb.executor.operator.KeyFilterOperator;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.json.ScannedPaths;
import io.phenixdb.executor.value.hash.KeyIndex;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.engine.read.ColumnRange;
import io.phenixdb.storage.engine.read.PartitionedScan;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.TimeSpans;
import io.phenixdb.storage.engine.read.TopBound;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads a table, skipping blocks by the ranges and rows by the filter. */
public final class SegmentScanOperator implements Operator {

  /**
   * A range whose bounds are computed when the scan starts.
   *
   * @param lower constant, or null for no bound
   * @param upper constant, or null for no bound
   * @param spans constant, or null where there are bounds
   */
  public record Range(
      int column,
      @Nullable Evaluator lower,
      @Nullable Evaluator upper,
      @Nullable Evaluator spans) {}

  /** Smaller tables are read in less time than it takes to wake another thread. */
  private static final long LEAST_ROWS = 32_768;

  private final PhysicalPlan.SegmentScan plan;
  private final PhysicalPlan counted;
  private final List<Range> ranges;
  private final @Nullable Evaluator filter;
  private final @Nullable SampledRuns sample;
  private final ScannedPaths paths;
  private final int[] columns;
  private final ScanRequest plain;
  private final ScanRequest.@Nullable Top top;

  /**
   * A scan; the filter reads the scan's output columns.
   *
   * @param counted the operator in whose statistics the rows are counted
   * @param columns the ordinals or pseudo-columns to read; not to be changed
   */
  public SegmentScanOperator(
      PhysicalPlan.SegmentScan plan,
      PhysicalPlan counted,
      int[] columns,
      List<Range> ranges,
      @Nullable Evaluator filter,
      @Nullable SampledRuns sample,
      ScannedPaths paths) {
    this.paths = paths;
    this.sample = sample;
    this.plan = plan;
    this.counted = counted;
    this.ranges = List.copyOf(ranges);
    this.filter = filter;
    this.columns = columns;
    this.plain = new ScanRequest(columns, List.of(), plan.tiers());
    this.top = null;
  }

  private SegmentScanOperator(
      SegmentScanOperator like, List<Range> ranges, ScanRequest.@Nullable Top top) {
    this.sample = like.sample;
    this.paths = like.paths;
    this.plan = like.plan;
    this.counted = like.counted;
    this.ranges = List.copyOf(ranges);
    this.filter = like.filter;
    this.columns = like.columns;
    this.plain = like.plain;
    this.top = top;
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    ScanRequest request = request(context);
    if (request == null) {
      return Cursors.empty();
    }
    TableReader table = context.transaction().read(plan.table());
    long count = table.estimatedRows();
    if (count >= LEAST_ROWS) {
      context.memory().noteLargeInput();
    }
    BatchCursor rows = table.scan(request, context.statistics(counted));
    if (count >= LEAST_ROWS) {
      context.progress().scans(count);
      rows = new ScannedRows(rows, count, context.progress());
    }
    return filtered(rows, context);
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return context.transaction().read(plan.table()).estimatedRows() >= LEAST_ROWS;
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    ScanRequest request = request(context);
    if (request == null) {
      return Morsels.none();
    }
    if (splits(context)) {
      context.memory().noteLargeInput();
    }
    PartitionedScan scan = context.transaction().partition(plan.table(), request, most);
    if (scan == null) {
      return null;
    }
    long rows = context.transaction().read(plan.table()).estimatedRows();
    context.progress().scans(rows);
    long share = rows / Math.max(1, scan.parts());
    return new Morsels() {
      @Override
      public int count() {
        return scan.parts();
      }

      @Override
      public BatchCursor open(int part, ExecutionContext own) {
        return filtered(
            new ScannedRows(scan.open(part, own.statistics(counted)), share, own.progress()), own);
      }
    };
  }

  @Override
  public Operator reaching(int column, TopBound bound) {
    return columns[column] < 0
        ? this
        : new SegmentScanOperator(this, ranges, new ScanRequest.Top(columns[column], bound));
  }

  @Override
  public Operator within(int column, JoinFilter join) {
    DataType type = plan.columns().get(column).type();
    if (columns[column] < 0 || type.layout() != Layout.LONG) {
      return this;
    }
    List<Range> narrower = new ArrayList<>(ranges);
    narrower.add(
        new Range(
            columns[column],
            new ConstantEvaluator(join.least(), type),
            new ConstantEvaluator(join.most(), type),
            null));
    Operator scan = new SegmentScanOperator(this, narrower, top);
    return join.distant() && join.keys() instanceof KeyIndex keys
        ? new KeyFilterOperator(scan, column, keys, true)
        : scan;
  }

  /** The ordinals of the columns that it reads. Not to be changed. */
  public int[] columns() {
    return columns;
  }

  /** The condition over these columns, or null. */
  public @Nullable Evaluator filter() {
    return filter;
  }

  /** About how many rows a run would examine. */
  public long rowsToRead(ExecutionContext context) {
    ScanRequest request = request(context);
    return request == null ? 0 : context.transaction().read(plan.table()).estimatedRows(request);
  }

  private BatchCursor filtered(BatchCursor cursor, ExecutionContext context) {
    return filter == null ? cursor : FilterOperator.filter(cursor, filter, context);
  }

  /** What to read, or null for nothing. */
  private @Nullable ScanRequest request(ExecutionContext context) {
    if (filter != null && FilterOperator.rejectsAll(filter, context)) {
      return null;
    }
    ScanRequest request = ranges.isEmpty() ? plain : inRanges(context);
    if (request != null && top != null && (splits(context) || context.perturbation().isActive())) {
      request = request.ofTop(top);
    }
    return request == null
        ? null
        : paths.in(sample == null ? request : sample.narrowed(request, context), context);
  }

  private @Nullable ScanRequest inRanges(ExecutionContext context) {
    List<ColumnRange> bounds = bounds(ranges, context);
    if (bounds == null) {
      return null;
    }
    ScanRequest request = new ScanRequest(columns, bounds, plan.tiers());
    for (Range range : ranges) {
      if (range.column() == ScanRequest.ROW_ID
          && Objects.requireNonNull(range.lower()).value(context) instanceof Long first) {
        request = request.from(first);
      }
    }
    return request;
  }

  /** The ranges of a run, or null for no rows: a comparison with NULL is true for none. */
  public static @Nullable List<ColumnRange> bounds(List<Range> ranges, ExecutionContext context) {
    List<ColumnRange> bounds = new ArrayList<>(ranges.size());
    for (Range range : ranges) {
      Object lower = bound(range.lower(), context);
      Object upper = bound(range.upper(), context);
      TimeSpans spans =
          range.spans() == null
              ? null
              : SpanFunctions.spans(
                  (ArrayColumn) range.spans().evaluate(Evaluator.ONE_ROW, context), 0);
      boolean empty =
          (range.lower() != null && lower == null)
              || (range.upper() != null && upper == null)
              || (spans != null && spans.isEmpty());
      if (empty) {
        return null;
      }
      if (range.column() != ScanRequest.ROW_ID) {
        bounds.add(new ColumnRange(range.column(), lower, upper, spans));
      }
    }
    return bounds;
  }

  /** A bound as zone maps have them; null without one, and for NULL. */
  private static @Nullable Object bound(@Nullable Evaluator bound, ExecutionContext context) {
    if (bound == null) {
      return null;
    }
    Object value = bound.value(context);
    return value instanceof byte[] bytes && bound.type().extension() != null
        ? ExtendedValues.key(bytes)
        : value;
  }
}

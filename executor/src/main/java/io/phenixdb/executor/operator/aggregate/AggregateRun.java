package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.executor.function.registered.LinkedFunction;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One aggregate call in a run: its filter, the keys it has seen when it is DISTINCT, and its
 * accumulator.
 */
public final class AggregateRun {
  private final AggregateCall call;
  private final Accumulator accumulator;
  private final @Nullable DistinctRows distinct;
  private final int[] kept;
  private final int width;

  /** The distinct rows so far, if this run is to be merged into another one. */
  private @Nullable List<Batch> distinctRows;

  private long distinctRowBytes;

  /** No groups yet. */
  public AggregateRun(AggregateCall call, List<DataType> inputTypes, EvaluationContext context) {
    this(call, inputTypes, true, context);
  }

  /** The same; unless it is {@code grouped}, all rows are in group 0. */
  AggregateRun(
      AggregateCall call, List<DataType> inputTypes, boolean grouped, EvaluationContext context) {
    this.call = call;
    this.accumulator = accumulator(call, inputTypes, context);
    this.kept = keptColumns(call);
    this.width = inputTypes.size();
    this.distinct =
        call.distinct() && !call.arguments().isEmpty()
            ? distinct(call, kept, inputTypes, grouped)
            : null;
  }

  /** What a row of a DISTINCT call needs: its arguments, then what it is ordered by. */
  private static int[] keptColumns(AggregateCall call) {
    int count = call.arguments().size();
    int[] kept = new int[count + call.ordering().size()];
    Arrays.setAll(
        kept, i -> i < count ? call.arguments().get(i) : call.ordering().get(i - count).column());
    return kept;
  }

  private static DistinctRows distinct(
      AggregateCall call, int[] kept, List<DataType> inputTypes, boolean grouped) {
    List<DataType> types = new ArrayList<>();
    types.add(DataType.BIGINT);
    for (int column : kept) {
      types.add(inputTypes.get(column));
    }
    int firstKey = grouped ? 0 : 1;
    return new DistinctRows(types, firstKey, 1 + call.arguments().size() - firstKey, 0);
  }

  private static Accumulator accumulator(
      AggregateCall call, List<DataType> types, EvaluationContext context) {
    AggregateFunction function = call.function();
    if (function == AggregateFunction.COUNT_ROWS || function == AggregateFunction.COUNT) {
      return new CountAccumulator(
          function == AggregateFunction.COUNT ? call.arguments() : List.of(), call.type());
    }
    int argument = call.arguments().getFirst();
    DataType type = types.get(argument);
    if (call.type().is(ExtendedKind.NUMERIC) && NumericAccumulator.computes(function)) {
      return new NumericAccumulator(function, argument, call.type());
    }
    return switch (function) {
      case SUM, AVG -> {
        boolean average = function == AggregateFunction.AVG;
        if (call.type().is(ExtendedKind.INTERVAL)) {
          yield new IntervalAccumulator(argument, call.type(), average);
        } else if (type.is(ExtendedKind.VECTOR) || type.is(ExtendedKind.HALFVEC)) {
          yield new OpenVectorAccumulator(argument, call.type(), average);
        }
        yield switch (type.layout()) {
          case DOUBLE -> new DoubleSumAccumulator(argument, call.type(), average);
          case VECTOR -> new VectorAccumulator(argument, call.type(), average);
          default -> new ExactSumAccumulator(argument, type, call.type(), function);
        };
      }
      case PARTIAL_SUM -> new ExactSumAccumulator(argument, type, call.type(), function);
      case MERGE_AVG ->
          new AverageMerger(averaging(argument, type, call.type()), call.arguments().get(1));
      case MIN, MAX ->
          switch (type.layout()) {
            case LONG -> new LongAccumulator(function, argument, call.type());
            case DOUBLE ->
                new DoubleExtremeAccumulator(
                    function == AggregateFunction.MAX, argument, call.type());
            default -> new ValueAccumulator(function, argument, call.type());
          };
      case EVERY, ANY_TRUE, BIT_AND, BIT_OR, BIT_XOR ->
          new LongAccumulator(function, argument, call.type());
      case ANY_VALUE, SINGLE_VALUE -> new ValueAccumulator(function, argument, call.type());
      case MIN_BY, MAX_BY -> {
        int by = call.arguments().get(1);
        boolean largest = function == AggregateFunction.MAX_BY;
        yield new ValueByAccumulator(largest, argument, type, by, types.get(by));
      }
      case STDDEV_POP,
          STDDEV_SAMP,
          VAR_POP,
          VAR_SAMP,
          COVAR_POP,
          COVAR_SAMP,
          CORR,
          REGR_SLOPE,
          REGR_INTERCEPT,
          REGR_R2,
          REGR_AVGX,
          REGR_AVGY,
          REGR_SXX,
          REGR_SYY,
          REGR_SXY,
          REGR_COUNT ->
          new VarianceAccumulator(function, call.arguments(), call.type());
      case LISTAGG, ARRAY_AGG -> new CollectAccumulator(call, types);
      case MODE, MEDIAN, PERCENTILE_CONT, PERCENTILE_DISC -> new RankAccumulator(call, types);
      case PERCENTILE_AGG,
          APPROX_QUANTILE,
          HYPERLOGLOG,
          APPROX_COUNT_DISTINCT,
          TIME_WEIGHT,
          COUNTER_AGG,
          STATE_AGG,
          ROLLUP ->
          new SummaryAccumulator(call);
      case HISTOGRAM -> new HistogramAccumulator(call);
      case LTTB -> new LttbAccumulator(call);
      case PAILLIER_SUM -> new PaillierAccumulator(argument);
      case REGISTERED -> {
        LinkedFunction own = LinkedFunction.of(Objects.requireNonNull(call.registered()));
        yield call.ordering().isEmpty()
            ? new JavaAccumulator(own, call.arguments(), context)
            : new SortingAccumulator(
                call, types, sorted -> new JavaAccumulator(own, sorted, context));
      }
      case VECTOR_SUM -> new VectorAccumulator(argument, call.type(), false);
      case VECTOR_AVG -> new VectorAccumulator(argument, call.type(), true);
      case COUNT_ROWS, COUNT, GROUPING -> throw new IllegalStateException("handled above");
    };
  }

  private static AverageMerger.Averaging averaging(int argument, DataType type, DataType result) {
    if (result.is(ExtendedKind.NUMERIC)) {
      return new NumericAccumulator(AggregateFunction.AVG, argument, result);
    }
    if (result.is(ExtendedKind.INTERVAL)) {
      return new IntervalAccumulator(argument, result, true);
    }
    return type.layout() == Layout.DOUBLE
        ? new DoubleSumAccumulator(argument, result, true)
        : new ExactSumAccumulator(argument, type, result, AggregateFunction.AVG);
  }

  /**
   * Adds rows.
   *
   * @param groups the group of each row
   * @param groupCount the current number of groups
   */
  public void add(Batch input, int[] groups, int groupCount) {
    accumulator.ensure(groupCount);
    Batch rows = input;
    int[] rowGroups = groups;
    if (call.filter() >= 0) {
      int[] positions = new int[rows.size()];
      int count = Selection.positions(rows.column(call.filter()), positions);
      rowGroups = pick(rowGroups, positions, count);
      rows = rows.select(positions, count);
    }
    if (rows.size() == 0) {
      return;
    }
    if (distinct == null) {
      accumulator.add(rows, rowGroups);
    } else {
      addNew(distinct.fresh(withGroups(rows, rowGroups)));
    }
  }

  /** The same for rows of a few groups, which have been counted. */
  void add(Batch input, int[] groups, RowsByGroup byGroup) {
    if (call.filter() >= 0 || distinct != null) {
      add(input, groups, byGroup.sizes().length);
      return;
    }
    accumulator.ensure(byGroup.sizes().length);
    accumulator.add(input, groups, byGroup);
  }

  /** The group of each row beside the columns that a DISTINCT call needs. */
  private Batch withGroups(Batch rows, int[] groups) {
    int size = rows.size();
    long[] groupOf = new long[size];
    for (int i = 0; i < size; i++) {
      groupOf[i] = groups[i];
    }
    ColumnVector[] columns = new ColumnVector[kept.length + 1];
    columns[0] = new LongColumn(DataType.BIGINT, groupOf, null, size);
    for (int i = 0; i < kept.length; i++) {
      columns[i + 1] = rows.column(kept[i]);
    }
    return Batch.of(size, columns);
  }

  /** Adds rows of {@link #withGroups}; columns that the call does not need are anything. */
  private void addNew(Batch rows) {
    if (rows.size() == 0) {
      return;
    }
    if (distinctRows != null) {
      distinctRows.add(Columns.dense(rows));
      distinctRowBytes += Columns.sizeBytes(rows);
    }
    LongColumn groupOf = (LongColumn) rows.column(0);
    int[] groups = new int[rows.size()];
    for (int i = 0; i < groups.length; i++) {
      groups[i] = (int) groupOf.get(i);
    }
    ColumnVector[] columns = new ColumnVector[width];
    Arrays.fill(columns, groupOf);
    for (int i = 0; i < kept.length; i++) {
      columns[kept[i]] = rows.column(i + 1);
    }
    accumulator.add(Batch.of(rows.size(), columns), groups);
  }

  /** Whether {@link #merge} can be called. */
  boolean merges() {
    return distinct != null || accumulator.merges();
  }

  /** Prepares a run without rows to be merged into another one. */
  void keepForMerge() {
    distinctRows = distinct == null ? null : new ArrayList<>();
  }

  /** Adds the groups of a run of the same call over later rows. */
  void merge(AggregateRun other, int[] groups, int count, int groupCount) {
    accumulator.ensure(groupCount);
    if (distinct == null) {
      other.accumulator.ensure(count);
      accumulator.merge(other.accumulator, groups, count);
      return;
    }
    for (Batch rows : Objects.requireNonNull(other.distinctRows)) {
      LongColumn theirs = (LongColumn) rows.column(0);
      long[] ours = new long[rows.size()];
      Arrays.setAll(ours, row -> groups[(int) theirs.get(row)]);
      ColumnVector[] columns = rows.columns();
      columns[0] = new LongColumn(DataType.BIGINT, ours, null, ours.length);
      addNew(distinct.fresh(Batch.of(ours.length, columns)));
    }
  }

  /** {@link DecomposableAccumulator#carry} of a decomposable run. */
  public void carry(int[] groups, int count) {
    ((DecomposableAccumulator) accumulator).carry(groups, count);
  }

  /** Whether partial results may be combined in any order; see {@link DecomposableAccumulator}. */
  boolean isDecomposable() {
    return distinct == null && accumulator instanceof DecomposableAccumulator;
  }

  /** Adds group {@code sources[i]} of a decomposable run to group {@code groups[i]}. */
  void combine(AggregateRun other, int[] sources, int[] groups, int count) {
    ((DecomposableAccumulator) accumulator).merge(other.accumulator, sources, groups, count);
  }

  /** From now on what grows with each row goes to temporary files where it can. */
  void freeze(Object operator, ExecutionContext context) {
    if (distinct != null) {
      distinct.freeze(operator, context);
    }
  }

  /** Adds what went to temporary files; no rows may be added afterwards. */
  void addFrozen(Object operator, ExecutionContext context) {
    if (distinct != null) {
      distinct.finish(operator, context, this::addNew);
    }
  }

  private static int[] pick(int[] groups, int[] positions, int count) {
    int[] out = new int[count];
    for (int i = 0; i < count; i++) {
      out[i] = groups[positions[i]];
    }
    return out;
  }

  /** The results of all groups; more rows may be added afterwards. */
  public ColumnVector finish(int groups) {
    accumulator.ensure(groups);
    return accumulator.finish(groups);
  }

  /** Bytes held. */
  public long sizeBytes() {
    return accumulator.sizeBytes()
        + (distinct == null ? 0 : distinct.sizeBytes())
        + distinctRowBytes;
  }
}

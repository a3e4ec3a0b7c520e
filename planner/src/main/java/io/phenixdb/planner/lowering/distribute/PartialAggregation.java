package io.phenixdb.planner.lowering.distribute;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Splits an aggregation into a partial one in the shards and a final one at the coordinator. Used
 * once.
 *
 * <pre>
 * Aggregate(g; AVG(x), COUNT(DISTINCT y))      Aggregate(g; MERGE_AVG(s, n), COUNT(DISTINCT y))
 *   input                                  =&gt;    Gather
 *                                                  Aggregate(g, y; s = PARTIAL_SUM(x), n = COUNT(x))
 *                                                    input
 * </pre>
 *
 * <p>The shards also group by what DISTINCT calls read, unless each value is on one shard only.
 * Grouping sets are computed at the coordinator, from the finest groups.
 */
final class PartialAggregation {
  private static final Set<AggregateFunction> IGNORE_DUPLICATES =
      EnumSet.of(
          AggregateFunction.MIN,
          AggregateFunction.MAX,
          AggregateFunction.EVERY,
          AggregateFunction.ANY_TRUE,
          AggregateFunction.BIT_AND,
          AggregateFunction.BIT_OR,
          AggregateFunction.ANY_VALUE);

  private final PhysicalPlan.Aggregate whole;
  private final Partitioning partitioning;
  private final List<PlanColumn> inputColumns;
  private final List<Integer> groupBy;
  private final List<AggregateCall> partialCalls = new ArrayList<>();

  /** Prepares the split of an aggregation whose input is partitioned in some way. */
  PartialAggregation(PhysicalPlan.Aggregate whole, Partitioning partitioning) {
    this.whole = whole;
    this.partitioning = partitioning;
    this.inputColumns = whole.input().columns();
    this.groupBy = new ArrayList<>(whole.groupBy());
  }

  /** Whether each group is on one shard, so that nothing has to be merged. */
  boolean isUnnecessary() {
    return whole.groupingSets().stream()
        .allMatch(set -> !set.isEmpty() && partitioning.isDeterminedBy(columns(set)));
  }

  /** Whether copies of a table give the same result, in whatever order they have their rows. */
  boolean isIndependentOfOrder() {
    return whole.calls().stream()
        .allMatch(call ->
            merges(call)
                && call.function() != AggregateFunction.ANY_VALUE
                && (!isSum(call) || argumentType(call).layout() != Layout.DOUBLE));
  }

  private List<Integer> columns(List<Integer> groupingSet) {
    return groupingSet.stream().map(whole.groupBy()::get).toList();
  }

  /**
   * The final aggregation, or null if a call cannot be merged.
   *
   * @param gather puts a gather above the partial aggregation
   */
  @Nullable PhysicalPlan split(int shards, UnaryOperator<PhysicalPlan> gather) {
    for (AggregateCall call : whole.calls()) {
      if (needsValues(call)) {
        readColumns(call).filter(column -> !groupBy.contains(column)).forEach(groupBy::add);
      } else if (!merges(call)) {
        return null;
      }
    }
    List<AggregateCall> calls = whole.calls().stream().map(this::finalCall).toList();
    PhysicalPlan merged =
        new PhysicalPlan.Aggregate(
            gather.apply(partial(shards)),
            positions(whole.groupBy().size()),
            whole.groupingSets(),
            calls,
            mergedColumns(),
            whole.notes());
    return withZeroCounts(merged);
  }

  private static List<Integer> positions(int count) {
    return IntStream.range(0, count).boxed().toList();
  }

  /**
   * Whether the coordinator has to see the distinct values of a call's arguments. If one call needs
   * that, all do: its columns divide the shards' groups, and so repeat the values of the others.
   */
  private boolean needsValues(AggregateCall call) {
    return removesDuplicates(call)
        && !whole.calls().stream().filter(this::removesDuplicates).allMatch(this::mergesDistinct);
  }

  private boolean removesDuplicates(AggregateCall call) {
    return call.distinct()
        && !call.arguments().isEmpty()
        && !(merges(call) && IGNORE_DUPLICATES.contains(call.function()));
  }

  /** Whether the shards' results can be merged, because each value of a group is on one shard. */
  private boolean mergesDistinct(AggregateCall call) {
    return merges(call)
        && whole.groupingSets().size() == 1
        && whole.groupingSets().getFirst().size() == whole.groupBy().size()
        && partitioning.isDeterminedBy(
            Stream.concat(whole.groupBy().stream(), call.arguments().stream()).toList());
  }

  private static Stream<Integer> readColumns(AggregateCall call) {
    return Stream.of(
            call.arguments().stream(),
            call.ordering().stream().map(SortKey::column),
            Stream.of(call.filter()).filter(column -> column >= 0))
        .flatMap(columns -> columns);
  }

  private boolean merges(AggregateCall call) {
    return call.ordering().isEmpty()
        && switch (call.function()) {
          case COUNT_ROWS, COUNT, BIT_XOR, GROUPING -> true;
          case SUM, AVG ->
              argumentType(call).isNumeric()
                  || argumentType(call).is(ExtendedKind.INTERVAL)
                  || argumentType(call).kind() == TypeKind.INTERVAL_MONTH
                  || argumentType(call).kind() == TypeKind.INTERVAL_MICROS;
          default -> IGNORE_DUPLICATES.contains(call.function());
        };
  }

  private static boolean isSum(AggregateCall call) {
    return call.function() == AggregateFunction.SUM || call.function() == AggregateFunction.AVG;
  }

  private static boolean isCount(AggregateCall call) {
    return call.function() == AggregateFunction.COUNT
        || call.function() == AggregateFunction.COUNT_ROWS;
  }

  private DataType argumentType(AggregateCall call) {
    return inputColumns.get(call.arguments().getFirst()).type();
  }

  private AggregateCall finalCall(AggregateCall call) {
    if (needsValues(call) || call.function() == AggregateFunction.GROUPING) {
      return new AggregateCall(
          call.function(),
          call.arguments().stream().map(groupBy::indexOf).toList(),
          call.distinct(),
          groupBy.indexOf(call.filter()),
          call.ordering().stream()
              .map(key ->
                  new SortKey(groupBy.indexOf(key.column()), key.descending(), key.nullsFirst()))
              .toList(),
          call.type(),
          call.name());
    } else if (call.function() == AggregateFunction.AVG) {
      int sum = partialSum(call);
      int count = partialCall(call, AggregateFunction.COUNT, DataType.BIGINT);
      return merging(call, AggregateFunction.MERGE_AVG, List.of(sum, count));
    }
    int state = isSum(call) ? partialSum(call) : partialCall(call, call.function(), call.type());
    return merging(call, isCount(call) ? AggregateFunction.SUM : call.function(), List.of(state));
  }

  private static AggregateCall merging(
      AggregateCall call, AggregateFunction function, List<Integer> states) {
    return new AggregateCall(function, states, false, -1, List.of(), call.type(), call.name());
  }

  /** A shard's sum is neither rounded nor checked against the type of the result. */
  private int partialSum(AggregateCall call) {
    DataType argument = argumentType(call);
    if (call.type().is(ExtendedKind.NUMERIC)) {
      return partialCall(call, AggregateFunction.SUM, DataType.NUMERIC);
    } else if (argument.is(ExtendedKind.INTERVAL)) {
      return partialCall(call, AggregateFunction.SUM, DataType.INTERVAL);
    } else if (argument.layout() == Layout.DOUBLE) {
      return partialCall(call, AggregateFunction.SUM, DataType.DOUBLE);
    }
    int scale = argument.kind() == TypeKind.DECIMAL ? argument.scale() : 0;
    return partialCall(
        call,
        AggregateFunction.PARTIAL_SUM,
        DataType.decimal(DataType.MAX_DECIMAL_PRECISION, scale));
  }

  /** The column in which the shards return a function of a call's rows. */
  private int partialCall(AggregateCall call, AggregateFunction function, DataType type) {
    String name =
        function.name().toLowerCase(Locale.ROOT).replace("partial_", "")
            + call.arguments().stream()
                .map(column -> "_" + inputColumns.get(column).name())
                .collect(Collectors.joining());
    AggregateCall partial =
        new AggregateCall(
            function,
            call.arguments(),
            call.distinct() && !IGNORE_DUPLICATES.contains(function),
            call.filter(),
            List.of(),
            type,
            name);
    if (!partialCalls.contains(partial)) {
      partialCalls.add(partial);
    }
    return groupBy.size() + partialCalls.indexOf(partial);
  }

  private PhysicalPlan partial(int shards) {
    List<PlanColumn> columns = new ArrayList<>();
    groupBy.forEach(column -> columns.add(inputColumns.get(column)));
    partialCalls.forEach(call -> columns.add(new PlanColumn(call.name(), call.type(), true)));
    double rows = whole.input().notes().estimatedRows();
    if (groupBy.size() == whole.groupBy().size()) {
      rows = Math.min(rows, whole.notes().estimatedRows() * shards);
    }
    return new PhysicalPlan.Aggregate(
        whole.input(),
        List.copyOf(groupBy),
        List.of(positions(groupBy.size())),
        List.copyOf(partialCalls),
        List.copyOf(columns),
        new PlanNotes(rows, rows, List.of()));
  }

  /** A sum of no counts is NULL. Only the empty grouping set can have a group without rows. */
  private boolean mayLackCounts() {
    return whole.groupingSets().stream().anyMatch(List::isEmpty)
        && whole.calls().stream().anyMatch(PartialAggregation::isCount);
  }

  private List<PlanColumn> mergedColumns() {
    return whole.columns().stream()
        .map(column ->
            new PlanColumn(column.name(), column.type(), column.nullable() || mayLackCounts()))
        .toList();
  }

  private PhysicalPlan withZeroCounts(PhysicalPlan merged) {
    if (!mayLackCounts()) {
      return merged;
    }
    List<Expression> values = new ArrayList<>();
    for (PlanColumn column : whole.columns()) {
      int call = values.size() - whole.groupBy().size();
      Expression value = new Expression.Column(values.size(), column.type());
      Expression zero = new Expression.Constant(0L, column.type());
      values.add(
          call >= 0 && isCount(whole.calls().get(call))
              ? new Expression.Call(LogicOperator.COALESCE, List.of(value, zero), column.type())
              : value);
    }
    return new PhysicalPlan.Project(
        merged, values, whole.columns(), FragmentBuilder.estimateOf(whole));
  }
}

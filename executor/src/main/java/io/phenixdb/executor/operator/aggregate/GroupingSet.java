package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.SpillPartitions;
import io.phenixdb.executor.operator.spill.SpillFile;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.executor.value.hash.KeyIndex;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The groups of one grouping set in a run, and the values of the calls for each. */
final class GroupingSet {
  private static final int MAX_LEVEL = 6;
  private static final int LEAST_ROWS_PER_GROUP = 8;
  private static final int KEY_SEARCH_ROWS = 512;
  private static final Set<AggregateFunction> COUNTING =
      EnumSet.of(
          AggregateFunction.COUNT_ROWS,
          AggregateFunction.COUNT,
          AggregateFunction.SUM,
          AggregateFunction.PARTIAL_SUM,
          AggregateFunction.AVG);

  private final List<Integer> groupBy;
  private final List<Integer> kept;
  private final List<DataType> inputTypes;
  private final KeyIndex index;
  private final List<GroupColumn> keys = new ArrayList<>();
  private final List<AggregateCall> calls;
  private final List<@Nullable AggregateRun> runs = new ArrayList<>();

  /** How many of the calls count their rows. */
  private int counting;

  private final RowsByGroup byGroup = new RowsByGroup();
  private long keyBytes;

  /** The group of each row of a batch; zeros when there is the one group. */
  private int[] rowGroups = {};

  private @Nullable SpillPartitions others;

  /**
   * No groups yet; the one group when no column is kept.
   *
   * @param groupBy input columns
   * @param kept positions within {@code groupBy}
   */
  GroupingSet(
      List<Integer> groupBy,
      List<Integer> kept,
      List<AggregateCall> calls,
      List<DataType> inputTypes,
      ExecutionContext context) {
    this.groupBy = groupBy;
    this.kept = kept;
    this.inputTypes = inputTypes;
    List<DataType> types = new ArrayList<>(kept.size());
    kept.forEach(position -> types.add(inputTypes.get(groupBy.get(position))));
    this.index = KeyIndex.ofGroups(types);
    types.forEach(type -> keys.add(new GroupColumn(type)));
    this.calls = calls;
    for (AggregateCall call : calls) {
      counting += COUNTING.contains(call.function()) ? 1 : 0;
      boolean constant = call.function() == AggregateFunction.GROUPING;
      runs.add(constant ? null : new AggregateRun(call, inputTypes, !kept.isEmpty(), context));
    }
  }

  /**
   * From now on no more groups are made: rows of others go to temporary files by a hash of their
   * group. A set of one group has none to leave out.
   *
   * @param level how often the rows have been dealt; at {@link #MAX_LEVEL} groups are made after
   *     all
   */
  void freeze(Object operator, int level, ExecutionContext context) {
    if (others == null && !kept.isEmpty() && level < MAX_LEVEL) {
      others = new SpillPartitions(operator, inputTypes, level, context);
    }
    for (AggregateRun run : runs) {
      if (run != null) {
        run.freeze(operator, context);
      }
    }
  }

  /** The files with the rows of the groups that are left out; the caller closes them. */
  List<SpillFile> others() {
    return others == null ? List.of() : others.finish();
  }

  private void addFrozen(Batch input, SpillPartitions files) {
    int size = input.size();
    ColumnVector[] columns = keyColumns(input);
    int[] groups = new int[size];
    index.assign(columns, size, groups, false);
    int[] here = new int[size];
    int[] elsewhere = new int[size];
    int hereCount = 0;
    int elsewhereCount = 0;
    for (int i = 0; i < size; i++) {
      if (groups[i] == KeyIndex.ABSENT) {
        elsewhere[elsewhereCount++] = i;
      } else {
        groups[hereCount] = groups[i];
        here[hereCount++] = i;
      }
    }
    if (elsewhereCount > 0) {
      Batch left = inLayout(input.select(elsewhere, elsewhereCount));
      files.add(left, keyColumns(left));
    }
    if (hereCount > 0) {
      Batch rows = hereCount == size ? input : input.select(here, hereCount);
      for (AggregateRun run : runs) {
        if (run != null) {
          run.add(rows, groups, groupCount());
        }
      }
    }
  }

  /** Rows in the layout of spill files. Wide decimals may have arrived as longs. */
  private Batch inLayout(Batch rows) {
    ColumnVector[] columns = new ColumnVector[rows.width()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = Decimals.inLayout(rows.column(i), inputTypes.get(i));
    }
    return Batch.of(rows.size(), columns);
  }

  private ColumnVector[] keyColumns(Batch input) {
    ColumnVector[] columns = new ColumnVector[kept.size()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = input.column(groupBy.get(kept.get(i)));
    }
    return columns;
  }

  void add(Batch input) {
    if (others != null) {
      addFrozen(input, others);
      return;
    }
    int size = input.size();
    if (rowGroups.length < size) {
      rowGroups = new int[size];
    }
    int[] groups = rowGroups;
    if (!kept.isEmpty()) {
      ColumnVector[] columns = keyColumns(input);
      int known = index.size();
      index.assign(columns, size, groups, true);
      if (index.size() > known) {
        keepNewKeys(columns, groups, size, known);
      }
    }
    boolean few = counting > 1 && groupCount() > 1 && groupCount() <= size / LEAST_ROWS_PER_GROUP;
    if (few) {
      byGroup.take(input, groups, groupCount());
    }
    for (AggregateRun run : runs) {
      if (run != null && few) {
        run.add(input, groups, byGroup);
      } else if (run != null) {
        run.add(input, groups, groupCount());
      }
    }
  }

  /** Whether {@link #merge} can be called. */
  boolean merges() {
    return runs.stream().allMatch(run -> run == null || run.merges());
  }

  /** Prepares a set without rows to be merged into another one. */
  void keepForMerge() {
    runs.stream().filter(Objects::nonNull).forEach(AggregateRun::keepForMerge);
  }

  /** The group of each row of the batch that was added last. Not to be changed. */
  int[] lastGroups() {
    return rowGroups;
  }

  /** Whether coarser sets can be computed from this one instead of from the rows. */
  boolean isDecomposable() {
    return runs.stream().allMatch(run -> run == null || run.isDecomposable());
  }

  /** Adds the groups of a set over later rows, which is used up. */
  void merge(GroupingSet other) {
    merge(other, other.keys.stream().map(GroupColumn::values).toArray(ColumnVector[]::new));
  }

  /** Adds the groups of a decomposable set that keeps at least the same columns. */
  void rollUp(GroupingSet finer) {
    merge(finer, kept.stream().map(finer::keysOf).toArray(ColumnVector[]::new));
  }

  /** Adds groups; {@code columns} has their values in the columns that this set keeps. */
  private void merge(GroupingSet other, ColumnVector[] columns) {
    int count = other.groupCount();
    int[] groups = new int[count];
    if (!kept.isEmpty()) {
      int known = index.size();
      index.assign(columns, count, groups, true);
      if (index.size() > known) {
        keepNewKeys(columns, groups, count, known);
      }
    }
    for (int i = 0; i < runs.size(); i++) {
      AggregateRun run = runs.get(i);
      AggregateRun others = other.runs.get(i);
      if (run != null && others != null) {
        run.merge(others, groups, count, groupCount());
      }
    }
  }

  /** The value of each group in a kept column. */
  private ColumnVector keysOf(int column) {
    return keys.get(kept.indexOf(column)).values();
  }

  /** Whether this set keeps all columns that another keeps. */
  boolean refines(GroupingSet other) {
    return kept.containsAll(other.kept);
  }

  /** The number of columns that it keeps. */
  int width() {
    return kept.size();
  }

  private void keepNewKeys(ColumnVector[] columns, int[] groups, int size, int known) {
    int[] positions = new int[size];
    int count = 0;
    for (int from = 0; from < size && known + count < index.size(); from += KEY_SEARCH_ROWS) {
      for (int i = from, to = Math.min(size, from + KEY_SEARCH_ROWS); i < to; i++) {
        positions[count] = i;
        // Numbers grow by one: the first row of a group has the next one, no row has a later one.
        count += (known + count - 1 - groups[i]) >>> 31;
      }
    }
    for (int i = 0; i < columns.length; i++) {
      ColumnVector fresh = columns[i].gather(positions, count);
      keyBytes += Columns.sizeBytes(fresh);
      keys.get(i).append(fresh);
    }
  }

  int groupCount() {
    return kept.isEmpty() ? 1 : index.size();
  }

  /** One row a group: the group columns (NULL where not kept), then the calls. Called once. */
  Batch finish(Object operator, ExecutionContext context) {
    int groups = groupCount();
    for (AggregateRun run : runs) {
      if (run != null) {
        run.addFrozen(operator, context);
      }
    }
    ColumnVector[] columns = new ColumnVector[groupBy.size() + runs.size()];
    for (int i = 0; i < groupBy.size(); i++) {
      int at = kept.indexOf(i);
      columns[i] =
          at < 0 ? Columns.nulls(inputTypes.get(groupBy.get(i)), groups) : keys.get(at).values();
    }
    for (int i = 0; i < runs.size(); i++) {
      AggregateRun run = runs.get(i);
      columns[groupBy.size() + i] =
          run == null ? grouping(calls.get(i), groups) : run.finish(groups);
    }
    return Batch.of(groups, columns);
  }

  /** A bit an argument: 1 where this set does not keep the column. */
  private ColumnVector grouping(AggregateCall call, int groups) {
    long bits = 0;
    for (int argument : call.arguments()) {
      bits = bits << 1 | (kept.contains(groupBy.indexOf(argument)) ? 0 : 1);
    }
    long[] values = new long[groups];
    Arrays.fill(values, bits);
    return new LongColumn(call.type(), values, null, groups);
  }

  long sizeBytes() {
    long bytes = index.sizeBytes() + keyBytes;
    for (AggregateRun run : runs) {
      bytes += run == null ? 0 : run.sizeBytes();
    }
    return bytes;
  }
}

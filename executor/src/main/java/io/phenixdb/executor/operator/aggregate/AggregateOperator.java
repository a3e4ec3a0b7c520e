package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.operator.BatchMorsels;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Gather;
import io.phenixdb.executor.operator.JoinFilter;
import io.phenixdb.executor.operator.KeyFilterOperator;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.SampledMorsels;
import io.phenixdb.executor.value.hash.KeyIndex;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.engine.read.TopBound;
import java.util.List;

/**
 * Hash aggregation over one or more grouping sets in one pass. Groups come out in order of their
 * first row, as long as they fit the work memory; beyond it see {@link AggregateCursor}.
 *
 * @param groupBy input columns
 * @param groupingSets positions within {@code groupBy}
 * @param expectedGroups how many groups the planner expects
 */
public record AggregateOperator(
    Operator input,
    List<Integer> groupBy,
    List<List<Integer>> groupingSets,
    List<AggregateCall> calls,
    List<DataType> inputTypes,
    double expectedGroups)
    implements Operator {
  /** Fewer groups are not worth reading on several threads. */
  private static final double SPLIT_GROUPS = 32_768;

  public AggregateOperator {
    groupBy = List.copyOf(groupBy);
    groupingSets = List.copyOf(groupingSets);
    calls = List.copyOf(calls);
    inputTypes = List.copyOf(inputTypes);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return aggregate(context);
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return expectedGroups >= SPLIT_GROUPS && input.splits(context);
  }

  @Override
  public Morsels split(ExecutionContext context, int most) {
    AggregateCursor cursor = aggregate(context);
    return new BatchMorsels(cursor.takeGroupsInMemory(), most, cursor);
  }

  /** The input may leave out only some rows of an unwanted group, so the group is removed here. */
  @Override
  public Operator within(int column, JoinFilter filter) {
    if (!isKeyOfAllSets(column)) {
      return this;
    }
    if (filter.few() != null) {
      return over(input.within(groupBy.get(column), filter));
    }
    if (!(filter.keys() instanceof KeyIndex keys)
        || inputTypes.get(groupBy.get(column)).layout() != Layout.LONG) {
      return this;
    }
    Operator rows = input.within(groupBy.get(column), filter.further());
    return new KeyFilterOperator(over(rows), column, keys, false);
  }

  @Override
  public Operator reaching(int column, TopBound bound) {
    return isKeyOfAllSets(column)
            && bound.rows() <= TopGroups.MAX_ROWS
            && calls.stream().noneMatch(call -> call.function().isOrderSensitive())
        ? TopGroups.of(this, column, bound)
        : this;
  }

  private boolean isKeyOfAllSets(int column) {
    return column < groupBy.size() && groupingSets.stream().allMatch(set -> set.contains(column));
  }

  /** The same aggregation of other rows. */
  AggregateOperator over(Operator rows) {
    return new AggregateOperator(rows, groupBy, groupingSets, calls, inputTypes, expectedGroups);
  }

  private AggregateCursor aggregate(ExecutionContext context) {
    AggregateCursor cursor = new AggregateCursor(this, context);
    try {
      if (!inParallel(cursor, context)) {
        try (BatchCursor rows = Gather.open(input, context)) {
          cursor.read(rows);
        }
      }
      return cursor;
    } catch (RuntimeException | Error failure) {
      cursor.close();
      throw failure;
    }
  }

  /** Gives all groups to a cursor, unless one thread has to aggregate. */
  private boolean inParallel(AggregateCursor cursor, ExecutionContext context) {
    if (context.parallelism() == 1 || !input.splits(context)) {
      return false;
    }
    boolean candidate = PartitionedAggregation.isCandidate(this, context);
    Morsels morsels =
        candidate || newSets(context).merges()
            ? input.split(context, ParallelAggregation.parts(this, context))
            : null;
    if (morsels == null) {
      return false;
    }
    if (!candidate) {
      return merged(morsels, cursor, context);
    }
    SampledMorsels sampled = new SampledMorsels(morsels, context);
    PartitionedAggregation partitioned = new PartitionedAggregation(this, context);
    boolean suits;
    try {
      suits = partitioned.suits(sampled);
    } catch (RuntimeException | Error failure) {
      sampled.close();
      throw failure;
    }
    if (!suits) {
      return merged(sampled, cursor, context);
    }
    Batch groups = partitioned.run(sampled);
    if (groups != null) {
      cursor.take(groups);
    }
    return groups != null;
  }

  private boolean merged(Morsels morsels, AggregateCursor cursor, ExecutionContext context) {
    GroupingSets groups;
    try (morsels) {
      groups = new ParallelAggregation(this, context).run(morsels);
    }
    if (groups != null) {
      cursor.take(groups);
    }
    return groups != null;
  }

  boolean hasDistinctCall() {
    return calls.stream().anyMatch(AggregateCall::distinct);
  }

  /** The grouping sets without groups. */
  GroupingSets newSets(ExecutionContext context) {
    return new GroupingSets(this, groupingSets, context);
  }
}

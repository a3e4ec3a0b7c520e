package io.phenixdb.executor.operator.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.function.RowCall;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.catalog.builtin.ShardFunction;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.shard.ShardNumbers;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a fragment, as {@link ShardGather} lays them out, and the functions that read
 * them. The place of a value whose computation has failed holds the exception. Stateless.
 */
public final class FragmentParameters {
  private FragmentParameters() {}

  /**
   * Computes the parameters for shard 0. A failure is raised only where a row needs the value, as
   * it is without shards.
   */
  static @Nullable Object[] of(
      List<Integer> positions, List<Evaluator> values, ExecutionContext context) {
    int own = positions.isEmpty() ? 0 : Collections.max(positions) + 1;
    @Nullable Object[] parameters = new Object[own + values.size() + 1];
    positions.forEach(position -> parameters[position] = context.parameter(position));
    for (int i = 0; i < values.size(); i++) {
      int place = parameters.length - 2 - i;
      try {
        parameters[place] = values.get(i).value(context);
      } catch (DatabaseException failure) {
        context.checkCancelled();
        parameters[place] = failure;
      }
    }
    return onShard(parameters, 0);
  }

  /** A copy for a shard. */
  static @Nullable Object[] onShard(@Nullable Object[] parameters, int shard) {
    @Nullable Object[] copy = parameters.clone();
    copy[copy.length - 1] = (long) shard;
    return copy;
  }

  /** The evaluator of a call. */
  public static Evaluator evaluator(
      ShardFunction function, List<Evaluator> arguments, DataType type) {
    return switch (function) {
      case SHARD_OF ->
          new RowCall(
              args -> (row, out) -> out.appendLong(ShardRowIds.shard(args.longAt(0, row))),
              arguments,
              type,
              true,
              true);
      case SHARD_OF_KEY -> new ShardOfKey(arguments, type);
      case GLOBAL_ROW_ID -> new GlobalRowId(arguments.getFirst(), type);
      case LOCAL_ROW_ID ->
          new RowCall(
              args -> (row, out) -> out.appendLong(ShardRowIds.local(args.longAt(0, row))),
              arguments,
              type,
              true,
              true);
      case GATHER_VALUE -> new GatherValue(arguments.getFirst(), type);
    };
  }

  private record ShardOfKey(List<Evaluator> arguments, DataType type) implements Evaluator {
    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
      ShardNumbers numbers =
          context.shardNumbers((Long) requireNonNull(arguments.get(1).value(context)));
      ColumnVector rowIds = arguments.getFirst().evaluate(input, context);
      ColumnVector[] key =
          arguments.stream()
              .skip(2)
              .map(each -> each.evaluate(input, context))
              .toArray(ColumnVector[]::new);
      ColumnBuilder shards = new ColumnBuilder(type, input.size());
      for (int row = 0; row < input.size(); row++) {
        if (rowIds.isNull(row)) {
          shards.appendNull();
        } else {
          shards.appendLong(numbers.of(((LongColumn) rowIds).get(row), key, row));
        }
      }
      return shards.build();
    }
  }

  /** Its operand is a column of row ids, which has NULLs after an outer join. */
  private record GlobalRowId(Evaluator local, DataType type) implements Evaluator {
    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
      int shard = Math.toIntExact((Long) requireNonNull(context.parameter(-1)));
      LongColumn rowIds = (LongColumn) local.evaluate(input, context);
      return Columns.computed(
          type, ShardRowIds.global(shard, rowIds.values(), rowIds.size()), rowIds);
    }
  }

  private record GatherValue(Evaluator position, DataType type) implements Evaluator {
    @Override
    public boolean constant() {
      return true;
    }

    @Override
    public @Nullable Object value(EvaluationContext context) {
      Object value =
          context.parameter(-1 - Math.toIntExact((Long) requireNonNull(position.value(context))));
      if (value instanceof DatabaseException failure) {
        throw failure;
      }
      return value;
    }

    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
      return input.size() == 0
          ? Columns.nulls(type, 0)
          : Columns.broadcast(BoxedValues.repeat(type, value(context), 1), input.size());
    }
  }
}

package io.phenixdb.executor.operator.shard;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ColumnRange;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the shards that one execution of a fragment has to run on. Immutable. */
final class ShardSelector {
  private final List<ShardGather.Source> sources;
  private final List<Route> routes;

  /** Clears the shards that cannot have rows. */
  @FunctionalInterface
  private interface Route {
    void narrow(BitSet shards, ExecutionContext context);
  }

  ShardSelector(ShardGather plan, Function<Expression, Evaluator> compiler) {
    this.sources = plan.sources();
    this.routes = plan.routes().stream().map(route -> compile(route, compiler)).toList();
  }

  private static Route compile(ShardGather.Route route, Function<Expression, Evaluator> compiler) {
    return switch (route) {
      case ShardGather.ByNumber byNumber -> {
        Evaluator condition = compiler.apply(byNumber.condition());
        yield (shards, context) -> shards.and(passing(condition, context));
      }
      case ShardGather.ByKey byKey -> {
        List<List<Evaluator>> keys =
            byKey.keys().stream().map(key -> key.stream().map(compiler).toList()).toList();
        yield (shards, context) -> shards.and(owners(byKey, keys, context));
      }
    };
  }

  /** Whether the rows of all tables are where the plan assumes. */
  boolean isCurrent(Catalog catalog) {
    for (ShardGather.Source source : sources) {
      Distribution now = catalog.sharding().of(source.table().id());
      if (now == null
          || now.moving() != null
          || now.kind() != source.distribution().kind()
          || !now.columnIds().equals(source.distribution().columnIds())) {
        return false;
      }
    }
    return true;
  }

  /**
   * The shards in ascending order.
   *
   * @param parameters those of the fragment
   */
  int[] select(@Nullable Object[] parameters, ExecutionContext context) {
    BitSet shards = new BitSet();
    for (ShardGather.Source source : sources) {
      // A serializable transaction depends on the distribution of each table that it asks about.
      add(context.transaction().shardsOf(source.table(), List.of()), shards);
    }
    for (Route route : routes) {
      try {
        route.narrow(shards, context.with(parameters));
      } catch (DatabaseException e) {
        // The fragment evaluates the same expressions, and raises the error if a row needs them.
        context.checkCancelled();
      }
    }
    return shards.cardinality() == 1 ? new int[] {shards.nextSetBit(0)} : shards.stream().toArray();
  }

  private static void add(int[] shards, BitSet all) {
    for (int shard : shards) {
      all.set(shard);
    }
  }

  /** The groups of the shards whose numbers pass a condition. */
  private static BitSet passing(Evaluator condition, ExecutionContext context) {
    ShardLayout layout = context.transaction().catalog().sharding().layout();
    int[] groups = layout.groupsByShard();
    long[] numbers = IntStream.of(layout.shards().owners()).asLongStream().toArray();
    Batch rows =
        Batch.of(numbers.length, new LongColumn(DataType.INTEGER, numbers, null, numbers.length));
    int[] positions = IntStream.range(0, numbers.length).toArray();
    int count = condition.filter(rows, positions, numbers.length, context);
    BitSet passing = new BitSet();
    Arrays.stream(positions, 0, count)
        .forEach(position -> passing.set(groups[(int) numbers[position]]));
    return passing;
  }

  private static BitSet owners(
      ShardGather.ByKey route, List<List<Evaluator>> keys, ExecutionContext context) {
    BitSet owners = new BitSet();
    for (List<Evaluator> key : keys) {
      List<ColumnRange> ranges = new ArrayList<>();
      for (int i = 0; i < key.size(); i++) {
        if (key.get(i).value(context) instanceof Object value) { // Nothing equals NULL.
          ranges.add(new ColumnRange(route.ordinals().get(i), value, value, null));
        }
      }
      if (ranges.size() == key.size()) {
        add(context.transaction().shardsOf(route.table(), ranges), owners);
      }
    }
    return owners;
  }
}

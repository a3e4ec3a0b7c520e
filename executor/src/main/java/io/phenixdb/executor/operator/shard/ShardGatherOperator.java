package io.phenixdb.executor.operator.shard;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.JoinFilter;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.StatementResources;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.Transaction;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a fragment on the shards that may have rows, and returns their rows shard by shard. */
public final class ShardGatherOperator implements Operator {
  /** Fewer rows are read in less time than it takes to wake another thread. */
  private static final long LEAST_PARALLEL_ROWS = 32_768;

  private final ShardGather plan;
  private final Fragment fragment;
  private final List<Evaluator> values;
  private final ShardSelector selector;
  private final @Nullable ShardSearch search;
  private final List<RunOptions.Narrowing> narrowings;

  /**
   * Compiles a gather.
   *
   * @param fragment its input, compiled as a statement of its own
   */
  public ShardGatherOperator(
      ShardGather plan, CompiledPlan fragment, Function<Expression, Evaluator> compiler) {
    this.plan = plan;
    this.fragment = new Fragment(fragment);
    this.values = plan.values().stream().map(compiler).toList();
    this.selector = new ShardSelector(plan, compiler);
    this.search =
        this.fragment
            .search()
            .map(found -> new ShardSearch(found, plan.tenants(), compiler))
            .orElse(null);
    this.narrowings = List.of();
  }

  private ShardGatherOperator(ShardGatherOperator wider, RunOptions.Narrowing more) {
    this.plan = wider.plan;
    this.fragment = wider.fragment;
    this.values = wider.values;
    this.selector = wider.selector;
    this.search = wider.search;
    this.narrowings = Stream.concat(wider.narrowings.stream(), Stream.of(more)).toList();
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return start(context, false).rows(plan.readsRowIds());
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return plan.rowsRead() >= LEAST_PARALLEL_ROWS;
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    return splits(context) ? start(context, true) : null;
  }

  @Override
  public Operator within(int column, JoinFilter filter) {
    return new ShardGatherOperator(this, new RunOptions.Narrowing(column, filter));
  }

  private ShardRuns start(ExecutionContext context, boolean readsAhead) {
    if (splits(context)) {
      context.memory().noteLargeInput();
    }
    Transaction transaction = context.transaction();
    @Nullable Object[] parameters = FragmentParameters.of(plan.parameters(), values, context);
    ShardSearch.Run run =
        search == null ? ShardSearch.Run.NONE : search.prepare(parameters, context);
    List<BroadcastRows> broadcasts = BroadcastRows.collect(fragment.broadcasts(), context);
    if (broadcasts != null && selector.isCurrent(transaction.catalog())) {
      int[] shards = selector.select(parameters, context);
      transaction.connectTo(shards);
      RunOptions options = options(Math.max(1, shards.length), readsAhead, context);
      FragmentTask task = new FragmentTask(fragment, parameters, broadcasts, run, options, context);
      assert task.survivesEncoding(transaction.catalog()) : "cannot send " + plan.input();
      return ShardRuns.start(
          task, shards.length, splits(context), part -> transaction.run(shards[part], task));
    }
    FragmentTask whole =
        new FragmentTask(
            fragment, parameters, List.of(), run, options(1, readsAhead, context), context);
    return ShardRuns.start(whole, 1, false, _ -> whole.open(transaction, 0));
  }

  /** The shards share the statement's threads and work memory. */
  private RunOptions options(int shards, boolean readsAhead, ExecutionContext context) {
    return new RunOptions(
        narrowings,
        readsAhead,
        context.profile() != null,
        Math.ceilDiv(context.parallelism(), shards),
        Math.max(StatementResources.MIN_WORK_MEMORY_BYTES, context.workMemoryBytes() / shards));
  }
}

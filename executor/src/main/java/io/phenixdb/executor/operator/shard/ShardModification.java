package io.phenixdb.executor.operator.shard;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ModifyResult;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.Transaction;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs a fragment that changes rows on the one shard that has them. Thread-safe. */
public final class ShardModification {
  private final ShardGather plan;
  private final Fragment fragment;
  private final List<Evaluator> values;
  private final ShardSelector selector;

  /**
   * Compiles a gather whose input is a modification.
   *
   * @param fragment that input, compiled as a statement of its own
   */
  public ShardModification(
      ShardGather plan, CompiledModification fragment, Function<Expression, Evaluator> compiler) {
    this.plan = plan;
    this.fragment = new Fragment(fragment);
    this.values = plan.values().stream().map(compiler).toList();
    this.selector = new ShardSelector(plan, compiler);
  }

  private TableDefinition table() {
    return ((ModifyPlan.OfTable) plan.input()).table();
  }

  /** As {@link io.phenixdb.storage.engine.ShardTask#writesOneRow}. */
  public boolean writesOneRow() {
    return fragment.writesOneRow();
  }

  /**
   * Makes the changes; null if it has made none, because they cannot run in one shard.
   *
   * @param isLast as for {@link Transaction#modify}
   */
  public @Nullable ModifyResult tryRun(ExecutionContext context, boolean isLast) {
    Transaction transaction = context.transaction();
    if (!selector.isCurrent(transaction.catalog())) {
      return null;
    }
    @Nullable Object[] parameters = FragmentParameters.of(plan.parameters(), values, context);
    int[] shards = selector.select(parameters, context);
    if (shards.length != 1) {
      return null;
    }
    RunOptions options =
        new RunOptions(List.of(), false, false, context.parallelism(), context.workMemoryBytes());
    FragmentTask task =
        new FragmentTask(fragment, parameters, List.of(), ShardSearch.Run.NONE, options, context);
    assert task.survivesEncoding(transaction.catalog()) : "cannot send " + plan.input();
    return transaction.modify(table(), shards[0], task, isLast) instanceof List<Batch> output
        ? ModificationOutput.read(output, table(), plan.input(), context)
        : null;
  }
}

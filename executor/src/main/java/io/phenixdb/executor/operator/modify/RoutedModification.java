package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ModifyResult;
import io.phenixdb.executor.operator.shard.ShardModification;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A modification that runs as a whole in one shard. An execution runs at the coordinator instead if
 * it needs several shards, fires triggers or is profiled.
 */
public record RoutedModification(CompiledModification atCoordinator, ShardModification inShard)
    implements CompiledModification {
  @Override
  public ModifyPlan plan() {
    return atCoordinator.plan();
  }

  @Override
  public ModifyResult run(ExecutionContext context) {
    return run(context, false);
  }

  @Override
  public ModifyResult runLast(ExecutionContext context) {
    return run(context, true);
  }

  private ModifyResult run(ExecutionContext context, boolean isLast) {
    return context.profile() == null && tryInShard(context, isLast) instanceof ModifyResult result
        ? result
        : atCoordinator.run(context);
  }

  private @Nullable ModifyResult tryInShard(ExecutionContext context, boolean isLast) {
    Transaction transaction = context.transaction();
    int position = transaction.position();
    boolean done = false;
    try (TriggerScope scope = new TriggerScope(context)) {
      Modification change = (Modification) atCoordinator;
      ModifyResult result =
          change.isTriggered(scope.triggers()) ? null : inShard.tryRun(context, isLast);
      if (result != null) {
        change.changes().forEach(scope.triggers()::end);
        scope.complete(transaction, position);
      }
      done = true;
      return result;
    } finally {
      if (!done) {
        transaction.rollbackTo(position);
      }
    }
  }

  @Override
  public boolean isWorthProfiling() {
    return !inShard.writesOneRow();
  }

  @Override
  public boolean takesParameterRows(Catalog catalog) {
    return atCoordinator.takesParameterRows(catalog);
  }

  @Override
  public List<Batch> runAll(ExecutionContext context, Batch parameters) {
    return atCoordinator.runAll(context, parameters);
  }
}

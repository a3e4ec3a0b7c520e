package io.phenixdb.executor.operator.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.StatementResources;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a fragment, as the coordinator gives it to each shard. In this process it shares
 * the statement's memory, temporary files and cancellation. Thread-safe.
 *
 * @param broadcasts for other nodes; this one reads the working tables of the coordinator
 * @param coordinator only what any thread may ask of it is used
 */
record FragmentTask(
    Fragment fragment,
    @Nullable Object[] parameters,
    List<BroadcastRows> broadcasts,
    ShardSearch.Run search,
    RunOptions options,
    ExecutionContext coordinator)
    implements ShardTask {

  @Override
  public BatchCursor open(Transaction branch, int shard) {
    StatementResources shared = coordinator.resources();
    ExecutionContext context =
        new ExecutionContext(
            branch,
            FragmentParameters.onShard(parameters, shard),
            coordinator.statementStart(),
            coordinator.session(),
            coordinator.systemTables(),
            coordinator.cancellation(),
            coordinator.progress(),
            new StatementResources(
                shared.memory(),
                shared.files(),
                options.workMemoryBytes(),
                shared.workers(),
                options.threads(),
                shared.perturbation()),
            options.newProfile());
    for (PhysicalPlan.WorkingTable table : fragment.broadcasts()) {
      context.setWorkingTable(table.name(), requireNonNull(coordinator.workingTable(table.name())));
    }
    if (search.query() instanceof WeightedQuery query) {
      query.install(context);
    }
    if (coordinator.isBelowOffset()) {
      context.noteOffset();
    }
    return fragment.open(options, context);
  }

  @Override
  public boolean writesOneRow() {
    return fragment.writesOneRow();
  }

  @Override
  public boolean isShort() {
    return search.isShort();
  }

  @Override
  public boolean isCancelled() {
    return coordinator.cancellation().requested();
  }

  @Override
  public byte[] encode(Catalog catalog) {
    List<FragmentCodecs.Value> values = new ArrayList<>(broadcasts);
    if (search.query() instanceof WeightedQuery query) {
      values.add(query);
    }
    values.addAll(FragmentCodecs.Value.allOf(parameters));
    return new TaskMessage(
            fragment.encode(catalog),
            values,
            options,
            SessionFacts.of(
                coordinator.session(), fragment.settings(), coordinator.isBelowOffset()),
            coordinator.statementStart(),
            coordinator.cancellation().remainingMillis(),
            coordinator.resources().files().limitBytes())
        .encode(catalog);
  }

  /** Whether it could travel: it is decoded, and gives the same bytes again. For assertions. */
  boolean survivesEncoding(Catalog catalog) {
    byte[] bytes = encode(catalog);
    TaskMessage message = TaskMessage.decode(bytes, catalog);
    PhysicalPlan plan = message.plan(catalog);
    return Arrays.equals(bytes, message.encode(catalog))
        && plan.equals(fragment.operators().getFirst());
  }
}

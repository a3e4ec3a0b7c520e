package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ModifyResult;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.operator.foreign.ForeignServers;
import io.phenixdb.executor.operator.foreign.ForeignWriter;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An INSERT, UPDATE or DELETE whose changes go to the source of a foreign table. */
public final class ForeignModification implements CompiledModification {
  private final ModifyPlan.OfTable plan;
  private final Modification modification;
  private final ForeignServers servers;

  /** Redirects the changes of the modification that was compiled from a plan. */
  public ForeignModification(
      ModifyPlan.OfTable plan, Modification modification, ForeignServers servers) {
    this.plan = plan;
    this.modification = modification;
    this.servers = servers;
  }

  @Override
  public ModifyPlan plan() {
    return plan;
  }

  @Override
  public ModifyResult run(ExecutionContext context) {
    try (ForeignWriter source = new ForeignWriter(plan, servers, context)) {
      return modification.runWith(context, triggers -> new Writer(source, triggers));
    }
  }

  @Override
  public boolean takesParameterRows(Catalog catalog) {
    return modification.takesParameterRows(catalog);
  }

  @Override
  public List<Batch> runAll(ExecutionContext context, Batch parameters) {
    try (ForeignWriter source = new ForeignWriter(plan, servers, context)) {
      return ((InsertModification) modification).runAll(context, parameters, source::insert);
    }
  }

  private record Writer(ForeignWriter source, Triggers triggers) implements RowWriter {
    @Override
    public long[] insert(TableDefinition table, Batch rows) {
      source.insert(rows);
      return new long[0];
    }

    @Override
    public long[] update(
        TableDefinition table, long[] rowIds, Batch rows, @Nullable BitSet changed) {
      source.update(rowIds, rows);
      return rowIds;
    }

    @Override
    public void delete(TableDefinition table, long[] rowIds) {
      source.delete(rowIds);
    }

    @Override
    public RowIdTracker touched(TableDefinition table) {
      return new RowIdTracker();
    }
  }
}

package io.phenixdb.executor.operator.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of a working table that the coordinator sends with a fragment. */
@WireName("BroadcastRows")
record BroadcastRows(List<Batch> batches) implements FragmentCodecs.Value {

  private static final long MAX_BYTES = 8 << 20;

  /** The rows of each table; null if they are too large to be sent. */
  static @Nullable List<BroadcastRows> collect(
      List<PhysicalPlan.WorkingTable> tables, ExecutionContext context) {
    List<BroadcastRows> all = new ArrayList<>();
    long room = Math.min(MAX_BYTES, context.workMemoryBytes());
    for (PhysicalPlan.WorkingTable table : tables) {
      List<Batch> batches = new ArrayList<>();
      try (BatchCursor rows = requireNonNull(context.workingTable(table.name())).read()) {
        while (rows.next() instanceof Batch batch) {
          room -= Columns.sizeBytes(batch);
          if (room < 0) {
            return null;
          }
          batches.add(batch);
        }
      }
      all.add(new BroadcastRows(batches));
    }
    return all;
  }

  /** Makes them a working table. Its memory and files belong to the resources of the context. */
  void install(PhysicalPlan.WorkingTable table, ExecutionContext context) {
    MaterializedRows rows = new MaterializedRows(table, PlanColumn.types(table.columns()), context);
    batches.forEach(rows::add);
    context.setWorkingTable(table.name(), rows);
  }
}

package io.phenixdb.executor.operator.shard;

import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ModifyResult;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ScanStatistics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;

/**
 * The batches of a fragment that changes rows: one column of counts, and then the rows of
 * RETURNING. The counts are the update count, the rows of each kind of write, and the reads.
 * Stateless.
 */
final class ModificationOutput {
  private static final List<TriggerDefinition.Event> WRITES =
      List.of(
          TriggerDefinition.Event.INSERT,
          TriggerDefinition.Event.UPDATE,
          TriggerDefinition.Event.DELETE);

  private ModificationOutput() {}

  /**
   * Runs a modification in a shard.
   *
   * @param reads where the context counts
   */
  static List<Batch> of(
      CompiledModification modification, ExecutionContext context, ScanStatistics reads) {
    long[] written = new long[WRITES.size()];
    ModifyResult result =
        modification.runInShard(context, (_, kind, rows) -> written[WRITES.indexOf(kind)] += rows);
    LongStream.Builder counts = LongStream.builder().add(result.updateCount());
    Arrays.stream(written).forEach(counts);
    CountReports.write(reads, counts);
    long[] numbers = counts.build().toArray();
    List<Batch> output = new ArrayList<>();
    output.add(
        Batch.of(numbers.length, new LongColumn(DataType.BIGINT, numbers, null, numbers.length)));
    output.addAll(result.returning());
    return output;
  }

  /** The result, whose counts are added to those of the coordinator. */
  static ModifyResult read(
      List<Batch> output, TableDefinition table, PhysicalPlan plan, ExecutionContext coordinator) {
    Batch first = output.getFirst();
    PrimitiveIterator.OfLong counts =
        Arrays.stream(((LongColumn) first.column(0)).values(), 0, first.size()).iterator();
    long updateCount = counts.nextLong();
    for (TriggerDefinition.Event kind : WRITES) {
      int rows = Math.clamp(counts.nextLong(), 0, Integer.MAX_VALUE);
      if (rows > 0) {
        coordinator.systemTables().countWrites(table.id(), kind, rows);
      }
    }
    CountReports.read(counts, coordinator.statistics(plan));
    return new ModifyResult(updateCount, output.subList(1, output.size()));
  }
}

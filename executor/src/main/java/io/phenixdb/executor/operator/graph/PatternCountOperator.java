package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.Slices;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.index.pgm.matching.PatternCount;
import java.util.List;

/** The number of matches of some patterns together: one row. */
public final class PatternCountOperator implements Operator {
  private final PhysicalPlan.PatternCount plan;
  private final List<Operator> inputs;

  /** A count over keys of the vertices that meet the patterns' conditions. */
  public PatternCountOperator(PhysicalPlan.PatternCount plan, List<Operator> inputs) {
    this.plan = plan;
    this.inputs = List.copyOf(inputs);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    try (StatementGuard guard = new StatementGuard(context)) {
      GraphReader graph = context.transaction().read(plan.graph());
      PatternReader reader = new PatternReader(graph, inputs, context, guard);
      long count = PatternCount.of(plan.patterns().stream().map(reader::pattern).toList(), guard);
      DataType type = plan.columns().getFirst().type();
      return new Slices(Batch.of(1, new LongColumn(type, new long[] {count}, null, 1)), null);
    }
  }
}

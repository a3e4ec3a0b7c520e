package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.index.pgm.matching.PatternMatches;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The matches of a pattern with cycles as rows of their vertices' keys. */
public final class PatternMatchOperator implements Operator {
  private final PhysicalPlan.PatternMatch plan;
  private final List<Operator> inputs;

  /** Matches among the vertices that meet the pattern's conditions, given by their keys. */
  public PatternMatchOperator(PhysicalPlan.PatternMatch plan, List<Operator> inputs) {
    this.plan = plan;
    this.inputs = List.copyOf(inputs);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return new MatchCursor(context);
  }

  private final class MatchCursor implements BatchCursor {
    private final StatementGuard guard;
    private final PatternMatches matches;
    private final ElementKeys keys;

    /** For each vertex of the pattern, its values in a batch of matches; null if unused. */
    private final int[] @Nullable [] vertices;

    MatchCursor(ExecutionContext context) {
      GraphReader graph = context.transaction().read(plan.graph());
      this.guard = new StatementGuard(context);
      this.keys = new ElementKeys(plan.graph(), graph, context.statistics(plan), context);
      this.vertices = new int[plan.pattern().vertices().size()][];
      for (int vertex : plan.outputs()) {
        vertices[vertex] = new int[Batch.TARGET_ROWS];
      }
      PatternReader reader = new PatternReader(graph, inputs, context, guard);
      this.matches = new PatternMatches(reader.pattern(plan.pattern()), guard);
    }

    @Override
    public @Nullable Batch next() {
      int count = matches.next(vertices, Batch.TARGET_ROWS);
      if (count == 0) {
        return null;
      }
      ColumnVector[] columns = new ColumnVector[plan.outputs().size()];
      for (int i = 0; i < columns.length; i++) {
        int vertex = plan.outputs().get(i);
        int table = plan.pattern().vertices().get(vertex).vertexTable();
        int[] ids = java.util.Objects.requireNonNull(vertices[vertex]);
        columns[i] =
            keys.keyColumns(table, ids, count, List.of(plan.columns().get(i).type())).column(0);
      }
      return Batch.of(count, columns);
    }

    @Override
    public void close() {
      guard.close();
    }
  }
}

package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Computes the weights of edges from their rows. Unlike {@link ElementRows} it keeps nothing,
 * because an algorithm reads each edge once.
 */
record EdgeWeights(
    PhysicalPlan.GraphAlgorithm plan, List<PathProgram.Step> steps, ExecutionContext context) {
  private static final int ROWS_AT_ONCE = 1 << 14;

  /**
   * The weight of each edge, NaN for NULL; 22023 if one is negative, or infinite except in SSSP.
   */
  double[] of(int[] tables, long[] rows, int count) {
    double[] weights = new double[count];
    int[] edges = new int[Math.min(count, ROWS_AT_ONCE)];
    for (PathProgram.Step step : steps) {
      int size = 0;
      for (int edge = 0; edge < count; edge++) {
        if (tables[edge] == step.table()) {
          edges[size++] = edge;
        }
        if (size == edges.length || (size > 0 && edge == count - 1)) {
          read(step, Arrays.copyOf(edges, size), rows, weights);
          size = 0;
        }
      }
    }
    return weights;
  }

  private void read(PathProgram.Step step, int[] edges, long[] rows, double[] weights) {
    long tableId = plan.graph().edgeTables().get(step.table()).tableId();
    TableReader table = ElementTable.reader(ElementTable.of(tableId, context), context);
    ScanStatistics statistics = context.statistics(plan);
    int[] columns = step.columns().stream().mapToInt(Integer::intValue).toArray();
    long[] ids = Arrays.stream(edges).mapToLong(edge -> rows[edge]).toArray();
    int next = 0;
    for (long[] part : table.batches(ids, ids.length, columns, statistics)) {
      context.checkCancelled();
      Batch input =
          columns.length == 0
              ? Batch.of(part.length)
              : table.peek(part, part.length, columns, statistics);
      DoubleColumn values =
          (DoubleColumn) Objects.requireNonNull(step.cost()).evaluate(input, context);
      for (int i = 0; i < part.length; i++) {
        weights[edges[next++]] = values.isNull(i) ? Double.NaN : checked(values.get(i));
      }
    }
  }

  private double checked(double weight) {
    if (weight < 0 || (Double.isInfinite(weight) && !plan.function().equals("SSSP"))) {
      throw Errors.invalidArgument(
          "the WEIGHT of an edge is " + weight + "; it must be finite and at least 0");
    }
    return weight;
  }
}

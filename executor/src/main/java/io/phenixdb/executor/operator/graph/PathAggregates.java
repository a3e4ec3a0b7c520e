package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.aggregate.AggregateRun;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.plan.physical.PathOutput;
import io.phenixdb.planner.plan.physical.PathOutput.Place;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.GraphReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Aggregates over the elements of paths, in the order of the paths. */
final class PathAggregates {
  private final ExecutionContext context;
  private final PhysicalPlan.PathExpand plan;
  private final PathProgram program;
  private final GraphReader graph;
  private final ElementValues vertexValues;
  private final ElementValues edgeValues;

  /** Elements of paths: the path, table and row of each. */
  private static final class Elements {
    int[] paths = new int[64];
    int[] tables = new int[64];
    long[] rows = new long[64];
    int count;

    void add(int path, int table, long row) {
      if (count == paths.length) {
        paths = Arrays.copyOf(paths, count * 2);
        tables = Arrays.copyOf(tables, count * 2);
        rows = Arrays.copyOf(rows, count * 2);
      }
      paths[count] = path;
      tables[count] = table;
      rows[count++] = row;
    }
  }

  PathAggregates(
      PhysicalPlan.PathExpand plan,
      PathProgram program,
      GraphReader graph,
      ExecutionContext context) {
    this.plan = plan;
    this.program = program;
    this.graph = graph;
    this.context = context;
    this.vertexValues = ElementValues.ofVertices(plan, context);
    this.edgeValues = ElementValues.ofEdges(plan, context);
  }

  /** One value a path. */
  ColumnVector column(int index, PathOutput.Aggregate aggregate, FoundPaths found) {
    Elements elements = elements(aggregate, found);
    int[] groups = Arrays.copyOf(elements.paths, elements.count);
    List<Integer> arguments = new ArrayList<>();
    List<DataType> types = new ArrayList<>();
    List<ColumnVector> columns = new ArrayList<>();
    if (aggregate.function() != AggregateFunction.COUNT_ROWS) {
      ColumnVector values =
          (aggregate.place() == Place.EDGE ? edgeValues : vertexValues)
              .column(program.values().get(index), elements.tables, elements.rows, elements.count);
      arguments.add(0);
      types.add(values.type());
      columns.add(values);
      if (aggregate.separator() != null) {
        ColumnBuilder separator = new ColumnBuilder(DataType.VARCHAR);
        separator.appendString(aggregate.separator());
        arguments.add(1);
        types.add(DataType.VARCHAR);
        columns.add(Columns.broadcast(separator.build(), elements.count));
      }
    }
    AggregateCall call =
        new AggregateCall(
            aggregate.function(),
            arguments,
            aggregate.distinct(),
            -1,
            List.of(),
            aggregate.type(),
            "aggregate");
    AggregateRun run = new AggregateRun(call, types, context);
    if (elements.count > 0) {
      Batch rows = Batch.of(elements.count, columns.toArray(ColumnVector[]::new));
      run.add(rows, groups, found.count());
    }
    return run.finish(found.count());
  }

  private Elements elements(PathOutput.Aggregate aggregate, FoundPaths found) {
    Elements elements = new Elements();
    long[] row = new long[1];
    for (int path = 0; path < found.count(); path++) {
      int start = found.edgeStart(path);
      int length = found.length(path);
      for (int k = 0; k < length; k++) {
        int at = plan.reverse() ? length - 1 - k : k;
        if (!aggregate.hops().contains(found.edgeHop(start + at))) {
          continue;
        }
        if (aggregate.place() == Place.EDGE) {
          elements.add(path, found.edgeTable(start + at), found.edgeRow(start + at));
        } else {
          int shift = (aggregate.place() == Place.BEFORE) == plan.reverse() ? 1 : 0;
          int vertex = found.vertex(found.vertexStart(path) + at + shift);
          graph.vertexRows(new int[] {vertex}, 1, row);
          elements.add(path, graph.vertexTable(vertex), row[0]);
        }
      }
    }
    return elements;
  }
}

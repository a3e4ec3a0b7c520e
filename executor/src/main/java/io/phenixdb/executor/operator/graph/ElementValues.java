package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Reads values of vertices, or of edges, that may be of several tables. */
final class ElementValues {
  private final PhysicalPlan.PathExpand plan;
  private final List<Long> tableIds;
  private final ExecutionContext context;

  private ElementValues(
      PhysicalPlan.PathExpand plan, List<Long> tableIds, ExecutionContext context) {
    this.plan = plan;
    this.tableIds = tableIds;
    this.context = context;
  }

  static ElementValues ofVertices(PhysicalPlan.PathExpand plan, ExecutionContext context) {
    return new ElementValues(
        plan, plan.graph().vertexTables().stream().map(VertexTable::tableId).toList(), context);
  }

  static ElementValues ofEdges(PhysicalPlan.PathExpand plan, ExecutionContext context) {
    return new ElementValues(
        plan, plan.graph().edgeTables().stream().map(EdgeTable::tableId).toList(), context);
  }

  /**
   * The value of each element, NULL for one of a table that no step is for.
   *
   * @param steps one or more tables, each with the value as its condition, all of one type
   * @param tables the table of each element, by its position in the graph
   * @param rows the row of each element
   */
  ColumnVector column(List<PathProgram.Step> steps, int[] tables, long[] rows, int count) {
    DataType type = Objects.requireNonNull(steps.getFirst().condition()).type();
    List<Batch> parts = new ArrayList<>();
    int[] places = new int[count];
    Arrays.fill(places, -1);
    int total = 0;
    for (PathProgram.Step step : steps) {
      long[] own = new long[count];
      int size = 0;
      for (int i = 0; i < count; i++) {
        if (tables[i] == step.table()) {
          places[i] = total + size;
          own[size++] = rows[i];
        }
      }
      if (size == count) {
        return read(step, own, size);
      }
      if (size > 0) {
        parts.add(Batch.of(size, read(step, own, size)));
        total += size;
      }
    }
    parts.add(Batch.of(1, Columns.nulls(type, 1)));
    for (int i = 0; i < count; i++) {
      places[i] = places[i] < 0 ? total : places[i];
    }
    return Columns.concat(parts, List.of(type)).column(0).gather(places, count);
  }

  private ColumnVector read(PathProgram.Step step, long[] rows, int size) {
    TableDefinition table = ElementTable.of(tableIds.get(step.table()), context);
    int[] columns = step.columns().stream().mapToInt(Integer::intValue).toArray();
    Batch batch =
        ElementTable.reader(table, context).fetch(rows, size, columns, context.statistics(plan));
    Evaluator value = Objects.requireNonNull(step.condition());
    return value.evaluate(batch, context);
  }
}

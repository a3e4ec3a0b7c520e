package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.expression.ColumnEvaluator;
import io.phenixdb.executor.function.cast.CastEvaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.plan.physical.ElementIdentifier;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Reads the keys and the identifiers ({@link ElementIdentifier}) of vertices and edges. */
final class ElementKeys {
  private final PropertyGraphDefinition graph;
  private final GraphReader reader;
  private final ScanStatistics statistics;
  private final ExecutionContext context;

  ElementKeys(
      PropertyGraphDefinition graph,
      GraphReader reader,
      ScanStatistics statistics,
      ExecutionContext context) {
    this.graph = graph;
    this.reader = reader;
    this.statistics = statistics;
    this.context = context;
  }

  /** The key columns of vertices of one table, in the types given. */
  Batch keyColumns(int vertexTable, int[] vertices, int count, List<DataType> types) {
    Batch keys = reader.vertexKeys(vertexTable, vertices, count);
    ColumnVector[] columns = new ColumnVector[types.size()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = typed(keys.column(i), types.get(i));
    }
    return Batch.of(count, columns);
  }

  /** The identifiers of vertices. */
  ColumnVector vertices(int[] vertices, int count, DataType type) {
    int[] tables = new int[count];
    for (int i = 0; i < count; i++) {
      tables[i] = reader.vertexTable(vertices[i]);
    }
    return byTable(
        tables,
        count,
        type,
        (table, positions, size) -> {
          int[] chosen = new int[size];
          for (int i = 0; i < size; i++) {
            chosen[i] = vertices[positions[i]];
          }
          return identifiers(
              ElementIdentifier.vertexTable(graph, table), reader.vertexKeys(table, chosen, size));
        });
  }

  /** The identifiers of edges. An edge without a key has its row id as key. */
  ColumnVector edges(int[] edgeTables, long[] edgeRows, int count, DataType type) {
    return byTable(
        edgeTables,
        count,
        type,
        (edgeTable, positions, size) -> {
          EdgeTable edge = graph.edgeTables().get(edgeTable);
          TableDefinition table = ElementTable.of(edge.tableId(), context);
          int[] columns =
              edge.keyColumns().isEmpty()
                  ? new int[] {ScanRequest.ROW_ID}
                  : edge.keyColumns().stream().mapToInt(Integer::intValue).toArray();
          long[] chosen = new long[size];
          for (int i = 0; i < size; i++) {
            chosen[i] = edgeRows[positions[i]];
          }
          return identifiers(
              ElementIdentifier.edgeTable(graph, edgeTable),
              ElementTable.reader(table, context).fetch(chosen, size, columns, statistics));
        });
  }

  @FunctionalInterface
  private interface KeyReader {
    ColumnVector read(int table, int[] positions, int size);
  }

  /** Reads keys table by table and puts them back in order. */
  private ColumnVector byTable(int[] tables, int count, DataType type, KeyReader keys) {
    List<Batch> parts = new ArrayList<>();
    int[] places = new int[count];
    boolean[] done = new boolean[count];
    int total = 0;
    for (int first = 0; first < count; first++) {
      if (done[first]) {
        continue;
      }
      int[] positions = new int[count - first];
      int size = 0;
      for (int i = first; i < count; i++) {
        if (tables[i] == tables[first]) {
          done[i] = true;
          places[i] = total + size;
          positions[size++] = i;
        }
      }
      parts.add(Batch.of(size, typed(keys.read(tables[first], positions, size), type)));
      total += size;
    }
    if (parts.isEmpty()) {
      return Columns.nulls(type, 0);
    }
    ColumnVector all = Columns.concat(parts, List.of(type)).column(0);
    return parts.size() == 1 ? all : all.gather(places, count);
  }

  private ColumnVector identifiers(String table, Batch keys) {
    if (ElementIdentifier.isPlainKey(table, keys.width())) {
      return keys.column(0);
    }
    ColumnBuilder out = new ColumnBuilder(DataType.VARCHAR);
    for (int row = 0; row < keys.size(); row++) {
      List<String> key = new ArrayList<>();
      for (int i = 0; i < keys.width(); i++) {
        key.add(Objects.requireNonNull(ValueText.standard(keys.column(i), row, context.zone())));
      }
      out.appendString(new ElementIdentifier(table, key).text());
    }
    return out.build();
  }

  private ColumnVector typed(ColumnVector column, DataType type) {
    boolean same =
        column.type().kind() == type.kind()
            && column.type().layout() == type.layout()
            && (type.kind() != TypeKind.DECIMAL || column.type().scale() == type.scale());
    return same
        ? column.as(type)
        : new CastEvaluator(new ColumnEvaluator(0, column.type()), type, false)
            .evaluate(Batch.of(column.size(), column), context);
  }
}

package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.plan.physical.ElementIdentifier;
import io.phenixdb.planner.statement.ddl.graph.GraphText;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Label;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.GraphReader;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Rows that describe property graphs, and what they have learned. */
final class GraphRows {
  private GraphRows() {}

  static void graphs(Reading reading, RowSink sink) {
    for (PropertyGraphDefinition graph : reading.catalog().graphs().values()) {
      sink.add(
          reading.database(),
          reading.schema(graph.name().schema()),
          graph.name().name(),
          new GraphText(reading.catalog()).of(graph));
    }
  }

  static void elementTables(Reading reading, RowSink sink) {
    for (PropertyGraphDefinition graph : reading.catalog().graphs().values()) {
      for (VertexTable vertex : graph.vertexTables()) {
        TableDefinition table = reading.catalog().table(vertex.tableId());
        if (table != null) {
          sink.add(
              reading.database(),
              reading.schema(graph.name().schema()),
              graph.name().name(),
              vertex.alias(),
              "VERTEX",
              reading.database(),
              reading.schema(table.name().schema()),
              table.name().name(),
              InformationSchemaRows.names(table, vertex.keyColumns()),
              null,
              null,
              null,
              null);
        }
      }
      for (EdgeTable edge : graph.edgeTables()) {
        TableDefinition table = reading.catalog().table(edge.tableId());
        if (table != null) {
          sink.add(
              reading.database(),
              reading.schema(graph.name().schema()),
              graph.name().name(),
              edge.alias(),
              "EDGE",
              reading.database(),
              reading.schema(table.name().schema()),
              table.name().name(),
              InformationSchemaRows.names(table, edge.keyColumns()),
              graph.vertexTables().get(edge.sourceVertexTable()).alias(),
              InformationSchemaRows.names(table, edge.sourceColumns()),
              graph.vertexTables().get(edge.destinationVertexTable()).alias(),
              InformationSchemaRows.names(table, edge.destinationColumns()));
        }
      }
    }
  }

  /** The edges of each vertex that has learned something. */
  static void learnedEdges(Reading reading, RowSink sink) {
    ZoneId zone = reading.execution().zone();
    long now = reading.execution().statementStart().toEpochMilli();
    for (PropertyGraphDefinition graph : reading.catalog().graphs().values()) {
      for (int i = 0; i < graph.edgeTables().size(); i++) {
        EdgeTable edges = graph.edgeTables().get(i);
        if (edges.isLearned()) {
          GraphReader reader = reading.execution().transaction().read(graph);
          reader
              .learnedEdges(i, now)
              .forEach(edge ->
                  sink.add(
                      graph.name().schema(),
                      graph.name().name(),
                      edges.alias(),
                      key(reader, edges.sourceVertexTable(), edge.source(), zone),
                      key(reader, edges.destinationVertexTable(), edge.destination(), zone),
                      edge.probability(),
                      edge.weight(),
                      edge.uses(),
                      edge.uses() == 0
                          ? null
                          : DateTimes.toLocal(edge.lastUsedMillis() * 1000, zone)));
        }
      }
    }
  }

  /** The key of a vertex as text, without its table. */
  private static String key(GraphReader reader, int vertexTable, int vertex, ZoneId zone) {
    Batch key = reader.vertexKeys(vertexTable, new int[] {vertex}, 1);
    List<String> columns =
        IntStream.range(0, key.width())
            .mapToObj(i -> Objects.requireNonNull(ValueText.standard(key.column(i), 0, zone)))
            .toList();
    return key.width() == 1 ? columns.getFirst() : new ElementIdentifier("", columns).text();
  }

  /** Something to do with each label of each element table of each graph. */
  private interface LabelVisitor {
    void visit(
        PropertyGraphDefinition graph, String alias, Label label, @Nullable TableDefinition table);
  }

  static void labels(Reading reading, RowSink sink) {
    visitLabels(
        reading,
        (graph, alias, label, table) ->
            sink.add(
                reading.database(),
                graph.name().schema(),
                graph.name().name(),
                label.name(),
                alias));
  }

  static void properties(Reading reading, RowSink sink) {
    visitLabels(
        reading,
        (graph, alias, label, table) -> {
          for (Property property : label.properties()) {
            boolean column = property.column() >= 0 && table != null;
            sink.add(
                reading.database(),
                graph.name().schema(),
                graph.name().name(),
                property.name(),
                label.name(),
                alias,
                column && table != null
                    ? table.columns().get(property.column()).type().toString()
                    : null,
                column && table != null
                    ? table.columns().get(property.column()).name()
                    : property.expressionSql());
          }
        });
  }

  private static void visitLabels(Reading reading, LabelVisitor visitor) {
    for (PropertyGraphDefinition graph : reading.catalog().graphs().values()) {
      for (VertexTable vertex : graph.vertexTables()) {
        visit(reading, graph, vertex.alias(), vertex.tableId(), vertex.labels(), visitor);
      }
      for (EdgeTable edge : graph.edgeTables()) {
        visit(reading, graph, edge.alias(), edge.tableId(), edge.labels(), visitor);
      }
    }
  }

  private static void visit(
      Reading reading,
      PropertyGraphDefinition graph,
      String alias,
      long tableId,
      List<Label> labels,
      LabelVisitor visitor) {
    for (Label label : labels) {
      visitor.visit(graph, alias, label, reading.catalog().table(tableId));
    }
  }
}

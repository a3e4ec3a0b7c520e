package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.plan.physical.ElementIdentifier;
import io.phenixdb.planner.statement.ddl.graph.GraphText;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.GraphColumns;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.ElementTable;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.GraphReader;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Rows that describe property graphs, and what they have learned. */
final class GraphRows {
  private GraphRows() {}

  /** Begins a row with the name of a graph and some more values. */
  static RowSink.Row row(
      Reading reading, RowSink sink, PropertyGraphDefinition graph, @Nullable Object... more) {
    List<@Nullable Object> values =
        new ArrayList<>(
            List.of(
                reading.database(), reading.schema(graph.name().schema()), graph.name().name()));
    values.addAll(Arrays.asList(more));
    return sink.row(values.toArray());
  }

  static void forEachTable(
      Reading reading, BiConsumer<PropertyGraphDefinition, ElementTable> action) {
    reading
        .catalog()
        .graphs()
        .values()
        .forEach(graph -> graph.elementTables().forEach(table -> action.accept(graph, table)));
  }

  static void graphs(Reading reading, RowSink sink) {
    for (PropertyGraphDefinition graph : reading.catalog().graphs().values()) {
      row(reading, sink, graph, new GraphText(reading.catalog()).of(graph)).add();
    }
  }

  static void elementTables(Reading reading, RowSink sink) {
    forEachTable(
        reading,
        (graph, table) -> {
          QualifiedName name = GraphColumns.relation(reading.catalog(), table).name();
          RowSink.Row row =
              row(
                  reading,
                  sink,
                  graph,
                  table.alias(),
                  table instanceof EdgeTable ? "EDGE" : "VERTEX",
                  reading.database(),
                  reading.schema(name.schema()),
                  name.name(),
                  names(reading, table, table.keyColumns()));
          if (table instanceof EdgeTable edge) {
            row.set(
                    "source_element_table",
                    graph.vertexTables().get(edge.sourceVertexTable()).alias())
                .set("source_columns", names(reading, edge, edge.sourceColumns()))
                .set(
                    "destination_element_table",
                    graph.vertexTables().get(edge.destinationVertexTable()).alias())
                .set("destination_columns", names(reading, edge, edge.destinationColumns()));
          }
          row.add();
        });
  }

  private static String names(Reading reading, ElementTable table, List<Integer> ordinals) {
    return String.join(",", GraphColumns.names(reading.catalog(), table, ordinals));
  }

  static void keyColumns(Reading reading, RowSink sink) {
    forEachTable(
        reading,
        (graph, table) -> {
          List<String> key = GraphColumns.names(reading.catalog(), table, table.keyColumns());
          for (int i = 0; i < key.size(); i++) {
            row(reading, sink, graph, table.alias(), key.get(i), i + 1).add();
          }
        });
  }

  static void edgeComponents(Reading reading, RowSink sink) {
    for (PropertyGraphDefinition graph : reading.catalog().graphs().values()) {
      for (EdgeEnd end : graph.ends()) {
        List<String> columns =
            GraphColumns.names(reading.catalog(), end.definition(), end.columns());
        List<String> targets = GraphColumns.names(reading.catalog(), end.vertices(), end.targets());
        String side = end.isSource() ? "SOURCE" : "DESTINATION";
        for (int i = 0; i < columns.size(); i++) {
          row(
                  reading,
                  sink,
                  graph,
                  end.definition().alias(),
                  end.vertices().alias(),
                  side,
                  columns.get(i),
                  targets.get(i),
                  i + 1)
              .add();
        }
      }
    }
  }

  static void tableLabels(Reading reading, RowSink sink) {
    forEachTable(
        reading,
        (graph, table) ->
            table
                .labels()
                .forEach(label -> row(reading, sink, graph, table.alias(), label.name()).add()));
  }

  static void labels(Reading reading, RowSink sink) {
    forEachTable(
        reading,
        (graph, table) ->
            table
                .labels()
                .forEach(label ->
                    row(reading, sink, graph, label.name(), table.alias())
                        .set("property_graph_schema", graph.name().schema())
                        .add()));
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
                      edge.use().times(),
                      edge.use().lastMillis() == 0
                          ? null
                          : DateTimes.toLocal(edge.use().lastMillis() * 1000, zone),
                      edge.use().isShortcut()));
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
}

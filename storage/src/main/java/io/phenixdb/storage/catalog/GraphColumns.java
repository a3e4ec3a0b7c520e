package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.ElementTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Label;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds and moves the columns that a graph uses of one table or view.
 *
 * @param newId the id that the table or view has afterwards
 * @param position gives the new ordinal of a column
 */
public record GraphColumns(long oldId, long newId, IntUnaryOperator position) {
  /** The table or view of an element table. */
  public static SchemaMember relation(Catalog catalog, ElementTable table) {
    return Objects.requireNonNull(SchemaMember.of(catalog, table.tableId()));
  }

  /** The name of a column of an element table. */
  public static String name(Catalog catalog, ElementTable table, int ordinal) {
    return catalog.table(table.tableId()) instanceof TableDefinition stored
        ? stored.columns().get(ordinal).name()
        : Objects.requireNonNull(catalog.view(table.tableId())).columnNames().get(ordinal);
  }

  /** The names of some columns of an element table. */
  public static List<String> names(Catalog catalog, ElementTable table, List<Integer> ordinals) {
    return ordinals.stream().map(ordinal -> name(catalog, table, ordinal)).toList();
  }

  /** The ordinals that a graph uses in keys and at the ends of edges. */
  public static Set<Integer> keys(PropertyGraphDefinition graph, long tableId) {
    Set<Integer> ordinals = new HashSet<>();
    graph.elementTables().stream()
        .filter(table -> table.tableId() == tableId)
        .forEach(table -> ordinals.addAll(table.keyColumns()));
    for (EdgeEnd end : graph.ends()) {
      ordinals.addAll(end.definition().tableId() == tableId ? end.columns() : List.of());
      ordinals.addAll(end.vertices().tableId() == tableId ? end.targets() : List.of());
    }
    return ordinals;
  }

  /** The same with the columns that are properties. */
  public static Set<Integer> used(PropertyGraphDefinition graph, long tableId) {
    Set<Integer> ordinals = keys(graph, tableId);
    graph.elementTables().stream()
        .filter(table -> table.tableId() == tableId)
        .flatMap(table -> table.labels().stream())
        .flatMap(label -> label.properties().stream())
        .map(Property::column)
        .filter(column -> column >= 0)
        .forEach(ordinals::add);
    return ordinals;
  }

  /** A graph after one of its views was replaced; 2BP01 if the new view lacks a used column. */
  static PropertyGraphDefinition afterReplacement(
      PropertyGraphDefinition graph, ViewDefinition old, ViewDefinition view) {
    if (old.id() == view.id()) {
      return graph; // only names have changed
    }
    IntUnaryOperator byName =
        ordinal -> {
          String name = old.columnNames().get(ordinal);
          if (!view.columnNames().contains(name)) {
            throw CatalogEditor.needed(
                "column " + name + " of view " + old.name(), "property graph " + graph.name());
          }
          return view.columnNames().indexOf(name);
        };
    return new GraphColumns(old.id(), view.id(), byName).in(graph);
  }

  /** A graph with the new id and ordinals; the same object if nothing moves. */
  PropertyGraphDefinition in(PropertyGraphDefinition graph) {
    PropertyGraphDefinition moved =
        graph.with(
            graph.vertexTables().stream().map(this::moved).toList(),
            graph.edgeTables().stream().map(edges -> moved(edges, graph.vertexTables())).toList());
    return moved.equals(graph) ? graph : moved;
  }

  private VertexTable moved(VertexTable table) {
    return new VertexTable(
        table.alias(), id(table), moved(table, table.keyColumns()), labels(table));
  }

  private EdgeTable moved(EdgeTable table, List<VertexTable> vertices) {
    return new EdgeTable(
        table.alias(),
        id(table),
        moved(table, table.keyColumns()),
        moved(table, table.sourceColumns()),
        table.sourceVertexTable(),
        moved(table, table.destinationColumns()),
        table.destinationVertexTable(),
        labels(table),
        table.learnedTableId(),
        targets(vertices.get(table.sourceVertexTable()), table.sourceTargets()),
        targets(vertices.get(table.destinationVertexTable()), table.destinationTargets()),
        table.shortcuts());
  }

  private long id(ElementTable table) {
    return table.tableId() == oldId ? newId : table.tableId();
  }

  private @Nullable List<Integer> targets(VertexTable table, @Nullable List<Integer> ordinals) {
    return ordinals == null ? null : moved(table, ordinals);
  }

  private List<Integer> moved(ElementTable table, List<Integer> ordinals) {
    return table.tableId() == oldId
        ? ordinals.stream().map(position::applyAsInt).toList()
        : ordinals;
  }

  private List<Label> labels(ElementTable table) {
    return table.tableId() == oldId
        ? table.labels().stream()
            .map(label ->
                new Label(label.name(), label.properties().stream().map(this::moved).toList()))
            .toList()
        : table.labels();
  }

  private Property moved(Property property) {
    return property.column() < 0
        ? property
        : new Property(property.name(), position.applyAsInt(property.column()), null);
  }
}

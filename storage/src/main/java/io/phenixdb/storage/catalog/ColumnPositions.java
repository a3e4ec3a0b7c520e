package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Label;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import java.util.List;
import java.util.Set;

/**
 * Maps the column ordinals of an altered table, so that dependent definitions can be updated.
 *
 * @param after the altered table; it has the same id and the same column ids
 */
public record ColumnPositions(TableDefinition before, TableDefinition after) {

  /** The new ordinal of a column; -1 when it is gone. */
  int moved(int ordinal) {
    int id = before.columns().get(ordinal).id();
    List<ColumnDefinition> columns = after.columns();
    if (ordinal < columns.size() && columns.get(ordinal).id() == id) {
      return ordinal;
    }
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).id() == id) {
        return i;
      }
    }
    return -1;
  }

  private List<Integer> moved(List<Integer> ordinals) {
    return ordinals.stream().map(this::moved).toList();
  }

  /** Another table with its foreign keys to this one. */
  TableDefinition moved(TableDefinition other) {
    List<ForeignKeyDefinition> keys =
        other.foreignKeys().stream()
            .map(key ->
                key.referencedTableId() == before.id()
                    ? key.withColumns(key.columns(), moved(key.referencedColumns()))
                    : key)
            .toList();
    return keys.equals(other.foreignKeys()) ? other : other.withForeignKeys(keys);
  }

  /** A graph with its element tables that are this table; the same object where nothing moves. */
  public PropertyGraphDefinition moved(PropertyGraphDefinition graph) {
    PropertyGraphDefinition moved =
        new PropertyGraphDefinition(
            graph.id(),
            graph.name(),
            graph.vertexTables().stream()
                .map(vertex -> vertex.tableId() == before.id() ? moved(vertex) : vertex)
                .toList(),
            graph.edgeTables().stream()
                .map(edge -> edge.tableId() == before.id() ? moved(edge) : edge)
                .toList(),
            graph.sql());
    return moved.equals(graph) ? graph : moved;
  }

  private VertexTable moved(VertexTable vertex) {
    return new VertexTable(
        vertex.alias(), vertex.tableId(), moved(vertex.keyColumns()), movedLabels(vertex.labels()));
  }

  private EdgeTable moved(EdgeTable edge) {
    return new EdgeTable(
        edge.alias(),
        edge.tableId(),
        moved(edge.keyColumns()),
        moved(edge.sourceColumns()),
        edge.sourceVertexTable(),
        moved(edge.destinationColumns()),
        edge.destinationVertexTable(),
        movedLabels(edge.labels()),
        edge.learnedTableId());
  }

  private List<Label> movedLabels(List<Label> labels) {
    return labels.stream()
        .map(
            label -> new Label(label.name(), label.properties().stream().map(this::moved).toList()))
        .toList();
  }

  private Property moved(Property property) {
    return property.column() < 0
        ? property
        : new Property(property.name(), moved(property.column()), property.expressionSql());
  }

  /** Adds the ordinals of the columns of a table that a graph uses. */
  static void addGraphOrdinals(PropertyGraphDefinition graph, long tableId, Set<Integer> ordinals) {
    for (PropertyGraphDefinition.VertexTable vertex : graph.vertexTables()) {
      if (vertex.tableId() == tableId) {
        ordinals.addAll(vertex.keyColumns());
        addPropertyOrdinals(vertex.labels(), ordinals);
      }
    }
    for (PropertyGraphDefinition.EdgeTable edge : graph.edgeTables()) {
      if (edge.tableId() == tableId) {
        ordinals.addAll(edge.keyColumns());
        ordinals.addAll(edge.sourceColumns());
        ordinals.addAll(edge.destinationColumns());
        addPropertyOrdinals(edge.labels(), ordinals);
      }
    }
  }

  private static void addPropertyOrdinals(
      List<PropertyGraphDefinition.Label> labels, Set<Integer> ordinals) {
    for (PropertyGraphDefinition.Label label : labels) {
      for (PropertyGraphDefinition.Property property : label.properties()) {
        if (property.column() >= 0) {
          ordinals.add(property.column());
        }
      }
    }
  }
}

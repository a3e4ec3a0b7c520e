package io.phenixdb.storage.catalog;

import java.util.List;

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
    return new GraphColumns(before.id(), before.id(), this::moved).in(graph);
  }
}

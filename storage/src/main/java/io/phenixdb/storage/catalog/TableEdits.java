package io.phenixdb.storage.catalog;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashSet;
import java.util.Set;

/** Validates the new definition of a table, and lets foreign keys and graphs follow its columns. */
record TableEdits(CatalogEditor editor) {
  void check(TableDefinition table) {
    Set<Integer> ids = new HashSet<>();
    Set<String> names = new HashSet<>();
    for (ColumnDefinition column : table.columns()) {
      if (!names.add(column.name())) {
        throw new DatabaseException(
            SqlState.DUPLICATE_COLUMN,
            "column " + column.name() + " appears twice in table " + table.name());
      }
      if (!ids.add(column.id())) {
        throw new IllegalArgumentException("column id " + column.id() + " appears twice");
      }
    }
    for (ForeignKeyDefinition key : table.foreignKeys()) {
      TableDefinition referenced =
          key.referencedTableId() == table.id()
              ? table
              : editor.requireTable(key.referencedTableId());
      Set<Integer> target = Set.copyOf(key.referencedColumns());
      if (referenced.keys().stream().noneMatch(k -> Set.copyOf(k.columns()).equals(target))) {
        throw new DatabaseException(
            SqlState.INVALID_OBJECT_DEFINITION,
            "foreign key "
                + key.name()
                + " refers to columns that are no key of "
                + referenced.name());
      }
    }
  }

  void alter(TableDefinition table) {
    TableDefinition before = editor.requireTable(table.id());
    if (!before.name().equals(table.name())) {
      editor.requireFreeRelation(table.name());
    }

    check(table);
    for (ColumnDefinition column : table.columns()) {
      for (ColumnDefinition old : before.columns()) {
        if (old.id() == column.id()
            && (old.type().layout() != column.type().layout()
                || (old.type().element() != null && !old.type().equals(column.type())))) {
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "column "
                  + column.name()
                  + " cannot change from "
                  + old.type()
                  + " to "
                  + column.type()
                  + " in place; add a new column");
        }
      }
    }
    ColumnPositions positions = new ColumnPositions(before, table);
    for (int ordinal : indexedOrdinals(table.id())) {
      if (positions.moved(ordinal) != ordinal) {
        throw neededColumn(before, ordinal, "an index");
      }
    }
    for (int ordinal : referencedOrdinals(table.id())) {
      if (positions.moved(ordinal) < 0) {
        throw neededColumn(before, ordinal, "a graph or a foreign key");
      }
    }
    ShardedTables.alter(editor, before, table);
    for (TableDefinition child : editor.tables.linked(Link.Kind.FOREIGN_KEY, table.id())) {
      TableDefinition moved = positions.moved(child);
      if (child.id() != table.id() && !moved.equals(child)) {
        editor.put(moved);
      }
    }
    editor.graphs.ofTable(table.id()).forEach(graph -> editor.put(positions.moved(graph)));
    editor.put(table);
  }

  private static DatabaseException neededColumn(TableDefinition table, int ordinal, String by) {
    return CatalogEditor.needed(
        "column " + table.columns().get(ordinal).name() + " of table " + table.name(), by);
  }

  /**
   * Ordinals of a table that indexes are built on: they must keep referring to the same columns.
   */
  private Set<Integer> indexedOrdinals(long tableId) {
    Set<Integer> ordinals = new HashSet<>();
    for (IndexDefinition index : editor.indexes.ofTable(tableId)) {
      ordinals.addAll(index.allColumns());
    }
    for (VectorIndexDefinition index : editor.vectorIndexes.ofTable(tableId)) {
      ordinals.addAll(index.readColumns());
      ordinals.addAll(index.includedColumns());
    }
    for (TextIndexDefinition index : editor.textIndexes.ofTable(tableId)) {
      ordinals.addAll(index.readColumns());
    }
    return ordinals;
  }

  /** Ordinals of a table that foreign keys of others and graphs hold. */
  private Set<Integer> referencedOrdinals(long tableId) {
    Set<Integer> ordinals = new HashSet<>();
    for (TableDefinition other : editor.tables.linked(Link.Kind.FOREIGN_KEY, tableId)) {
      for (ForeignKeyDefinition key : other.foreignKeys()) {
        if (other.id() != tableId && key.referencedTableId() == tableId) {
          ordinals.addAll(key.referencedColumns());
        }
      }
    }
    for (PropertyGraphDefinition graph : editor.graphs.ofTable(tableId)) {
      ordinals.addAll(GraphColumns.used(graph, tableId));
    }
    return ordinals;
  }
}

package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.GraphColumns;
import io.phenixdb.storage.catalog.IndexPredicate;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Renumbers the ordinals after a dropped column.
 *
 * @param dropped ordinal of the dropped column
 */
record OrdinalShift(int dropped) {

  /** Whether the dropped column is among some columns. */
  boolean hits(List<Integer> ordinals) {
    return ordinals.contains(dropped);
  }

  /** Whether any of some columns is dropped or moves. */
  boolean touches(List<Integer> ordinals) {
    return ordinals.stream().anyMatch(ordinal -> ordinal >= dropped);
  }

  int moved(int ordinal) {
    return ordinal > dropped ? ordinal - 1 : ordinal;
  }

  List<Integer> moved(List<Integer> ordinals) {
    return ordinals.stream().map(this::moved).toList();
  }

  KeyDefinition moved(KeyDefinition key) {
    return key.withColumns(moved(key.columns()));
  }

  ForeignKeyDefinition moved(
      ForeignKeyDefinition key, List<Integer> columns, List<Integer> referenced) {
    return key.withColumns(columns, referenced);
  }

  /** A vector index under a new id; an included column that is dropped goes. */
  VectorIndexDefinition moved(VectorIndexDefinition index, long id) {
    List<Integer> included = new ArrayList<>(index.includedColumns());
    included.removeIf(ordinal -> ordinal == dropped);
    return new VectorIndexDefinition(
        id,
        index.name(),
        index.tableId(),
        moved(index.column()),
        moved(included),
        index.method(),
        index.distance(),
        index.targetAccuracyPercent(),
        index.options(),
        moved(index.predicate()));
  }

  @Nullable IndexPredicate moved(@Nullable IndexPredicate predicate) {
    return predicate == null ? null : predicate.moved(this::moved);
  }

  /** Whether a graph uses the dropped column as key, end point or property. */
  boolean isUsed(PropertyGraphDefinition graph, long tableId) {
    return GraphColumns.used(graph, tableId).contains(dropped);
  }

  /** Whether a graph uses the column as key or end point. */
  boolean isKey(PropertyGraphDefinition graph, long tableId) {
    return GraphColumns.keys(graph, tableId).contains(dropped);
  }
}

package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.TunerMarks;
import io.phenixdb.planner.statement.ddl.table.IndexedColumns;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Drops indexes that the tuner has created, so that they do not hold up a migration. */
record AutomaticIndexes(DdlScope scope, Alteration alteration) {
  private record Index(long id, QualifiedName name, List<Integer> columns) {}

  /** Drops an index if it is the tuner's, and returns whether it is. */
  boolean drop(long indexId, QualifiedName name) {
    boolean automatic = TunerMarks.isMarked(scope.catalog(), alteration.table.id(), name);
    CatalogChange drop = new CatalogChange.DropIndex(indexId);
    if (automatic && !alteration.before.contains(drop)) {
      alteration.before.add(drop);
    }
    return automatic;
  }

  /** Drops those with an expression over a column, and frees the hidden columns that they had. */
  void dropExpressionsOver(ColumnDefinition column) {
    TableDraft draft = alteration.draft;
    Set<Integer> released = new TreeSet<>();
    Set<Integer> needed = new HashSet<>();
    for (Index index : indexes()) {
      boolean dropped =
          alteration.before.contains(new CatalogChange.DropIndex(index.id))
              || (index.columns.stream().anyMatch(ordinal -> isComputedFrom(ordinal, column))
                  && drop(index.id, index.name));
      (dropped ? released : needed).addAll(index.columns);
    }
    draft.uniqueKeys.forEach(key -> needed.addAll(key.columns()));
    draft.newIndexes.forEach(index -> needed.addAll(index.columns()));
    released.stream()
        .filter(ordinal -> !needed.contains(ordinal) && draft.columns.get(ordinal).isHidden())
        .forEach(ordinal -> IndexedColumns.free(scope, draft, ordinal));
  }

  private List<Index> indexes() {
    long tableId = alteration.table.id();
    return Stream.concat(
            scope.catalog().indexesOf(tableId).stream()
                .map(index -> new Index(index.id(), index.name(), index.columns())),
            SearchIndexDefinition.allOf(tableId, scope.catalog())
                .map(index -> new Index(index.id(), index.name(), index.readColumns())))
        .toList();
  }

  private boolean isComputedFrom(int ordinal, ColumnDefinition column) {
    ColumnDefinition kept = alteration.draft.columns.get(ordinal);
    return kept.isHidden()
        && kept.generationSql() instanceof String sql
        && scope.definitions().reads(alteration.draft.id, sql, column.name());
  }
}

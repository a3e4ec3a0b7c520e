package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Computes generated columns again when a column that they read gets another collation. Those of
 * ordinary indexes are replaced by new columns, which can be filled beside writers. For others the
 * rows are rewritten.
 */
record CollatedExpressions(DdlScope scope, Alteration alteration) {
  void follow(String column) {
    TableDefinition table = alteration.table;
    Set<Integer> indexed = new HashSet<>();
    scope.catalog().indexesOf(table.id()).forEach(index -> indexed.addAll(index.allColumns()));
    SearchIndexDefinition.allOf(table.id(), scope.catalog())
        .forEach(index -> index.readColumns().forEach(indexed::remove));
    Set<Integer> sortKeys = sortKeys(table);
    List<Integer> stale =
        alteration.allColumns().stream()
            .filter(ordinal ->
                alteration.draft.columns.get(ordinal).generationSql() instanceof String sql
                    && scope.definitions().reads(table.id(), sql, column))
            .filter(ordinal -> indexed.contains(ordinal) || !sortKeys.contains(ordinal))
            .toList();
    // A sort key may repeat the expression of an index, and a foreign key may be about to get one.
    boolean replaceable =
        sortKeys.isEmpty()
            && table.foreignKeys().stream().noneMatch(key -> key.referencedTableId() == table.id())
            && stale.stream()
                .allMatch(ordinal ->
                    indexed.contains(ordinal) && table.columns().get(ordinal).isHidden());
    if (replaceable) {
      stale.forEach(ordinal -> alteration.converted.replaceDerived(alteration.draft, ordinal));
    } else {
      alteration.regenerated |= !stale.isEmpty();
    }
  }

  /** The hidden columns by which keys and foreign keys compare. They name their own collation. */
  private static Set<Integer> sortKeys(TableDefinition table) {
    Set<Integer> ordinals = new HashSet<>();
    table.keys().stream()
        .filter(KeyDefinition::companion)
        .forEach(key -> ordinals.addAll(key.columns()));
    table.foreignKeys().forEach(key -> ordinals.addAll(key.comparedColumns(table)));
    ordinals.removeIf(ordinal -> !table.columns().get(ordinal).isHidden());
    return ordinals;
  }
}

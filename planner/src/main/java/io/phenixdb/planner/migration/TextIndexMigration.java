package io.phenixdb.planner.migration;

import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.index.text.analysis.TextOptions;
import java.util.List;
import java.util.stream.Stream;

/**
 * Migration 3: rebuilds the full-text indexes from before 0.5.0, which do not normalize their texts
 * and have only stems. Stateless.
 */
final class TextIndexMigration {
  private TextIndexMigration() {}

  static void rebuild(Upgrade upgrade) {
    Catalog catalog = upgrade.catalog();
    for (TableDefinition table : catalog.tables().values()) {
      for (TextIndexDefinition index : catalog.textIndexesOf(table.id())) {
        if (index.options() == null && !index.isOfWordLists()) {
          upgrade.notes.add(
              "full-text index " + index.name() + " is rebuilt, and normalizes texts");
          if (upgrade.isStored()) {
            upgrade.apply(changes(index, upgrade.scope()));
          }
        }
      }
    }
  }

  private static List<CatalogChange> changes(TextIndexDefinition index, DdlScope scope) {
    return Stream.concat(
            Stream.<CatalogChange>of(
                new CatalogChange.DropIndex(index.id()),
                new CatalogChange.CreateTextIndex(
                    index.renewed(scope.newId(), index.name()).withOptions(TextOptions.DEFAULT))),
            scope.catalog().comments().stream()
                .filter(each ->
                    each.ownerId() == index.tableId() && each.name().equals(index.name().name()))
                .map(CatalogChange.PutComment::new))
        .toList();
  }
}

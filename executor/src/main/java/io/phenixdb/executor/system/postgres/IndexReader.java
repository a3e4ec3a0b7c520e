package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.system.directory.NamedObject;
import io.phenixdb.executor.system.directory.ObjectDirectory;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexClauses;
import io.phenixdb.storage.catalog.IndexConstraint;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.IndexPredicate;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists the indexes of a table: secondary ones, those behind keys, vector and full-text indexes.
 */
final class IndexReader {
  private final Catalog catalog;
  private final ObjectDirectory directory;

  IndexReader(ObjectDirectory directory) {
    this.catalog = directory.catalog();
    this.directory = directory;
  }

  List<TableIndex> read(TableDefinition table) {
    List<TableIndex> indexes = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (IndexDefinition index : catalog.indexesOf(table.id())) {
      names.add(index.name().name());
      indexes.add(secondary(table, index));
    }
    for (KeyDefinition key : table.declaredKeys()) {
      if (!names.contains(key.name())) {
        indexes.add(ofKey(table, key));
      }
    }
    for (VectorIndexDefinition index : catalog.vectorIndexesOf(table.id())) {
      indexes.add(ofVectors(table, index));
    }
    for (TextIndexDefinition index : catalog.textIndexesOf(table.id())) {
      indexes.add(ofTexts(table, index));
    }
    return indexes;
  }

  private static TableIndex secondary(TableDefinition table, IndexDefinition index) {
    return new TableIndex(
        ObjectIds.of(index.id()),
        index.name(),
        table,
        index.keyColumns(table),
        columns(table, index.traits().included()),
        index.unique()
            || (index.constraint() != null
                && index.constraint().kind() != IndexConstraint.Kind.EXCLUDE),
        index.constraint() == null
            ? TableIndex.PLAIN
            : switch (index.constraint().kind()) {
              case PRIMARY_KEY -> TableConstraint.PRIMARY_KEY;
              case UNIQUE -> TableConstraint.UNIQUE;
              case EXCLUDE -> TableConstraint.EXCLUSION;
            },
        index.condition(table),
        null,
        null,
        index.isInverted(table),
        index.hasEqualNulls(table),
        index.traits(),
        index.constraint(),
        0);
  }

  private TableIndex ofKey(TableDefinition table, KeyDefinition key) {
    return new TableIndex(
        directory.oid(NamedObject.Kind.KEY_INDEX, table.id(), key.name()),
        new QualifiedName(table.name().schema(), key.name()),
        table,
        columns(table, key.columns()),
        List.of(),
        true,
        key.equals(table.primaryKey()) ? TableConstraint.PRIMARY_KEY : TableConstraint.UNIQUE,
        null,
        null,
        null,
        false,
        key.nullsNotDistinct(),
        IndexClauses.DEFAULT,
        null,
        0);
  }

  private static TableIndex ofVectors(TableDefinition table, VectorIndexDefinition index) {
    return new TableIndex(
        ObjectIds.of(index.id()),
        index.name(),
        table,
        columns(table, List.of(index.column())),
        columns(table, index.includedColumns()),
        false,
        TableIndex.PLAIN,
        condition(table, index),
        index,
        null,
        false,
        false,
        IndexClauses.DEFAULT,
        null,
        0);
  }

  private static TableIndex ofTexts(TableDefinition table, TextIndexDefinition index) {
    return new TableIndex(
        ObjectIds.of(index.id()),
        index.name(),
        table,
        columns(table, index.columns()),
        List.of(),
        false,
        TableIndex.PLAIN,
        condition(table, index),
        null,
        index,
        true,
        false,
        IndexClauses.DEFAULT,
        null,
        0);
  }

  private static @Nullable String condition(TableDefinition table, SearchIndexDefinition index) {
    return index.predicate() instanceof IndexPredicate predicate
        ? predicate.sql(table, Identifiers::text)
        : null;
  }

  private static List<ColumnDefinition> columns(TableDefinition table, List<Integer> ordinals) {
    return ordinals.stream().map(table.columns()::get).toList();
  }
}

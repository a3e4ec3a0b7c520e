package io.phenixdb.executor.system.postgres;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.report.TierUsage;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Bytes that tables and indexes take, as one transaction sees them. */
record Sizes(StorageEngine engine, Transaction transaction) {

  /** Bytes of a table's rows at rest, or of an index; 0 for other relations, null for nothing. */
  @Nullable Long rows(@Nullable Relation relation) {
    if (relation == null) {
      return null;
    }
    if (relation.kind() == Relation.INDEX) {
      return index(relation.name());
    }
    TableDefinition table = relation.table();
    return table == null
        ? Long.valueOf(0)
        : Long.valueOf(
            transaction.read(table).tierUsage().stream().mapToLong(TierUsage::bytes).sum());
  }

  /** Bytes of a table's secondary, full-text and vector indexes. */
  long indexes(@Nullable Relation relation, CatalogObjects objects) {
    TableDefinition table = relation == null ? null : relation.table();
    if (table == null) {
      return 0;
    }
    Catalog catalog = objects.catalog();
    return Stream.of(
            catalog.indexesOf(table.id()).stream().map(IndexDefinition::name),
            catalog.textIndexesOf(table.id()).stream().map(TextIndexDefinition::name),
            catalog.vectorIndexesOf(table.id()).stream().map(VectorIndexDefinition::name))
        .flatMap(names -> names)
        .mapToLong(this::index)
        .sum();
  }

  /** 0 for the index of a key constraint, and for one that is not committed. */
  private long index(QualifiedName name) {
    Catalog committed = engine.catalog();
    if (committed.index(name) instanceof IndexDefinition ordered) {
      return engine.derivedIndex(ordered.id()).memoryBytes();
    }
    if (committed.textIndex(name) instanceof TextIndexDefinition text) {
      return engine.derivedIndex(text.id()).memoryBytes();
    }
    return committed.vectorIndex(name) instanceof VectorIndexDefinition vector
        ? engine.derivedIndex(vector.id()).memoryBytes()
        : 0;
  }

  /** Bytes of all tables and indexes. */
  long all(CatalogObjects objects) {
    long bytes = 0;
    for (Relation relation : new Listing(objects, new Coverage.All()).relations()) {
      if (relation.table() != null) {
        bytes += Objects.requireNonNullElse(rows(relation), 0L);
        bytes += indexes(relation, objects);
      }
    }
    return bytes;
  }
}

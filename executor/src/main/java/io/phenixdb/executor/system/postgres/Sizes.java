package io.phenixdb.executor.system.postgres;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.report.TierUsage;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Bytes that tables and indexes take, as one transaction sees them. */
record Sizes(StorageEngine engine, Transaction transaction) {

  /** Bytes at rest of a table's rows; 0 for what has none, null for nothing. */
  @Nullable Long rows(@Nullable Relation relation) {
    if (relation == null) {
      return null;
    }
    TableDefinition table = relation.table();
    return table == null
        ? Long.valueOf(0)
        : Long.valueOf(
            transaction.read(table).tierUsage().stream().mapToLong(TierUsage::bytes).sum());
  }

  /** Bytes of memory that vector and full-text indexes take; others are part of a table's rows. */
  long indexes(@Nullable Relation relation, CatalogObjects objects) {
    TableDefinition table = relation == null ? null : relation.table();
    return table == null
        ? 0
        : LongStream.concat(
                objects.catalog().vectorIndexesOf(table.id()).stream().mapToLong(it -> it.id()),
                objects.catalog().textIndexesOf(table.id()).stream().mapToLong(it -> it.id()))
            .map(index -> engine.derivedIndex(index).memoryBytes())
            .sum();
  }

  /** Bytes of all tables and indexes. */
  long all(CatalogObjects objects) {
    long bytes = 0;
    for (Relation relation : objects.relations()) {
      if (relation.table() != null) {
        bytes += Objects.requireNonNullElse(rows(relation), 0L);
        bytes += indexes(relation, objects);
      }
    }
    return bytes;
  }
}

package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.StatisticsAccess;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.report.TierUsage;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows and bytes of tables and indexes, as one statement sees them. A partition has an
 * estimated share of those of its table. As in PostgreSQL, a relation with partitions takes no
 * bytes itself.
 */
record Sizes(
    StorageEngine engine,
    CatalogObjects objects,
    PartitionShares shares,
    ExecutionContext context) {
  private static final int PAGE_BYTES = 8192;

  /** Whether the user may see the figures of a relation. */
  boolean isShown(Relation relation) {
    return !(tableOf(relation) instanceof TableDefinition table) || isShown(table);
  }

  boolean isShown(TableDefinition table) {
    return new StatisticsAccess(context).mayCount(table);
  }

  private @Nullable TableDefinition tableOf(Relation relation) {
    return objects.index(relation.oid()) instanceof TableIndex index
        ? index.table()
        : relation.table();
  }

  /** A figure of a stored table, or the share of a partition in it. */
  long share(TableDefinition table, ToLongFunction<TableDefinition> figure) {
    if (objects.partition(table.id()) instanceof PartitionTable partition) {
      long whole = figure.applyAsLong(partition.whole());
      return whole == 0 ? 0 : Math.round(whole * shares.of(partition, context));
    }
    return figure.applyAsLong(table);
  }

  /** The estimated rows of a table, with those of its partitions. */
  long rowCount(TableDefinition table) {
    return share(table, stored -> context.transaction().read(stored).estimatedRows());
  }

  /** {@code reltuples}; -1 where it is not known or not shown. */
  long tuples(Relation relation) {
    if (relation.kind() == Relation.SEQUENCE) {
      return 1;
    }
    TableDefinition table = tableOf(relation);
    return relation.kind() == Relation.PARTITIONED_INDEX
        ? 0
        : table == null || table.isForeign() || !isShown(table) ? -1 : rowCount(table);
  }

  /** {@code relpages}. Clients divide by it, so a relation with rows has a page. */
  long pages(Relation relation) {
    return relation.kind() == Relation.PARTITIONED_TABLE
        ? -1
        : !isShown(relation)
            ? 0
            : Math.max(Math.ceilDiv(bytes(relation), PAGE_BYTES), tuples(relation) > 0 ? 1 : 0);
  }

  /** Bytes of a table's rows at rest, or of an index; 0 for other relations. */
  long bytes(Relation relation) {
    if (relation.kind() == Relation.INDEX
        && objects.index(relation.oid()) instanceof TableIndex index) {
      return bytes(index);
    }
    return relation.hasStorage() && relation.table() instanceof TableDefinition table
        ? share(
            table,
            stored ->
                context.transaction().read(stored).tierUsage().stream()
                    .mapToLong(TierUsage::bytes)
                    .sum())
        : 0;
  }

  /** Bytes of a table's secondary, full-text and vector indexes. */
  long indexBytes(Relation relation) {
    return relation.hasStorage()
        ? objects.indexesOf(relation.id()).stream().mapToLong(this::bytes).sum()
        : 0;
  }

  /** 0 for the index of a key constraint, and for one that is not committed. */
  private long bytes(TableIndex index) {
    TableIndex stored = objects.storedIndex(index);
    long id = stored.oid() - ObjectIds.FIRST_OWN;
    long bytes =
        engine.catalog().tableOfIndex(id) == null ? 0 : engine.derivedIndex(id).memoryBytes();
    return stored.oid() == index.oid() || bytes == 0
        ? bytes
        : Math.round(
            (double) bytes * rowCount(index.table()) / Math.max(1, rowCount(stored.table())));
  }

  /** Bytes of all tables and indexes. */
  long all() {
    long bytes = 0;
    for (TableDefinition table : objects.catalog().tables().values()) {
      bytes +=
          context.transaction().read(table).tierUsage().stream().mapToLong(TierUsage::bytes).sum();
      bytes += objects.indexesStoredWith(table.id()).mapToLong(this::bytes).sum();
    }
    return bytes;
  }

  /**
   * Bytes of the tables and indexes of a database by its name or OID; 3D000 for an unknown name.
   */
  @Nullable Long ofDatabase(Object nameOrOid) {
    String name =
        nameOrOid instanceof Long oid
            ? context.sessions().databases().stream()
                .filter(each -> ServerRows.databaseOid(each, context) == oid)
                .findFirst()
                .orElse(null)
            : (String) nameOrOid;
    if (name == null) {
      return null;
    }
    return name.equals(context.catalogName())
        ? all()
        : committed(context.sessions().engineOf(name));
  }

  private static long committed(StorageEngine other) {
    Catalog catalog = other.catalog();
    long bytes = 0;
    for (TableDefinition table : catalog.tables().values()) {
      if (!table.isForeign()) {
        bytes += other.tierUsage(table.id()).stream().mapToLong(TierUsage::bytes).sum();
        bytes +=
            Stream.concat(
                    catalog.indexesOf(table.id()).stream().map(IndexDefinition::id),
                    SearchIndexDefinition.allOf(table.id(), catalog).map(SearchIndexDefinition::id))
                .mapToLong(id -> other.derivedIndex(id).memoryBytes())
                .sum();
      }
    }
    return bytes;
  }

  /** Rows of pg_class with their current sizes in those of some columns that hold one. */
  Batch fill(SystemTable classes, Batch rows, Set<Integer> wanted) {
    ColumnVector[] columns =
        IntStream.range(0, classes.columns().size())
            .mapToObj(rows::column)
            .toArray(ColumnVector[]::new);
    LongColumn oids = (LongColumn) columns[classes.columnOrdinal("oid")];
    for (int ordinal : wanted) {
      SystemTable.Column column = classes.columns().get(ordinal);
      boolean tuples = column.name().equals("reltuples");
      if (tuples || column.name().equals("relpages")) {
        ColumnBuilder values = new ColumnBuilder(column.type());
        for (int row = 0; row < rows.size(); row++) {
          context.checkCancelled();
          Relation relation = Objects.requireNonNull(objects.relation(oids.get(row)));
          if (tuples) {
            values.appendDouble((float) tuples(relation));
          } else {
            values.appendLong(Math.min(pages(relation), Integer.MAX_VALUE));
          }
        }
        columns[ordinal] = values.build();
      }
    }
    return Batch.of(rows.size(), columns);
  }
}

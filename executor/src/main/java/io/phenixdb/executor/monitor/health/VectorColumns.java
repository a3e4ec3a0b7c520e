package io.phenixdb.executor.monitor.health;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.index.vector.MeasuredRecall;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds and examines the vector columns of a database. Its reads are not counted. Thread-safe. */
public final class VectorColumns {
  private final StorageEngine engine;

  /** A vector column, with one of its indexes or null. */
  public record Found(TableDefinition table, int column, @Nullable VectorIndexDefinition index) {}

  /** Examines the columns of an engine. */
  public VectorColumns(StorageEngine engine) {
    this.engine = engine;
  }

  /**
   * The health of each column that has enough committed vectors.
   *
   * @param check throws when the caller is cancelled
   */
  public List<VectorHealth> examineAll(Runnable check) {
    List<VectorHealth> all = new ArrayList<>();
    try (Transaction transaction = engine.beginUnrecorded()) {
      for (Found found : find(transaction.catalog())) {
        check.run();
        if (sample(transaction, found) instanceof VectorColumnSample sample) {
          all.add(health(transaction, found, sample, List.of(), check));
        }
      }
    }
    return all;
  }

  /**
   * Examines a sample.
   *
   * @param earlier the drift of the column's tenants when it was examined last
   */
  VectorHealth health(
      Transaction transaction,
      Found found,
      VectorColumnSample sample,
      List<TenantDrift> earlier,
      Runnable check) {
    return VectorHealth.of(
        transaction,
        found,
        searches(transaction.catalog(), found),
        sample,
        tenants(transaction, found, earlier, check),
        check);
  }

  /** Gives the drift of each tenant of each column to a receiver. */
  public void examineTenants(Runnable check, BiConsumer<Found, TenantDrift> receiver) {
    try (Transaction transaction = engine.beginUnrecorded()) {
      for (Found found : find(transaction.catalog())) {
        if (tenants(transaction, found, List.of(), check) instanceof List<TenantDrift> tenants) {
          tenants.forEach(tenant -> receiver.accept(found, tenant));
        }
      }
    }
  }

  private static @Nullable List<TenantDrift> tenants(
      Transaction transaction, Found found, List<TenantDrift> earlier, Runnable check) {
    return transaction.catalog().tenantColumn(found.table().id()) instanceof ColumnDefinition tenant
        ? TenantDrift.of(
            new TenantRows(transaction.read(found.table()), tenant, check), found.column(), earlier)
        : null;
  }

  static List<Found> find(Catalog catalog) {
    List<Found> all = new ArrayList<>();
    for (TableDefinition table : catalog.tables().values()) {
      for (int column = 0; column < table.columns().size() && !table.isForeign(); column++) {
        if (table.columns().get(column).type().kind() == TypeKind.VECTOR) {
          all.add(new Found(table, column, indexOf(table, column, catalog)));
        }
      }
    }
    return all;
  }

  private static @Nullable VectorIndexDefinition indexOf(
      TableDefinition table, int column, Catalog catalog) {
    return catalog.vectorIndexesOf(table.id()).stream()
        .filter(index -> index.column() == column && index.predicate() == null)
        .findFirst()
        .orElse(null);
  }

  @Nullable VectorColumnSample sample(Transaction transaction, Found found) {
    long added = found.index() == null ? 0 : addedSinceTraining(found.index());
    return VectorColumnSample.of(transaction.read(found.table()), found.column(), added);
  }

  /** The recall of the searches that users have sent to the indexes of a column. */
  MeasuredRecall searches(Catalog catalog, Found found) {
    return catalog.vectorIndexesOf(found.table().id()).stream()
        .filter(index -> index.column() == found.column())
        .flatMap(index -> Stream.ofNullable(engine.derivedIndex(index.id()).vectors()))
        .flatMap(status -> Stream.ofNullable(status.searches()))
        .reduce(MeasuredRecall.NONE, MeasuredRecall::and);
  }

  long addedSinceTraining(VectorIndexDefinition index) {
    return engine.storageOf(index.tableId()).stream()
        .mapToLong(storage -> storage.addedSinceTraining(index.id()))
        .sum();
  }
}

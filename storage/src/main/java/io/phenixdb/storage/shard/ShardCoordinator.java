package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.transaction.ShardGroup;
import io.phenixdb.storage.transaction.TransactionSystem;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Begins the transactions of a database with shards, and holds what they share. Thread-safe. */
public final class ShardCoordinator implements TransactionSystem.Coordinator {
  private final ShardGroup group;
  private final CellIndexes cells = new CellIndexes();
  private final GatheredGraphs graphs;

  /** A coordinator of the shards of a group, however many that has at the time. */
  public ShardCoordinator(ShardGroup group) {
    this.group = group;
    this.graphs = new GatheredGraphs(group.factory());
  }

  ShardGroup group() {
    return group;
  }

  CellIndexes cells() {
    return cells;
  }

  GatheredGraphs graphs() {
    return graphs;
  }

  @Override
  public Transaction begin(IsolationLevel isolation, boolean readOnly, boolean recorded) {
    return new ShardedTransaction(this, isolation, readOnly, recorded);
  }

  /** Releases what is cached for objects that a catalog no longer has. */
  public void retain(Catalog catalog) {
    cells.retain(catalog);
    graphs.retain(catalog);
  }

  /**
   * A reader of single rows, or null if the key that is looked up does not determine the shard.
   *
   * @param readers the reader of each shard, or null where its catalog is another one
   */
  public @Nullable PointReader pointReader(
      CatalogVersion catalog,
      TableDefinition table,
      List<Integer> keyColumns,
      IntFunction<@Nullable PointReader> readers) {
    Router router = new Router(table, catalog, cells);
    return router.isAtHome() || router.isDeterminedBy(keyColumns)
        ? RoutedPointReader.of(group, router, keyColumns, readers)
        : null;
  }
}

package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.transaction.ConstraintRows;
import io.phenixdb.storage.transaction.ConstraintScope;
import io.phenixdb.storage.transaction.LocalBranch;
import io.phenixdb.storage.transaction.PointLookup;
import io.phenixdb.storage.transaction.ShardDirectory;
import io.phenixdb.storage.transaction.TransactionSystem;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Begins the transactions of a database with shards, and holds what they share. Thread-safe. */
public final class ShardCoordinator implements TransactionSystem.Coordinator {
  private final ShardDirectory shards;
  private final Routers routers = new Routers();
  private final GatheredGraphs graphs;

  /** A coordinator of some shards, however many there are at the time. */
  public ShardCoordinator(ShardDirectory shards) {
    this.shards = shards;
    this.graphs = new GatheredGraphs(shards.home().factory());
  }

  ShardDirectory shards() {
    return shards;
  }

  /** The scope of a branch on this node whose coordinator is on another. */
  public ConstraintScope scope(LocalBranch branch, ConstraintRows rows) {
    return new ShardScope(
        branch.shard(), rows, table -> routers.of(table, branch.catalog()), shards.probing());
  }

  Routers routers() {
    return routers;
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
    routers.retain(catalog);
    graphs.retain(catalog);
  }

  /**
   * A reader of single rows, or null if the key that is looked up does not determine the shard.
   *
   * @param readers the reader of each shard, or null where this node has no replica with that
   *     catalog
   */
  public @Nullable PointReader pointReader(
      CatalogVersion catalog,
      TableDefinition table,
      List<Integer> keyColumns,
      int[] columns,
      IntFunction<@Nullable PointReader> readers) {
    Router router = routers.of(table, catalog);
    PointLookup remote =
        new PointLookup(
            catalog.version(), table.id(), keyColumns, Arrays.stream(columns).boxed().toList());
    return router.isAtHome() || router.isDeterminedBy(keyColumns)
        ? RoutedPointReader.of(shards, router, keyColumns, remote, readers)
        : null;
  }
}

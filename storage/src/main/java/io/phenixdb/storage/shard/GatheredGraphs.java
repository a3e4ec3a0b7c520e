package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.RowSource;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.UncommittedRows;
import io.phenixdb.storage.engine.spi.DerivedIndexFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** This node's {@link GatheredGraph} for each graph whose tables are elsewhere. Thread-safe. */
final class GatheredGraphs {
  private final DerivedIndexFactory factory;
  private final Map<Long, GatheredGraph> byId = new ConcurrentHashMap<>();

  GatheredGraphs(DerivedIndexFactory factory) {
    this.factory = factory;
  }

  GraphReader read(PropertyGraphDefinition graph, ShardedTransaction transaction) {
    Catalog catalog = transaction.catalog();
    GatheredGraph gathered =
        byId.compute(
            graph.id(),
            (_, known) ->
                known != null && known.isOf(graph, catalog) && !known.isMostlyDeleted()
                    ? known
                    : new GatheredGraph(graph, catalog, factory.create(graph, catalog)));
    return factory.reader(
        graph, gathered.adjacency(), new Rows(transaction, gathered.catchUp(transaction)));
  }

  /** Releases the graphs that a catalog no longer has. */
  void retain(Catalog catalog) {
    byId.values().removeIf(gathered -> !gathered.isIn(catalog));
  }

  /** A traversal tests the visibility of every edge, which must not take a call to another node. */
  private record Rows(ShardedTransaction transaction, Map<Long, VisibleRows> visible)
      implements RowSource {
    private TableDefinition table(long tableId) {
      return requireNonNull(transaction.catalog().table(tableId));
    }

    @Override
    public TableReader reader(long tableId) {
      return transaction.readByShard(table(tableId)).seeing(requireNonNull(visible.get(tableId)));
    }

    @Override
    public @Nullable TableReader learnedReader(long tableId) {
      TableDefinition table = catalog().table(tableId);
      return table == null ? null : transaction.branches().on(0).operations().learned(table);
    }

    @Override
    public Catalog catalog() {
      return transaction.catalog();
    }

    @Override
    public UncommittedRows ownRows(long tableId) {
      TableDefinition table = table(tableId);
      long[] rowIds =
          ShardedTableReader.gather(
              transaction.routing().of(table).shards(),
              shard ->
                  transaction.branches().hasWritten(shard)
                      ? transaction.branches().on(shard).operations().ownRowIds(table)
                      : new long[0]);
      return rowIds.length == 0
          ? UncommittedRows.NONE
          : UncommittedRows.of(reader(tableId), rowIds);
    }
  }
}

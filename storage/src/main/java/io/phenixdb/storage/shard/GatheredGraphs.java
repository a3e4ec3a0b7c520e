package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.batch.LongColumn;
import io.phenixdb.storage.batch.NullColumns;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.indexing.DerivedIndex;
import io.phenixdb.storage.indexing.DerivedIndexFactory;
import io.phenixdb.storage.read.GraphReader;
import io.phenixdb.storage.read.RowIdSet;
import io.phenixdb.storage.read.RowSource;
import io.phenixdb.storage.read.TableReader;
import io.phenixdb.storage.read.UncommittedRows;
import io.phenixdb.storage.type.DataType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * The adjacency of graphs whose tables are on several shards. It is built from a scan of the keys
 * of all vertices and edges, and kept until one of the tables changes. Thread-safe.
 */
final class GatheredGraphs {
  private final DerivedIndexFactory factory;
  private final Map<Long, Gathered> latest = new ConcurrentHashMap<>();

  /** An adjacency holds only memory that the garbage collector frees, so it is never closed. */
  private record Gathered(
      PropertyGraphDefinition graph,
      List<Long> versions,
      DerivedIndex adjacency,
      Map<Long, RowIdSet> rowIds) {}

  GatheredGraphs(DerivedIndexFactory factory) {
    this.factory = factory;
  }

  GraphReader read(PropertyGraphDefinition graph, ShardedTransaction transaction) {
    Rows rows = new Rows(transaction, Map.of());
    List<Long> versions = graph.tableIds().stream().map(id -> rows.reader(id).version()).toList();
    Gathered known = latest.get(graph.id());
    if (known == null || !known.graph().equals(graph) || !known.versions().equals(versions)) {
      known = gather(graph, versions, rows);
      if (!versions.contains(TableReader.NO_VERSION)) {
        latest.put(graph.id(), known);
      }
    }
    return factory.reader(graph, known.adjacency(), new Rows(transaction, known.rowIds()));
  }

  /** Releases the graphs that a catalog no longer has. */
  void retain(Catalog catalog) {
    latest
        .values()
        .removeIf(gathered -> !gathered.graph().equals(catalog.graph(gathered.graph().name())));
  }

  private Gathered gather(PropertyGraphDefinition graph, List<Long> versions, Rows rows) {
    DerivedIndex adjacency = factory.create(graph, rows.transaction().catalog());
    Map<Long, RowIdSet> rowIds = new HashMap<>();
    adjacency.load(
        () -> graph.tableIds().forEach(id -> rowIds.put(id, feed(adjacency, rows.reader(id)))));
    adjacency.maintain();
    return new Gathered(graph, versions, adjacency, rowIds);
  }

  /**
   * Gives the adjacency the committed rows, and returns their ids. Its reader adds the
   * transaction's own.
   */
  private static RowIdSet feed(DerivedIndex adjacency, TableReader reader) {
    TableDefinition table = reader.table();
    List<DataType> types = table.columns().stream().map(ColumnDefinition::type).toList();
    int[] wanted =
        Arrays.stream(Batches.allColumns(table))
            .filter(column -> adjacency.reads(table.id(), column))
            .toArray();
    RowIdSet fed = new RowIdSet();
    Batches.forEach(
        reader,
        Batches.withRowId(wanted),
        batch -> {
          LongColumn rowIds = (LongColumn) batch.column(wanted.length);
          int[] committed =
              IntStream.range(0, batch.size()).filter(row -> rowIds.get(row) > 0).toArray();
          Arrays.stream(committed).mapToLong(rowIds::get).forEach(fed::add);
          adjacency.rowsCommitted(
              table.id(),
              Arrays.stream(committed).mapToLong(rowIds::get).toArray(),
              NullColumns.around(types, wanted, batch.select(committed, committed.length)));
        });
    return fed;
  }

  /** A traversal tests the visibility of every edge, which must not take a call to another node. */
  private record Rows(ShardedTransaction transaction, Map<Long, RowIdSet> gathered)
      implements RowSource {
    private TableDefinition table(long tableId) {
      return requireNonNull(transaction.catalog().table(tableId));
    }

    @Override
    public TableReader reader(long tableId) {
      TableDefinition table = table(tableId);
      TableReader reader = transaction.read(table);
      ShardedTableReader sharded =
          reader instanceof ShardedTableReader parts
              ? parts
              : new ShardedTableReader(transaction.routing().of(table), _ -> reader);
      return sharded.seeing(gathered.get(tableId));
    }

    @Override
    public UncommittedRows ownRows(long tableId) {
      TableDefinition table = table(tableId);
      long[] rowIds =
          ShardedTableReader.gather(
              transaction.routing().of(table).shards(),
              shard -> transaction.branches().on(shard).operations().ownRowIds(table));
      return rowIds.length == 0
          ? UncommittedRows.NONE
          : UncommittedRows.of(reader(tableId), rowIds);
    }
  }
}

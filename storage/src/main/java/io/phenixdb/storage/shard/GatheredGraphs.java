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
import io.phenixdb.storage.read.RowSource;
import io.phenixdb.storage.read.TableReader;
import io.phenixdb.storage.read.UncommittedRows;
import io.phenixdb.storage.type.DataType;
import java.util.Arrays;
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
      PropertyGraphDefinition graph, List<Long> versions, DerivedIndex adjacency) {}

  GatheredGraphs(DerivedIndexFactory factory) {
    this.factory = factory;
  }

  GraphReader read(PropertyGraphDefinition graph, ShardedTransaction transaction) {
    Rows rows = new Rows(transaction);
    List<Long> versions = graph.tableIds().stream().map(id -> rows.reader(id).version()).toList();
    Gathered known = latest.get(graph.id());
    if (known == null || !known.graph().equals(graph) || !known.versions().equals(versions)) {
      known = new Gathered(graph, versions, gather(graph, rows));
      if (!versions.contains(TableReader.NO_VERSION)) {
        latest.put(graph.id(), known);
      }
    }
    return factory.reader(graph, known.adjacency(), rows);
  }

  /** Releases the graphs that a catalog no longer has. */
  void retain(Catalog catalog) {
    latest
        .values()
        .removeIf(gathered -> !gathered.graph().equals(catalog.graph(gathered.graph().name())));
  }

  private DerivedIndex gather(PropertyGraphDefinition graph, Rows rows) {
    DerivedIndex adjacency = factory.create(graph, rows.transaction().catalog());
    adjacency.load(() -> graph.tableIds().forEach(id -> feed(adjacency, rows.reader(id))));
    adjacency.maintain();
    return adjacency;
  }

  /** Gives the adjacency the committed rows. Its reader adds the transaction's own. */
  private static void feed(DerivedIndex adjacency, TableReader reader) {
    TableDefinition table = reader.table();
    List<DataType> types = table.columns().stream().map(ColumnDefinition::type).toList();
    int[] wanted =
        Arrays.stream(Batches.allColumns(table))
            .filter(column -> adjacency.reads(table.id(), column))
            .toArray();
    Batches.forEach(
        reader,
        Batches.withRowId(wanted),
        batch -> {
          LongColumn rowIds = (LongColumn) batch.column(wanted.length);
          int[] committed =
              IntStream.range(0, batch.size()).filter(row -> rowIds.get(row) > 0).toArray();
          adjacency.rowsCommitted(
              table.id(),
              Arrays.stream(committed).mapToLong(rowIds::get).toArray(),
              NullColumns.around(types, wanted, batch.select(committed, committed.length)));
        });
  }

  private record Rows(ShardedTransaction transaction) implements RowSource {
    private TableDefinition table(long tableId) {
      return requireNonNull(transaction.catalog().table(tableId));
    }

    @Override
    public TableReader reader(long tableId) {
      return transaction.read(table(tableId));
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

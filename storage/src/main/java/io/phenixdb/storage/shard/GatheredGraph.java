package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.transaction.SnapshotRead;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The adjacency of a graph whose tables are on several shards, at the coordinator. Thread-safe.
 *
 * <p>A row version never changes, so the adjacency is a cache that serves all snapshots:
 *
 * <ol>
 *   <li>A reader scans the ids of its visible rows on each shard whose table has changed.
 *   <li>It adds the keys of those rows that the adjacency lacks.
 *   <li>Its traversals skip all other rows.
 * </ol>
 *
 * <p>Rows are never removed. The owner replaces the graph when {@link #isMostlyDeleted}. It holds
 * only memory that the garbage collector frees, so it is never closed.
 *
 * <p>A traversal that advanced through the shards would take a round trip for each hop, and a
 * second implementation of every path mode and algorithm.
 */
final class GatheredGraph {
  /** Fewer deleted rows are no reason to build the adjacency again. */
  private static final long MIN_DELETED_ROWS = 4_096;

  private final PropertyGraphDefinition graph;
  private final List<TableDefinition> tables;

  /** A group that is created again uses the row ids of the one that was removed. */
  private final long drainedAt;

  private final DerivedIndex adjacency;
  private final Map<Place, ShardRows> shardRows = new ConcurrentHashMap<>();

  // Guarded by this object, as are writes to the adjacency. No shard is called under its lock.
  private long addedRows;
  private long deletedRows;
  private long newestSnapshot;

  private record Place(long tableId, int shard) {}

  GatheredGraph(PropertyGraphDefinition graph, Catalog catalog, DerivedIndex adjacency) {
    this.graph = graph;
    this.tables = tablesOf(graph, catalog);
    this.drainedAt = catalog.sharding().layout().drainedAt();
    this.adjacency = adjacency;
  }

  private static List<TableDefinition> tablesOf(PropertyGraphDefinition graph, Catalog catalog) {
    return graph.tableIds().stream().map(id -> requireNonNull(catalog.table(id))).toList();
  }

  /** Whether it was built for these definitions of a graph and its tables. */
  boolean isOf(PropertyGraphDefinition other, Catalog catalog) {
    return graph.equals(other)
        && tables.equals(tablesOf(other, catalog))
        && drainedAt == catalog.sharding().layout().drainedAt();
  }

  boolean isIn(Catalog catalog) {
    return graph.equals(catalog.graph(graph.name()));
  }

  synchronized boolean isMostlyDeleted() {
    return deletedRows > Math.max(MIN_DELETED_ROWS, addedRows / 2);
  }

  DerivedIndex adjacency() {
    return adjacency;
  }

  /** Adds the committed rows that a transaction sees, and returns them by the id of their table. */
  Map<Long, VisibleRows> catchUp(ShardedTransaction transaction) {
    Map<Long, VisibleRows> visible = new HashMap<>();
    Map<Integer, long[]> versions = versions(transaction);
    for (int i = 0; i < tables.size(); i++) {
      int position = i;
      IntToLongFunction versionOn =
          shard ->
              versions.get(shard) instanceof long[] known
                  ? known[position]
                  : TableReader.NO_VERSION;
      visible.put(tables.get(i).id(), catchUp(tables.get(i), versionOn, transaction));
    }
    settle(
        transaction.snapshotTimestamp(),
        visible.values().stream().mapToLong(VisibleRows::size).sum());
    return visible;
  }

  /** The versions of the tables, for the shards that tell them without a branch. */
  private Map<Integer, long[]> versions(ShardedTransaction transaction) {
    long[] tableIds = tables.stream().mapToLong(TableDefinition::id).toArray();
    List<SnapshotRead> reads =
        tables.stream()
            .flatMapToInt(table -> Arrays.stream(transaction.readByShard(table).versionedShards()))
            .distinct()
            .<SnapshotRead>mapToObj(shard -> new SnapshotRead.Versions(shard, tableIds))
            .toList();
    List<SnapshotRead.@Nullable Answer> answers = transaction.branches().branchless().read(reads);
    Map<Integer, long[]> versions = new HashMap<>();
    for (int i = 0; i < reads.size(); i++) {
      if (answers.get(i) instanceof SnapshotRead.Answer answer) {
        versions.put(reads.get(i).shard(), answer.numbers());
      }
    }
    return versions;
  }

  /** Only the shards whose versions are new or unknown get a branch. */
  private VisibleRows catchUp(
      TableDefinition table, IntToLongFunction versionOn, ShardedTransaction transaction) {
    ShardedTableReader reader = transaction.readByShard(table);
    int[] shards = reader.versionedShards();
    VisibleRows.@Nullable Part[] parts = new VisibleRows.Part[shards[shards.length - 1] + 1];
    for (int shard : shards) {
      parts[shard] = rowsOn(table, shard).ofVersion(versionOn.applyAsLong(shard));
    }
    int[] changed = Arrays.stream(shards).filter(shard -> parts[shard] == null).toArray();
    transaction.branches().beginOn(changed);
    for (int shard : changed) {
      parts[shard] = rowsOn(table, shard).catchUp(reader.on(shard));
    }
    return new VisibleRows(parts);
  }

  private ShardRows rowsOn(TableDefinition table, int shard) {
    return shardRows.computeIfAbsent(
        new Place(table.id(), shard), _ -> new ShardRows(table, shard));
  }

  private synchronized void settle(long snapshot, long visibleRows) {
    adjacency.maintain();
    if (snapshot >= newestSnapshot) {
      newestSnapshot = snapshot;
      deletedRows = addedRows - visibleRows;
    }
  }

  /** The rows of one table on one shard. */
  private final class ShardRows {
    private final TableDefinition table;
    private final int shard;
    private final int[] keyColumns;

    /** The local ids of the rows in the adjacency. Guarded by the graph. */
    private final RowIdSet added = new RowIdSet();

    private volatile VisibleRows.@Nullable Part latest;

    ShardRows(TableDefinition table, int shard) {
      this.table = table;
      this.shard = shard;
      this.keyColumns =
          Arrays.stream(Batches.allColumns(table))
              .filter(column -> adjacency.reads(table.id(), column))
              .toArray();
    }

    VisibleRows.@Nullable Part ofVersion(long version) {
      return latest instanceof VisibleRows.Part known && known.version() == version ? known : null;
    }

    VisibleRows.Part catchUp(TableReader reader) {
      long version = reader.version();
      if (ofVersion(version) instanceof VisibleRows.Part known) {
        return known;
      }
      RowIdSet visible = new RowIdSet();
      long[] firstMissing = {Long.MAX_VALUE};
      Batches.forEach(
          reader,
          ScanRequest.of(ScanRequest.ROW_ID),
          ids -> firstMissing[0] = Math.min(firstMissing[0], collect(ids, visible)));
      if (firstMissing[0] != Long.MAX_VALUE) {
        Batches.forEach(reader, Batches.withRowId(keyColumns).from(firstMissing[0]), this::add);
      }
      VisibleRows.Part part = new VisibleRows.Part(version, visible);
      if (version != TableReader.NO_VERSION) {
        latest = part;
      }
      return part;
    }

    /** Adds the committed ids to a set, and returns the smallest that the adjacency lacks. */
    private long collect(Batch ids, RowIdSet visible) {
      long[] rowIds = ((LongColumn) ids.column(0)).values();
      long firstMissing = Long.MAX_VALUE;
      synchronized (GatheredGraph.this) {
        for (int row = 0; row < ids.size(); row++) {
          if (rowIds[row] > 0) {
            visible.add(rowIds[row]);
            firstMissing =
                isMissing(rowIds[row]) ? Math.min(firstMissing, rowIds[row]) : firstMissing;
          }
        }
      }
      return firstMissing;
    }

    /** The graph's reader adds the transaction's own rows, whose ids are negative. */
    private boolean isMissing(long rowId) {
      return rowId > 0 && !added.accepts(rowId);
    }

    private void add(Batch keys) {
      List<DataType> types = table.columns().stream().map(ColumnDefinition::type).toList();
      LongColumn rowIds = (LongColumn) keys.column(keyColumns.length);
      synchronized (GatheredGraph.this) {
        int[] missing =
            IntStream.range(0, keys.size()).filter(row -> isMissing(rowIds.get(row))).toArray();
        long[] local = Arrays.stream(missing).mapToLong(rowIds::get).toArray();
        adjacency.rowsCommitted(
            table.id(),
            ShardRowIds.global(shard, local, local.length),
            NullColumns.around(types, keyColumns, keys.select(missing, missing.length)));
        Arrays.stream(local).forEach(added::add);
        addedRows += local.length;
      }
    }
  }
}

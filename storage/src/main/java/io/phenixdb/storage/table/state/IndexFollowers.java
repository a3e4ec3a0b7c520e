package io.phenixdb.storage.table.state;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.VersionDifference;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.delta.OriginColumns;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.engine.spi.DerivedIndexFactory;
import io.phenixdb.storage.engine.spi.RowFeed;
import io.phenixdb.storage.engine.spi.RowPredicate;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.runtime.schedule.PacedTasks;
import io.phenixdb.storage.runtime.schedule.Pacer;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.ColumnVectors;
import io.phenixdb.storage.table.LocatedRows;
import io.phenixdb.storage.table.TableStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The vector indexes, full-text indexes and graphs that follow the committed rows. Changed by the
 * thread that applies commits; {@link #find} and {@link #maintain} may be called by any thread.
 */
public final class IndexFollowers {
  private static final Logger LOGGER = LoggerFactory.getLogger(IndexFollowers.class);

  private final DerivedIndexFactory factory;
  private final SnapshotRegistry snapshots;
  private final LongFunction<@Nullable TableStore> stores;
  private final Map<Long, DerivedIndex> indexes = new ConcurrentHashMap<>();

  private final DeferredIndexes deferred = new DeferredIndexes();

  /** Indexes that are being made, and what each will take beyond what it has by then. */
  private final Map<DerivedIndex, Long> inTheMaking = new ConcurrentHashMap<>();

  /** Held while an index is maintained, so that it is not closed meanwhile. */
  private final ReentrantLock maintenance = new ReentrantLock(true);

  IndexFollowers(
      DerivedIndexFactory factory,
      SnapshotRegistry snapshots,
      LongFunction<@Nullable TableStore> stores) {
    this.factory = factory;
    this.snapshots = snapshots;
    this.stores = stores;
  }

  /** The index of a catalog object, or null when it is not built yet or gone. */
  public @Nullable DerivedIndex find(long objectId) {
    deferred.load(objectId);
    return indexes.get(objectId);
  }

  /** The same, but null also for a deferred index that has not been used. */
  public @Nullable DerivedIndex findLoaded(long objectId) {
    return indexes.get(objectId);
  }

  /** Loads the deferred indexes of a table, so that a commit to it need not do so. */
  public void loadThoseOf(long tableId) {
    deferred.loadThoseOf(tableId);
  }

  /** What indexes have saved, by the ids of their definitions; null where there is nothing. */
  @FunctionalInterface
  public interface SavedIndexes {
    /** For databases that save nothing. */
    SavedIndexes NONE = indexId -> null;

    /** A reader from the start. */
    @Nullable StructureReader open(long indexId);

    /** Opens what is saved now, for any thread and until the index is saved again or dropped. */
    default Supplier<@Nullable StructureReader> later(long indexId) {
      return () -> open(indexId);
    }
  }

  /** Closes the indexes that a catalog no longer has, and builds those that it has in addition. */
  void reconcile(CatalogVersion before, CatalogVersion after, long timestamp) {
    addedPlans(after, before).keySet().forEach(this::drop);
    buildMissing(addedPlans(before, after), timestamp, SavedIndexes.NONE);
  }

  /** As above for a whole catalog, with indexes restored from what was saved. */
  void reconcile(CatalogVersion catalog, long timestamp, SavedIndexes saved) {
    Map<Long, Plan> wanted = addedPlans(CatalogVersion.empty(), catalog);
    indexes.keySet().stream().filter(id -> !wanted.containsKey(id)).toList().forEach(this::drop);
    buildMissing(wanted, timestamp, saved);
  }

  /** Restores each index of a catalog at its first use. There must be no indexes yet. */
  void defer(CatalogVersion catalog, long timestamp, SavedIndexes saved) {
    addedPlans(CatalogVersion.empty(), catalog)
        .forEach((id, plan) -> {
          Supplier<@Nullable StructureReader> structure = saved.later(id);
          deferred.add(
              id,
              plan.tables().stream().map(TableDefinition::id).toList(),
              () ->
                  pinning(() -> indexes.put(id, restoreOrBuild(plan, timestamp, structure.get()))));
        });
  }

  private void drop(long id) {
    deferred.cancel(id);
    if (indexes.remove(id) instanceof DerivedIndex dropped) {
      snapshots.whenUnpinned(() -> close(dropped));
    }
  }

  private void buildMissing(Map<Long, Plan> wanted, long timestamp, SavedIndexes saved) {
    wanted.forEach((id, plan) -> {
      if (!indexes.containsKey(id)) {
        indexes.put(id, restoreOrBuild(plan, timestamp, saved.open(id)));
      }
    });
  }

  /** Starts or stops counting the memory of an index that is built and not adopted yet. */
  void setPending(DerivedIndex index, boolean pending) {
    inTheMaking.compute(index, (_, _) -> pending ? 0L : null);
  }

  /** Gives a new index the rows that were committed between two watermarks. */
  void catchUp(DerivedIndex index, Plan plan, Watermark from, Watermark to, LongConsumer read) {
    for (TableDefinition table : plan.tables()) {
      feed(index, table, from.below(table.id()), to.timestamp(), read);
    }
  }

  /** Takes indexes that were built beforehand; no row was committed to their tables since. */
  void adopt(Map<Long, DerivedIndex> built) {
    indexes.putAll(built);
  }

  /**
   * How an index is made.
   *
   * @param tables in the order in which it is given their rows
   */
  record Plan(String name, Supplier<DerivedIndex> create, List<TableDefinition> tables) {}

  /** How each index is made that a catalog has and another one lacks, by its id. */
  Map<Long, Plan> addedPlans(CatalogVersion other, CatalogVersion catalog) {
    VersionDifference difference = catalog.since(other);
    Map<Long, Plan> plans = new LinkedHashMap<>();
    difference.newVectorIndexes().forEach(index -> plans.put(index.id(), plan(index, catalog)));
    difference.newTextIndexes().forEach(index -> plans.put(index.id(), plan(index, catalog)));
    difference.newGraphs().forEach(graph -> plans.put(graph.id(), plan(graph, catalog)));
    return plans;
  }

  private Plan plan(VectorIndexDefinition definition, CatalogVersion catalog) {
    TableDefinition table = Objects.requireNonNull(catalog.table(definition.tableId()));
    return new Plan(
        "vector index " + definition.name(),
        () -> factory.create(definition, table),
        List.of(table));
  }

  private Plan plan(TextIndexDefinition definition, CatalogVersion catalog) {
    TableDefinition table = Objects.requireNonNull(catalog.table(definition.tableId()));
    return new Plan(
        "full-text index " + definition.name(),
        () -> factory.create(definition, table),
        List.of(table));
  }

  private Plan plan(PropertyGraphDefinition definition, CatalogVersion catalog) {
    return new Plan(
        "property graph " + definition.name(),
        () -> factory.create(definition, catalog),
        definition.tableIds().stream()
            .map(id -> Objects.requireNonNull(catalog.table(id)))
            .toList());
  }

  /** A new index over the rows that a timestamp sees; the caller closes it. */
  public DerivedIndex build(
      VectorIndexDefinition definition, CatalogVersion catalog, long timestamp) {
    return build(plan(definition, catalog), timestamp);
  }

  /** A new index over the rows that a timestamp sees; the caller closes it. */
  public DerivedIndex build(
      TextIndexDefinition definition, CatalogVersion catalog, long timestamp) {
    return build(plan(definition, catalog), timestamp);
  }

  /** A new index over the rows that a timestamp sees; the caller closes it. */
  public DerivedIndex build(
      PropertyGraphDefinition definition, CatalogVersion catalog, long timestamp) {
    return build(plan(definition, catalog), timestamp);
  }

  private DerivedIndex build(Plan plan, long timestamp) {
    return build(plan, timestamp, rows -> {});
  }

  DerivedIndex build(Plan plan, long timestamp, LongConsumer read) {
    DerivedIndex index = create(plan);
    inTheMaking.put(index, 0L);
    try {
      index.load(() -> plan.tables().forEach(table -> feed(index, table, 1, timestamp, read)));
      return index;
    } catch (RuntimeException | Error e) {
      index.close();
      throw e;
    } finally {
      inTheMaking.remove(index);
    }
  }

  private DerivedIndex create(Plan plan) {
    DerivedIndex index = plan.create().get();
    // A table that is not committed yet has no store.
    index.follow((table, column) ->
        stores.apply(table.id()) instanceof TableStore store
            ? new ColumnVectors(store, table, column)
            : (_, _, _) -> false);
    return index;
  }

  private DerivedIndex restoreOrBuild(
      Plan plan, long timestamp, @Nullable StructureReader structure) {
    if (structure == null) {
      return build(plan, timestamp);
    }
    DerivedIndex index = create(plan);
    StandingRows rows = new StandingRows(index, plan, timestamp);
    inTheMaking.put(index, structure.sizeBytes());
    try {
      index.restore(structure, rows);
    } catch (DatabaseException e) {
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      LOGGER.warn("{} is rebuilt: {}", plan.name(), e.getMessage());
      if (!rows.complete) {
        index.close();
        return build(plan, timestamp);
      }
    } finally {
      inTheMaking.remove(index);
    }
    return index;
  }

  /** The rows that a restored index is given. */
  private final class StandingRows implements RowFeed {
    private final DerivedIndex index;
    private final Plan plan;
    private final long timestamp;
    private boolean complete;

    StandingRows(DerivedIndex index, Plan plan, long timestamp) {
      this.index = index;
      this.plan = plan;
      this.timestamp = timestamp;
    }

    @Override
    public void all() {
      plan.tables().forEach(table -> feed(index, table, 1, timestamp));
      complete = true;
    }

    @Override
    public void from(long tableId, long firstRowId) {
      for (TableDefinition table : plan.tables()) {
        if (table.id() == tableId) {
          feed(index, table, firstRowId, timestamp);
        }
      }
    }

    @Override
    public RowIdSet standing(long tableId, long rowIdLimit) {
      TableStore store = stores.apply(tableId);
      TableDefinition table =
          plan.tables().stream().filter(each -> each.id() == tableId).findFirst().orElseThrow();
      return store == null
          ? new RowIdSet()
          : new IndexFeed(index, store, table, timestamp).standing(rowIdLimit);
    }
  }

  private void feed(DerivedIndex index, TableDefinition table, long firstRowId, long timestamp) {
    feed(index, table, firstRowId, timestamp, rows -> {});
  }

  private void feed(
      DerivedIndex index,
      TableDefinition table,
      long firstRowId,
      long timestamp,
      LongConsumer read) {
    if (stores.apply(table.id()) instanceof TableStore store) {
      new IndexFeed(index, store, table, timestamp).from(firstRowId, read);
    }
  }

  /** Tells the followers of a table about its new rows. */
  void rowsCommitted(TableDefinition table, TableEffects effects) {
    List<DerivedIndex> followers = followers(table.id());
    if (followers.isEmpty() || effects.inserted().isEmpty()) {
      return;
    }
    List<BiConsumer<long[], Batch>> receivers = new ArrayList<>(followers.size());
    for (DerivedIndex index : followers) {
      receivers.add(
          effects.ended().isEmpty()
              ? (rowIds, rows) -> index.rowsCommitted(table.id(), rowIds, rows)
              : index.replacing(table.id(), effects.ended()));
    }
    for (InsertedRows rows : effects.inserted()) {
      Batch whole = wholeRows(table, rows, followers);
      long[] rowIds = rows.rowIds();
      for (int i = 0; i < followers.size(); i++) {
        RowPredicate.pass(followers.get(i).predicate(), rowIds, whole, receivers.get(i));
      }
    }
  }

  /** Tells the followers of a table about rows that no snapshot can see any more. */
  public void rowsPurged(long tableId, List<EndedRows> dead) {
    if (dead.isEmpty()) {
      return;
    }
    for (DerivedIndex index : followers(tableId)) {
      for (EndedRows rows : dead) {
        for (long[] rowIds : rows) {
          index.rowsPurged(tableId, rowIds, rowIds.length);
        }
      }
    }
  }

  /** Whether a table has a vector, text or graph index. */
  public boolean follow(long tableId) {
    // In this order: an index is published before it is no longer deferred.
    return deferred.follow(tableId) || !loadedFollowers(tableId).isEmpty();
  }

  private List<DerivedIndex> followers(long tableId) {
    deferred.loadThoseOf(tableId);
    return loadedFollowers(tableId);
  }

  private List<DerivedIndex> loadedFollowers(long tableId) {
    if (indexes.isEmpty()) {
      return List.of();
    }
    List<DerivedIndex> followers = new ArrayList<>();
    for (DerivedIndex index : indexes.values()) {
      if (index.tableIds().contains(tableId)) {
        followers.add(index);
      }
    }
    return followers;
  }

  /** The rows with all columns. Shared values that no follower reads are NULL. */
  private Batch wholeRows(TableDefinition table, InsertedRows rows, List<DerivedIndex> followers) {
    int count = rows.count();
    Batch written = rows.rows();
    boolean sharesValues = OriginColumns.areAmong(rows.columnIds());
    ColumnVector[] columns = new ColumnVector[table.columns().size()];
    for (int i = 0; i < columns.length; i++) {
      ColumnDefinition definition = table.columns().get(i);
      ColumnVector column = null;
      for (int j = 0; j < rows.columnIds().length; j++) {
        if (rows.columnIds()[j] == definition.id()) {
          column = written.column(j);
        }
      }
      if (sharesValues && rows.shares(definition.id()) && isRead(table, i, followers)) {
        column =
            LocatedRows.of(Objects.requireNonNull(stores.apply(table.id())), rows.rowIds())
                .read(ColumnSelection.of(table, new int[] {i}))
                .column(0);
      }
      columns[i] = column == null ? NullColumns.of(definition.type(), count) : column;
    }
    return Batch.of(count, columns);
  }

  private static boolean isRead(TableDefinition table, int ordinal, List<DerivedIndex> followers) {
    return followers.stream()
        .anyMatch(index ->
            index.reads(table.id(), ordinal)
                || (index.predicate() instanceof RowPredicate predicate
                    && predicate.columns().contains(ordinal)));
  }

  /** Whether there is no index, and none is being built. */
  public boolean isEmpty() {
    return deferred.isEmpty() && indexes.isEmpty() && inTheMaking.isEmpty();
  }

  /** Background work of all indexes. */
  public void maintain(Pacer pacer) {
    RuntimeException failure = null;
    for (Long id : List.copyOf(indexes.keySet())) {
      maintenance.lock();
      try {
        if (indexes.get(id) instanceof DerivedIndex index) {
          PacedTasks.run(
              pacer, () -> !maintenance.hasQueuedThreads(), () -> pinning(index::maintain));
        }
      } catch (RuntimeException e) {
        failure = e; // The other indexes have their turn first.
      } finally {
        maintenance.unlock();
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  /** The work may read from segments: a snapshot keeps them there. */
  private void pinning(Runnable work) {
    SnapshotRegistry.Pin pin = snapshots.pin(() -> Long.MAX_VALUE);
    try {
      work.run();
    } finally {
      snapshots.unpin(pin);
    }
  }

  /** Bytes held in memory by all indexes, and those that will be soon. */
  public long memoryBytes() {
    long sum = 0;
    for (Map.Entry<DerivedIndex, Long> making : inTheMaking.entrySet()) {
      sum += making.getKey().memoryBytes() + making.getValue();
    }
    for (DerivedIndex index : indexes.values()) {
      sum += index.memoryBytes();
    }
    return sum;
  }

  private void close(DerivedIndex index) {
    maintenance.lock();
    try {
      index.close();
    } finally {
      maintenance.unlock();
    }
  }

  /** Closes all indexes. */
  public void close() {
    deferred.cancelAll();
    indexes.values().forEach(this::close);
    indexes.clear();
  }

  /** The tables of the indexes that only the later of two catalogs has. */
  public Set<Long> newlyIndexedTables(CatalogVersion before, CatalogVersion after) {
    return addedPlans(before, after).values().stream()
        .flatMap(plan -> plan.tables().stream())
        .map(TableDefinition::id)
        .collect(Collectors.toSet());
  }
}

package io.phenixdb.storage.table.state;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.BuildTurns;
import io.phenixdb.storage.runtime.memory.MemoryPool;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableKeys;
import io.phenixdb.storage.table.TableStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The indexes that a transaction's definitions need and the engine does not have yet. They are
 * built while others commit, so that the transaction's own commit only adds the last rows. Confined
 * to the transaction's thread, except for {@link #find}.
 */
public final class IndexBuilds implements AutoCloseable {
  private static final long SMALL_INDEX_BYTES = 1L << 20;
  private static final long MAX_COPY_BYTES = 32L << 20;

  private final DatabaseState state;
  private final LongUnaryOperator ownRows;

  /** The new key indexes, by table. */
  private volatile Map<Long, List<StoredIndex>> keys = Map.of();

  /**
   * Those that the background or their first reader sorts: they only serve foreign keys that are
   * NOT VALID.
   */
  private final Set<StoredIndex> lazy = new HashSet<>();

  private final Set<StoredIndex> begun = ConcurrentHashMap.newKeySet();
  private final Map<Long, Derived> derived = new LinkedHashMap<>();

  /** Keeps rows from being purged before the new indexes can be told. */
  private SnapshotRegistry.@Nullable Pin pin;

  /** A vector index, a full-text index or the adjacency of a graph. */
  private final class Derived {
    final IndexFollowers.Plan plan;
    @Nullable DerivedIndex index;
    Watermark reached = Watermark.START;

    Derived(IndexFollowers.Plan plan) {
      this.plan = plan;
    }

    void advance(Watermark to, LongConsumer read) {
      if (index == null) {
        index = state.followers().build(plan, to.timestamp(), read);
        state.followers().setPending(index, true);
      } else {
        state.followers().catchUp(index, plan, reached, to, read);
      }
      reached = to;
    }

    DerivedIndex handOver() {
      DerivedIndex built = requireNonNull(index);
      state.followers().setPending(built, false);
      return built;
    }

    void close() {
      if (index != null) {
        handOver().close();
      }
    }
  }

  /**
   * No index yet.
   *
   * @param ownRows how many rows the transaction adds to the table with an id
   */
  public IndexBuilds(DatabaseState state, LongUnaryOperator ownRows) {
    this.state = state;
    this.ownRows = ownRows;
  }

  /** Decides which indexes a change from one catalog to another needs, and drops the others. */
  public void plan(CatalogVersion before, CatalogVersion after) {
    var _ = planKeys(before, after);
    planDerived(before, after);
  }

  /** Returns all indexes of each changed table, also those that it has already. */
  private Map<Long, List<StoredIndex>> planKeys(CatalogVersion before, CatalogVersion after) {
    Map<Long, List<StoredIndex>> all = new HashMap<>();
    Map<Long, List<StoredIndex>> missing = new HashMap<>();
    lazy.clear();
    for (long id : after.since(before).tables()) {
      if (state.table(id) instanceof TableStore store
          && after.table(id) instanceof TableDefinition table) {
        List<StoredIndex> planned =
            store
                .keys()
                .planned(
                    table, after.indexesOf(table.id()), keys.getOrDefault(table.id(), List.of()));
        TableDefinition validated =
            table.withForeignKeys(
                table.foreignKeys().stream().filter(key -> !key.notValid()).toList());
        List<StoredIndex> eager =
            store.keys().planned(validated, after.indexesOf(table.id()), planned);
        planned.stream()
            .filter(index -> !eager.contains(index) && !index.index().isHashed())
            .forEach(lazy::add);
        all.put(table.id(), planned);
        missing.put(table.id(), planned.stream().filter(index -> !index.wasAdopted()).toList());
      }
    }
    keys = missing;
    begun.retainAll(missing.values().stream().flatMap(List::stream).toList());
    return all;
  }

  private void planDerived(CatalogVersion before, CatalogVersion after) {
    Map<Long, IndexFollowers.Plan> plans = state.followers().addedPlans(before, after);
    plans.values().removeIf(this::isBuiltByCommit);
    for (long id : List.copyOf(derived.keySet())) {
      if (!plans.containsKey(id)) {
        requireNonNull(derived.remove(id)).close();
      }
    }
    plans.forEach((id, plan) -> derived.putIfAbsent(id, new Derived(plan)));
  }

  /** An index over rows that mostly come with the commit is loaded in bulk when that is applied. */
  private boolean isBuiltByCommit(IndexFollowers.Plan plan) {
    return plan.tables().stream().anyMatch(table -> state.table(table.id()) == null)
        || 2 * plan.tables().stream().mapToLong(table -> ownRows.applyAsLong(table.id())).sum()
            > liveRows(plan);
  }

  private long liveRows(IndexFollowers.Plan plan) {
    return plan.tables().stream().mapToLong(table -> state.liveRows(table.id())).sum();
  }

  /** The tables whose rows {@link #advance} reads. */
  public Set<Long> tableIds() {
    Set<Long> ids = new HashSet<>();
    forEachEager((tableId, _) -> ids.add(tableId));
    derived.values().forEach(build -> build.plan.tables().forEach(table -> ids.add(table.id())));
    return ids;
  }

  private void forEachEager(BiConsumer<Long, StoredIndex> action) {
    keys.forEach((tableId, indexes) ->
        indexes.stream()
            .filter(index -> !lazy.contains(index))
            .forEach(index -> action.accept(tableId, index)));
  }

  /**
   * Counts the rows of the indexes that are not begun. Call it before taking their first watermark.
   */
  public long start() {
    if (pin == null && !tableIds().isEmpty()) {
      pin = state.snapshots().pin(() -> state.published().timestamp());
    }
    return unbegunRows();
  }

  private long unbegunRows() {
    LongAdder rows = new LongAdder();
    forEachEager((tableId, index) -> rows.add(begun.contains(index) ? 0 : state.liveRows(tableId)));
    derived.values().forEach(build -> rows.add(build.index == null ? liveRows(build.plan) : 0));
    return rows.sum();
  }

  /**
   * Indexes the rows up to a watermark of {@link #tableIds}. Lookups find no later rows until
   * {@link #removeLimits}.
   *
   * @throws DatabaseException 53200; after a failure of the build all indexes are gone
   */
  public void advance(Watermark to, LongConsumer read) {
    BuildTurns.OF_PROCESS.call(
        unbegunRows(),
        () -> read.accept(0),
        () -> {
          advanceNow(to, read);
          return null;
        });
  }

  private void advanceNow(Watermark to, LongConsumer read) {
    boolean done = false;
    try {
      forEachEager((tableId, index) -> {
        index.limitTo(to.below(tableId));
        index.build(read);
        begun.add(index);
      });
      long before = derived.isEmpty() ? 0 : state.followers().memoryBytes();
      LongConsumer checked =
          read.andThen(_ -> requireMemory(state.followers().memoryBytes() - before));
      derived.values().forEach(build -> build.advance(to, checked));
      done = true;
    } catch (OutOfMemoryError e) {
      throw noMemory();
    } finally {
      if (!done) {
        close();
      }
    }
  }

  /**
   * Vector, text and graph indexes cannot spill, so their build must stop before the heap is full.
   */
  private static void requireMemory(long grownBytes) {
    // Arrays that double need room for their copies.
    if (grownBytes > SMALL_INDEX_BYTES
        && MemoryPool.OF_PROCESS.isNearlyOutOfMemory(Math.min(grownBytes, MAX_COPY_BYTES))) {
      throw noMemory();
    }
  }

  private static DatabaseException noMemory() {
    return new DatabaseException(
        SqlState.OUT_OF_MEMORY,
        "nothing was changed, there is no memory for the indexes that the definition needs; give the JVM a larger heap");
  }

  /** Lets lookups sort the rows above the last watermark, which have all their values now. */
  public void removeLimits() {
    begun.addAll(lazy);
    begun.forEach(index -> index.limitTo(Long.MAX_VALUE));
  }

  /** As {@link TableKeys#find}, among the new indexes of a table. */
  public @Nullable StoredIndex find(long tableId, IndexColumns columns) {
    List<StoredIndex> indexes = keys.get(tableId);
    StoredIndex found =
        indexes == null ? null : TableKeys.find(columns, indexes.toArray(new StoredIndex[0]));
    return found != null && begun.contains(found) ? found : null;
  }

  /** Adds the last rows and hands the indexes over. Only while no commit is in flight. */
  PreparedIndexes finish(CatalogVersion after, long timestamp) {
    CatalogVersion before = state.published().catalog();
    Map<Long, List<StoredIndex>> ofTables = planKeys(before, after);
    planDerived(before, after);
    advanceNow(state.watermark(tableIds()), _ -> {});
    removeLimits();
    Map<Long, DerivedIndex> built = new HashMap<>();
    derived.forEach((id, build) -> built.put(id, build.handOver()));
    derived.clear();
    return new PreparedIndexes(timestamp, ofTables, built);
  }

  @Override
  public void close() {
    keys = Map.of();
    begun.clear();
    lazy.clear();
    derived.values().forEach(Derived::close);
    derived.clear();
    if (pin != null) {
      state.snapshots().unpin(pin);
      pin = null;
    }
  }
}

package io.phenixdb.storage.table.state;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.engine.spi.DerivedIndexFactory;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.effects.ColumnPatch;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.CommitEffects.SequenceAdvance;
import io.phenixdb.storage.log.effects.EffectsCodec;
import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import io.phenixdb.storage.table.KeySpill;
import io.phenixdb.storage.table.LiveSnapshots;
import io.phenixdb.storage.table.PresortedKeys;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory state of an open database. It changes in {@link #apply} alone, which one thread at
 * a time calls in commit order; readers see a commit once it is {@link #published}.
 *
 * <p>{@code apply} reads no clock and makes no choice, so that replaying a log gives the same
 * state.
 */
public final class DatabaseState {
  /** Commits from one look at all live snapshots, of which there may be thousands, to the next. */
  private static final int APPLIES_PER_LOOK = 16;

  private final CommitLog log;
  private final SnapshotRegistry snapshots;
  private final AtomicLong loggedCeilings = new AtomicLong();
  private final Map<Long, TableStore> tables = new ConcurrentHashMap<>();
  private final Map<Long, SequenceState> sequences = new ConcurrentHashMap<>();

  /** Some of the tables, by the low bits of their ids. */
  private volatile AtomicReferenceArray<@Nullable TableStore> tablesBySlot =
      new AtomicReferenceArray<>(1);

  private final HotBudget hotBudget;
  private final KeySpill spill;
  private final IndexFollowers followers;
  private final CommitSignal commits = new CommitSignal();
  private volatile Published published = new Published(0, CatalogVersion.empty());
  private volatile long nextObjectId;
  private boolean following;
  private PreparedIndexes prepared = PreparedIndexes.NONE;

  // Of whoever applies.
  private long oldestSnapshot;
  private int appliesUntilLook;

  /**
   * What a new snapshot sees.
   *
   * @param timestamp of the last commit
   */
  public record Published(long timestamp, CatalogVersion catalog) {}

  private final NamedCommits namedCommits = new NamedCommits();
  private final CatalogHistory catalogs = new CatalogHistory();
  private volatile @Nullable CompletableFuture<?> lastCeiling;

  /**
   * The state of an empty database whose new rows and keys have limited memory.
   *
   * @param snapshots shared by the shards of a database
   */
  public DatabaseState(
      CommitLog log,
      DerivedIndexFactory factory,
      HotBudget hotBudget,
      KeySpill spill,
      SnapshotRegistry snapshots) {
    this.log = log;
    this.snapshots = snapshots;
    this.hotBudget = hotBudget;
    this.spill = spill;
    this.followers = new IndexFollowers(factory, snapshots, tables::get);
  }

  /** The newest timestamp and catalog. */
  public Published published() {
    return published;
  }

  /**
   * Above the id of every object that any catalog so far has had: what was dropped may have left
   * values in segments.
   */
  public long nextObjectId() {
    return nextObjectId;
  }

  /** The memory of new rows. */
  public HotBudget hotBudget() {
    return hotBudget;
  }

  /** Where what does not fit into the memory goes, or null where everything must. */
  public @Nullable ScratchFiles scratchFiles() {
    return spill.files();
  }

  /** The recent commits whose outcome can be queried. */
  public NamedCommits namedCommits() {
    return namedCommits;
  }

  /** Where to wait for commits. */
  public CommitSignal commits() {
    return commits;
  }

  /** Live snapshots. */
  public SnapshotRegistry snapshots() {
    return snapshots;
  }

  /** Vector indexes and graphs. */
  public IndexFollowers followers() {
    return followers;
  }

  /** A table's committed rows, or null when no committed catalog has it. */
  public @Nullable TableStore table(long id) {
    AtomicReferenceArray<@Nullable TableStore> known = tablesBySlot;
    TableStore store = known.get((int) id & (known.length() - 1));
    return store != null && store.tableId() == id ? store : tables.get(id);
  }

  /** The rows of a table that the newest snapshot sees. */
  public long liveRows(long tableId) {
    return table(tableId) instanceof TableStore store ? store.liveRows() : 0;
  }

  /** All tables by ascending id. */
  public List<TableStore> tables() {
    return tables.values().stream()
        .sorted(java.util.Comparator.comparingLong(TableStore::tableId))
        .toList();
  }

  /** A committed sequence, or null. */
  public @Nullable SequenceState sequence(long id) {
    return sequences.get(id);
  }

  /** The values at which all sequences resume after a crash, by ascending id. */
  public List<SequenceAdvance> sequenceCeilings() {
    return sequences.values().stream()
        .map(SequenceState::ceiling)
        .sorted(java.util.Comparator.comparingLong(SequenceAdvance::sequenceId))
        .toList();
  }

  /** Where all sequences stand, by ascending id: for a database that is being closed. */
  public List<SequenceAdvance> sequencePositions() {
    return sequences.values().stream()
        .map(SequenceState::position)
        .sorted(java.util.Comparator.comparingLong(SequenceAdvance::sequenceId))
        .toList();
  }

  /** Starts from a manifest: its catalog and timestamp, sequences and tables. */
  public void restore(
      CatalogVersion catalog,
      long timestamp,
      List<SequenceAdvance> ceilings,
      List<TableStore> stores) {
    namedCommits.startAfter(timestamp);
    for (TableStore store : stores) {
      if (catalog.table(store.tableId()) == null) {
        store.releaseMemory();
      } else {
        tables.put(store.tableId(), store);
      }
    }
    reconcile(CatalogVersion.empty(), catalog, timestamp, PreparedIndexes.NONE);
    ceilings.forEach(this::restoreSequence);
    published = new Published(timestamp, catalog);
  }

  /**
   * Recovery is over: derived indexes are restored or built now and follow each commit from here
   * on.
   *
   * @param deferring whether each index is restored only at its first use
   */
  public void startFollowing(IndexFollowers.SavedIndexes saved, boolean deferring) {
    following = true;
    if (!log.isShared()) { // In a cluster, the leader may still commit them.
      for (TableDefinition table : published.catalog().storedTables()) {
        requireNonNull(table(table.id())).columns().abandonPending(table);
      }
    }
    keepForOtherNodes(published.timestamp(), published.catalog());
    // What has ended by now is not given to them, so they need not be told that it is dead.
    tables.values().forEach(store -> store.purge(published.timestamp()));
    if (deferring) {
      followers.defer(published.catalog(), published.timestamp(), saved);
    } else {
      followers.reconcile(published.catalog(), published.timestamp(), saved);
    }
  }

  /** Replays a SEQUENCE record. */
  public void restoreSequence(SequenceAdvance advance) {
    SequenceState sequence = sequences.get(advance.sequenceId());
    if (sequence != null) {
      sequence.restore(advance);
    }
  }

  /**
   * Completes the indexes that a commit's definitions need, before it is logged: what finds no
   * memory then fails that commit alone. Called by the thread that applies commits, while no commit
   * is in flight.
   *
   * @throws DatabaseException 53200 when there is no memory for them; nothing has changed
   */
  public void prepare(CommitEffects effects, IndexBuilds builds) {
    var unused = takePrepared(effects);
    prepared = builds.finish(after(effects), effects.commitTimestamp());
  }

  /** The watermark of some tables. Called only between applying two commits. */
  public Watermark watermark(Set<Long> tableIds) {
    Map<Long, Long> below = new HashMap<>();
    for (long id : tableIds) {
      if (table(id) instanceof TableStore store) {
        below.put(id, store.settledBelow());
      }
    }
    return new Watermark(published.timestamp(), below);
  }

  /** What was built for a commit. If it was for another one, the log has refused that. */
  private PreparedIndexes takePrepared(CommitEffects effects) {
    PreparedIndexes taken = prepared;
    if (taken.timestamp() == PreparedIndexes.NONE.timestamp()) {
      return taken;
    }
    prepared = PreparedIndexes.NONE;
    if (taken.timestamp() == effects.commitTimestamp()) {
      return taken;
    }
    taken.discard();
    return PreparedIndexes.NONE;
  }

  private CatalogVersion after(CommitEffects effects) {
    CatalogVersion catalog = published.catalog();
    for (CatalogChange change : effects.catalogChanges()) {
      catalog = catalog.apply(change, effects.catalogVersion());
    }
    return catalog;
  }

  /** Performs a commit's effects and publishes them. */
  public void apply(CommitEffects effects) {
    apply(effects, _ -> PresortedKeys.NONE);
  }

  /** The same with the keys that were sorted beforehand, by table. */
  public void apply(CommitEffects effects, LongFunction<PresortedKeys> sorted) {
    snapshots.activity().touch();
    if (--appliesUntilLook < 0) {
      oldestSnapshot = snapshots.oldest(published.timestamp());
      appliesUntilLook = APPLIES_PER_LOOK;
    }
    CatalogVersion before = published.catalog();
    CatalogVersion catalog = after(effects);
    PreparedIndexes ready = takePrepared(effects);
    if (catalog != before) {
      reconcile(before, catalog, effects.commitTimestamp(), ready);
      followers.adopt(ready.derived());
    }
    if (!effects.patches().isEmpty()) {
      effects.patches().forEach(this::patch);
    }
    effects.sequences().forEach(this::restoreSequence);
    for (TableEffects table : effects.tables()) {
      TableStore store = tables.get(table.tableId());
      TableDefinition definition = catalog.table(table.tableId());
      if (store != null && definition != null) {
        store.apply(
            effects.commitTimestamp(), table, sorted.apply(table.tableId()), oldestSnapshot);
        if (following) {
          followers.rowsCommitted(definition, table);
        }
      }
    }
    if (following && catalog != before) {
      followers.reconcile(before, catalog, effects.commitTimestamp());
      keepForOtherNodes(effects.commitTimestamp(), catalog);
    }
    published = new Published(effects.commitTimestamp(), catalog);
    namedCommits.add(effects.transactionId(), effects.commitTimestamp());
    commits.signal();
  }

  private void patch(ColumnPatch patch) {
    // If the column is never committed, no other one may find its values.
    long known = nextObjectId;
    nextObjectId = Math.max(known, patch.column().id() + 1L);
    if (tables.get(patch.tableId()) instanceof TableStore store) {
      store.columns().add(patch);
    }
  }

  /**
   * With shards in a cluster, the snapshots of other nodes arrive here some time after they began.
   */
  private void keepForOtherNodes(long timestamp, CatalogVersion catalog) {
    if (log.isShared()) {
      catalogs.add(timestamp, catalog, oldestSnapshot);
      if (catalog.sharding().hasShards() && !snapshots.hasHorizon()) {
        snapshots.advanceHorizon(LiveSnapshots.from(timestamp));
      }
    }
  }

  /** In a cluster, the catalog of a snapshot whose commits are applied; null if it is too old. */
  public @Nullable CatalogVersion catalogAt(long timestamp) {
    return catalogs.at(timestamp);
  }

  /** In a cluster, waits until a quorum has the ceilings of all sequence values taken so far. */
  public void awaitSharedCeilings() {
    if (log.isShared() && lastCeiling instanceof CompletableFuture<?> logged) {
      QuorumWait.await(logged, log::makesProgress, "the sequences of shard 0");
    }
  }

  /**
   * Waits until a local log has the ceilings of all sequence values taken so far, or has failed.
   */
  public void awaitLocalCeilings() {
    if (lastCeiling instanceof CompletableFuture<?> logged) {
      var _ = logged.exceptionally(_ -> null).join();
    }
  }

  /** This machine appends to the log after others have: the ceilings that it wrote may be lost. */
  public void renewSequences() {
    lastCeiling = null;
    sequences.values().forEach(SequenceState::renew);
  }

  /** An empty table that is not part of the state. */
  public TableStore newStore(long id) {
    return new TableStore(id, hotBudget, spill);
  }

  private void reconcile(
      CatalogVersion before, CatalogVersion after, long timestamp, PreparedIndexes ready) {
    long maxId = after.maxObjectId();
    for (long id : after.since(before).tables()) {
      if (after.table(id) instanceof TableDefinition table) {
        if (after.table(table.name()) != null) {
          maxId = Math.max(maxId, table.maxPartId());
        }
        TableStore store = tables.computeIfAbsent(id, this::newStore);
        // As whoever logged the change did: rows of one chunk have the same columns.
        var unused = store.alignRowIds();
        if (before.table(id) instanceof TableDefinition old && !old.equals(table)) {
          store.columns().altered(old, table, timestamp);
        }
        List<StoredIndex> built = ready.ofTables().get(id);
        store.keys().adopt(built == null ? store.keys().needed(table, after.indexesOf(id)) : built);
      } else if (tables.remove(id) instanceof TableStore store) {
        store.releaseMemory();
      }
      updateSlot(id);
    }
    long known = nextObjectId;
    nextObjectId = Math.max(known, maxId + 1);
    for (long id : after.since(before).sequences()) {
      if (after.sequence(id) instanceof SequenceDefinition sequence) {
        SequenceState changed = new SequenceState(sequence, this::logCeiling);
        if (sequences.get(id) instanceof SequenceState existing) {
          existing.handOver(changed);
        }
        sequences.put(id, changed);
      } else {
        sequences.remove(id);
      }
    }
  }

  private void updateSlot(long tableId) {
    if (tablesBySlot.length() >= 2 * tables.size()) {
      tablesBySlot.set((int) tableId & (tablesBySlot.length() - 1), tables.get(tableId));
      return;
    }
    AtomicReferenceArray<@Nullable TableStore> slots =
        new AtomicReferenceArray<>(8 * Integer.highestOneBit(tables.size()));
    tables.forEach((id, store) -> slots.set(id.intValue() & (slots.length() - 1), store));
    tablesBySlot = slots;
  }

  private synchronized CompletableFuture<?> logCeiling(SequenceAdvance advance) {
    CompletableFuture<?> logged =
        log.append(List.of(EffectsCodec.encodeSequence(advance, published.catalog().version())));
    loggedCeilings.incrementAndGet();
    lastCeiling = logged;
    return logged;
  }

  /** How many ceilings of sequences were appended to the log since opening. */
  public long loggedCeilings() {
    return loggedCeilings.get();
  }

  /**
   * Collects row versions that no snapshot from {@code oldest} on can see; called by the thread
   * that applies commits.
   *
   * @return how many there were
   */
  public long purge(long oldest) {
    long count = 0;
    for (TableStore store : new ArrayList<>(tables.values())) {
      List<EndedRows> dead = store.purge(oldest);
      followers.rowsPurged(store.tableId(), dead);
      for (EndedRows rows : dead) {
        count += rows.count();
      }
    }
    return count;
  }
}

package io.phenixdb.storage.table;

import io.phenixdb.storage.catalog.IndexConstraint;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.IndexPrefix;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ValidTime;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.delta.OriginColumns;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyIndex;
import io.phenixdb.storage.index.key.KeyRuns;
import io.phenixdb.storage.index.key.MappedRun;
import io.phenixdb.storage.index.key.OrderedIndex;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import io.phenixdb.storage.runtime.memory.BuildTurns;
import io.phenixdb.storage.runtime.schedule.BulkWork;
import io.phenixdb.storage.runtime.schedule.Pacer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The indexes of a table: for its unique keys, its foreign keys and the indexes that users create.
 * The thread that applies commits changes the set; all threads read it without locks.
 */
public final class TableKeys {
  private static final Logger LOGGER = LoggerFactory.getLogger(TableKeys.class);

  /** Fewer unsorted rows are left to the next reader. */
  private static final int MIN_SORTED_ROWS = 1_024;

  /**
   * While a table is written, an index that is not read sorts at least this many rows at a time.
   */
  private static final int MIN_SORTED_UNREAD_ROWS = 1 << 17;

  /** A table that gains more rows between two rounds of maintenance is being loaded. */
  private static final int BULK_LOAD_ROWS = 100_000;

  /**
   * A table that gains more merges only small runs. Large ones would soon be merged again, and a
   * busy heap has no contiguous room for their arrays without a full collection.
   */
  private static final int GROWING_ROWS = 2_000;

  /** Such a run takes at most this share of the memory for keys. */
  private static final int GROWING_RUN_SHARE = 8;

  /** Shards of hash tables that are swept while commits wait. */
  private static final int SHARDS_A_STEP = 4;

  private final TableStore store;
  private final KeySpill spill;
  private final KeyEncoder encoder = new KeyEncoder();
  private volatile StoredIndex[] indexes = {};
  private volatile LiveSnapshots snapshots = LiveSnapshots.UNKNOWN;
  private volatile @Nullable KeyColumns keyColumns;

  // Of the thread that calls maintain.
  private long liveRowsSeen;
  private long deadRowsSwept;
  private long commitMaintained = -1;

  /** Whether there is work left for {@link #maintain} even without new rows. */
  private volatile boolean postponed;

  /** The columns of an index that a definition needs, and whether they are a unique key. */
  private record Needed(IndexColumns columns, boolean unique) {}

  TableKeys(TableStore store, KeySpill spill) {
    this.store = store;
    this.spill = spill;
  }

  /** The index over exactly these columns, or else one that begins with them, or null. */
  public @Nullable StoredIndex find(IndexColumns columns) {
    return find(columns, indexes);
  }

  /** The same among some indexes. */
  public static @Nullable StoredIndex find(IndexColumns columns, StoredIndex[] indexes) {
    StoredIndex found = null;
    for (StoredIndex index : indexes) {
      if (index.columns().startWith(columns)) {
        if (index.columns().ids().length == columns.ids().length) {
          return index;
        }
        found = found == null ? index : found;
      }
    }
    return found;
  }

  /** The columns of a unique key. They are cached, because most transactions ask for the same. */
  public IndexColumns columnsOfKey(TableDefinition table, int key) {
    KeyColumns known = keyColumns;
    if (known == null || known.table() != table) {
      known =
          new KeyColumns(
              table,
              table.keys().stream().map(each -> new IndexColumns(table, each.columns())).toList());
      keyColumns = known;
    }
    return known.byKey().get(key);
  }

  private record KeyColumns(TableDefinition table, List<IndexColumns> byKey) {}

  /** An index for one transaction, whose catalog has one that the table has not. */
  public StoredIndex temporary(IndexColumns columns) {
    return new StoredIndex(columns, false, store, spill);
  }

  /** Lets the indexes drop the row versions that none of these snapshots sees. */
  public void retainFor(LiveSnapshots live) {
    snapshots = live;
  }

  /** Whether no snapshot sees a row version, although there may be older ones. It reads no file. */
  boolean isDead(long rowId) {
    RowPage page = store.contents().page(rowId);
    if (page == null) {
      return true;
    }
    long end = page.end(rowId);
    LiveSnapshots live = snapshots;
    return end <= store.oldestSnapshot()
        || (end <= live.allFrom() && !live.see(page.earliestBegin(rowId), end));
  }

  /** All indexes. */
  public List<StoredIndex> all() {
    return List.of(indexes);
  }

  /**
   * The indexes that a definition needs: those that exist, and new ones over all rows so far.
   * Nothing has changed when this fails. Writer only.
   */
  public List<StoredIndex> needed(TableDefinition table, Collection<IndexDefinition> definitions) {
    List<StoredIndex> needed = planned(table, definitions, List.of());
    boolean small = store.liveRows() < MIN_SORTED_ROWS; // Its first reader sorts it.
    needed.stream()
        .filter(index -> !index.wasAdopted() && (index.index().isHashed() || !small))
        .forEach(index -> index.build(_ -> {}));
    return needed;
  }

  /**
   * The indexes that a definition needs: those of the table, those of {@code begun}, and empty
   * ones.
   */
  public List<StoredIndex> planned(
      TableDefinition table, Collection<IndexDefinition> definitions, List<StoredIndex> begun) {
    List<StoredIndex> planned = new ArrayList<>();
    for (Needed wanted : required(table, definitions)) {
      planned.add(
          Stream.concat(all().stream(), begun.stream())
              .filter(index ->
                  index.columns().sameAs(wanted.columns)
                      && (!wanted.unique || index.index().isHashed()))
              .findFirst()
              .orElseGet(() -> new StoredIndex(wanted.columns, wanted.unique, store, spill)));
    }
    return planned;
  }

  private static List<Needed> required(
      TableDefinition table, Collection<IndexDefinition> definitions) {
    Map<List<Integer>, Needed> required = new LinkedHashMap<>();
    for (KeyDefinition key : table.keys()) {
      required.put(key.columns(), new Needed(new IndexColumns(table, key.columns()), true));
    }
    List<List<Integer>> checked = new ArrayList<>();
    for (IndexDefinition index : definitions) {
      if (!index.traits().unbuilt()) {
        required.putIfAbsent(
            index.columns(), new Needed(new IndexColumns(table, index.columns()), false));
      }
      if (index.constraint() instanceof IndexConstraint constraint) {
        checked.add(constraint.columns(index, IndexConstraint.Operator.EQUAL));
      }
    }
    checked.removeIf(List::isEmpty);
    table.foreignKeys().forEach(key -> checked.add(key.comparedColumns(table)));
    ValidTime validTime = table.validTime();
    if (validTime != null) {
      List<Integer> ids = Arrays.stream(table.columnIds()).boxed().toList();
      for (ValidTime.Key key : validTime.keys()) {
        checked.add(key.columnIds().stream().map(ids::indexOf).toList());
      }
    }
    // The check of a constraint can use any index that begins with its columns.
    for (List<Integer> ordinals : checked) {
      IndexColumns columns = new IndexColumns(table, ordinals);
      if (required.values().stream().noneMatch(other -> other.columns.startWith(columns))) {
        required.put(ordinals, new Needed(columns, false));
      }
    }
    List<Needed> all = new ArrayList<>(required.values());
    for (IndexPrefix interval : IndexPrefix.intervals(table, definitions).toList()) {
      IndexColumns columns = new IndexColumns(table, interval);
      if (all.stream().noneMatch(other -> other.columns.sameAs(columns))) {
        all.add(new Needed(columns, false));
      }
    }
    return all;
  }

  /** Has these indexes from now on; the others are dropped. Writer only. */
  public void adopt(List<StoredIndex> wanted) {
    for (StoredIndex index : indexes) {
      index.setAdopted(wanted.contains(index));
    }
    wanted.forEach(index -> index.setAdopted(true));
    indexes = wanted.toArray(StoredIndex[]::new);
    postponed = true;
  }

  /** Stops counting the indexes of a dropped table against the memory budget. */
  void releaseMemory() {
    for (StoredIndex index : indexes) {
      index.setAdopted(false);
    }
  }

  /**
   * Sorts new rows, merges runs and removes dead versions, while commits continue. Called by one
   * thread at a time, which holds a snapshot.
   *
   * @param betweenApplies runs an action of the writer
   */
  public void maintain(Consumer<Runnable> betweenApplies, Pacer pacer) {
    for (StoredIndex index : indexes) {
      index.index().ordered().hashBusyRuns();
    }
    long liveRows = store.liveRows();
    boolean loading = liveRows - liveRowsSeen > BULK_LOAD_ROWS;
    boolean growing = liveRows - liveRowsSeen > GROWING_ROWS;
    liveRowsSeen = liveRows;
    long commit = store.lastCommitTimestamp();
    long deadRows = store.deadRows();
    boolean sweeps = deadRows - deadRowsSwept > Math.max(MIN_SORTED_ROWS, liveRows / 2);
    boolean written = commit != commitMaintained;
    if (loading || !(written || sweeps || postponed)) {
      return;
    }
    commitMaintained = commit;
    postponed = false;
    deadRowsSwept = sweeps ? deadRows : deadRowsSwept;
    for (StoredIndex index : indexes) {
      OrderedIndex ordered = index.index().ordered();
      KeyRuns files = ordered.files();
      long unsorted = ordered.unsortedRows();
      boolean unread = written && !ordered.takeReadMark();
      if (unread && unsorted < MIN_SORTED_UNREAD_ROWS) {
        postponed = true;
      } else {
        long start = System.nanoTime();
        if (index.isDeferred()) {
          index.buildDeferred(pacer);
        } else if (unsorted >= MIN_SORTED_ROWS) {
          BulkWork.run(pacer, () -> false, ordered::sortNewRows); // It leaves the cache alone.
        }
        if (unread && !(growing ? ordered.hasManyRuns() : ordered.isBloated(liveRows))) {
          postponed = true;
        } else if (growing) {
          ordered.maintain(spill.budget().keyLimitBytes() / GROWING_RUN_SHARE);
          postponed = true;
        } else {
          ordered.maintain();
        }
        ordered.addUpkeep(System.nanoTime() - start);
      }
      if (sweeps || files.below() != ordered.files().below()) {
        sweep(index, betweenApplies);
      }
    }
  }

  /** Sweeps a hash table in short steps, between which commits are applied. */
  private static void sweep(StoredIndex stored, Consumer<Runnable> betweenApplies) {
    KeyIndex index = stored.index();
    boolean[] done = {!index.isHashed()};
    betweenApplies.accept(index::restartSweep);
    while (!done[0]) {
      betweenApplies.accept(() -> {
        for (int i = 0; i < SHARDS_A_STEP && !done[0]; i++) {
          done[0] = index.sweep();
        }
      });
    }
    stored.resized();
  }

  /**
   * Moves the keys of rows in segments to files, where they take too much memory.
   *
   * @param betweenApplies runs an action of the writer
   */
  public void spill(Consumer<Runnable> betweenApplies) {
    for (StoredIndex index : indexes) {
      if (spill.isDue(index.index())) {
        spill.moveToFiles(index.index(), store.frozenBelow());
        sweep(index, betweenApplies);
      }
    }
  }

  /** Whether files have the keys of rows that are in no segment yet. */
  public boolean areAheadOfSegments() {
    for (StoredIndex index : indexes) {
      if (index.index().ordered().files().below() > store.frozenBelow()) {
        return true;
      }
    }
    return false;
  }

  /** Where what does not fit into the memory goes, or null. */
  @Nullable ScratchFiles files() {
    return spill.files();
  }

  /** Whether the keys of this many new rows are too many to be in memory even for a moment. */
  boolean goToFiles(long newRows) {
    boolean spilled = false;
    for (StoredIndex index : indexes) {
      spilled |= index.index().ordered().files().below() > 0;
    }
    return spill.goesToFiles(newRows, spilled);
  }

  /**
   * Adds the rows from position {@code first} on to the hash tables. Writer only.
   *
   * @param commitRows the number of rows that their commit adds to the table
   */
  void add(InsertedRows rows, ColumnVector[] columns, int first, long commitRows) {
    long[] rowIds = rows.rowIds();
    boolean sharesValues = OriginColumns.areAmong(rows.columnIds());
    for (StoredIndex stored : indexes) {
      KeyIndex index = stored.index();
      if (index.isHashed()) {
        ColumnVector[] key =
            sharesValues && Arrays.stream(stored.columns().ids()).anyMatch(rows::shares)
                ? stored.columns().read(LocatedRows.of(store, rowIds))
                : stored.columns().pick(rows.columnIds(), columns, rowIds.length);
        index.addAll(key, first, encoder, rowIds, commitRows);
        stored.resized();
      }
    }
  }

  /**
   * Does the long part of {@link #store} for a future commit, while other commits continue. The
   * caller holds a snapshot.
   *
   * @param draft the effects of that commit, with provisional row ids
   * @param keys the unique keys whose values are final
   * @param betweenApplies runs an action of the writer
   */
  public PresortedKeys presort(
      TableEffects draft, List<IndexColumns> keys, Consumer<Runnable> betweenApplies) {
    if (!goToFiles(draft.insertedCount())) {
      return PresortedKeys.NONE;
    }
    PresortedKeys sorted =
        BuildTurns.OF_PROCESS.call(
            draft.insertedCount(), () -> {}, () -> PresortedKeys.of(draft.inserted(), keys, spill));
    for (StoredIndex index : indexes) {
      if (index.index().isHashed()) {
        spill.moveToFiles(index.index(), store.settledBelow());
        sweep(index, betweenApplies);
      }
    }
    return sorted;
  }

  /**
   * Puts the unique keys of all rows so far into files. Writer only.
   *
   * @param added the newest rows, which are not in the hash tables; if the disk is full, they are
   *     hashed after all, because their commit can no longer be refused
   */
  void store(List<InsertedRows> added, PresortedKeys sorted) {
    long first = added.getFirst().rowId(0);
    for (StoredIndex index : indexes) {
      if (index.index().isHashed()) {
        try {
          if (sorted.find(index.columns(), added) instanceof MappedRun run) {
            index.index().ordered().append(run, first, store.appliedBelow());
          } else {
            spill.moveToFiles(index.index(), store.appliedBelow());
          }
          sweep(index, Runnable::run);
        } catch (DatabaseException e) {
          LOGGER.warn("keys of table {} stay in memory: {}", store.tableId(), e.getMessage());
          index.hash(first, store.appliedBelow());
          index.resized();
        }
      }
    }
  }

  /** Bytes held in memory. */
  public long memoryBytes() {
    long sum = 0;
    for (StoredIndex index : indexes) {
      sum += index.index().memoryBytes();
    }
    return sum;
  }

  /** About how many bytes the hash tables need for this many more rows. */
  public long growthBytes(long rows) {
    long sum = 0;
    for (StoredIndex index : indexes) {
      sum += index.index().isHashed() ? rows * KeySpill.ENTRY_BYTES : 0;
    }
    return goToFiles(rows) ? 0 : sum;
  }
}

package io.phenixdb.storage.database;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.report.EngineMetrics;
import io.phenixdb.storage.engine.report.HeatClass;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.effects.CommitEffects.SequenceAdvance;
import io.phenixdb.storage.log.effects.RowMove;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.log.manifest.Manifest.IndexFile;
import io.phenixdb.storage.log.manifest.Manifest.SegmentFiles;
import io.phenixdb.storage.log.manifest.Manifest.TableFiles;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.FileContent;
import io.phenixdb.storage.runtime.file.OpenMappings;
import io.phenixdb.storage.runtime.schedule.BulkWork;
import io.phenixdb.storage.table.LiveSnapshots;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import io.phenixdb.storage.transaction.CommitSequencer;
import io.phenixdb.storage.transaction.TransactionSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Freezes the delta into segments and keeps the manifest. Everything that replaces segments goes
 * through here, one caller at a time: the maintenance lock.
 *
 * <p>A checkpoint, step by step; a crash between any two loses nothing:
 *
 * <ol>
 *   <li>With no commit in flight: note the log's end, the catalog and the sequences, and let the
 *       next row of each table begin a new chunk, so that the chunks so far are final.
 *   <li>Write their rows into segments, and rewrite the segments with column patches; commits
 *       continue.
 *   <li>Between two applies: put the segments in place of the chunks.
 *   <li>Write the files of vector indexes that have changed enough, sync the log (what segments,
 *       end marks and these files hold must not outlive it), write end marks and manifest.
 *   <li>Release log files, and once no reader can use them, the segments that were replaced.
 * </ol>
 */
final class Checkpointer {
  private static final long AGREEMENT_SECONDS = 10;

  private final @Nullable DatabaseDirectory directory;
  private final DatabaseState state;
  private final CommitSequencer sequencer;
  private final TransactionSystem transactions;
  private final CommitLog log;
  private final SegmentStores depot;
  private final IndexFiles indexFiles;
  private final VersionPurge versions;
  private final LogRetention retention;
  private final int segmentRows;
  private final @Nullable String databaseId;
  private final boolean approximateJoins;

  /** What the next checkpoint freezes where the log is shared. */
  private final PendingAlignments agreed;

  private Consumer<RowMove> mover = move -> {};

  private @Nullable JournalFeeder journal;
  private boolean closing;

  private volatile EngineMetrics.Checkpoints completed = new EngineMetrics.Checkpoints(0, 0);
  private Header header;

  /**
   * Freezes the rows that {@link #header} covers; set while some may still be in the delta. A
   * manifest with that header but without these rows would lose them, as recovery skips their log.
   */
  private @Nullable Runnable unfinishedFreeze;

  /** The newest manifest. In memory it is stored nowhere. */
  private Manifest manifest;

  /** In memory: where the log ended when all rows were last in segments. */
  private @Nullable LogPosition imaged;

  private long generation;
  private Map<Long, Described> described = new HashMap<>();
  private final ListedFiles listed;

  /** What a checkpoint notes in its first step. */
  record Header(
      LogPosition applied,
      long timestamp,
      long nextObjectId,
      CatalogVersion catalog,
      List<SequenceAdvance> sequences) {}

  /** What a checkpoint is made of: the rows below some ids, by table, and what was noted then. */
  record Cut(Header header, Map<Long, Long> boundaries) {}

  /** How a segment stands in the manifest, and its end marks by then. */
  private record Described(SegmentFiles files, long endCount) {}

  Checkpointer(
      @Nullable DatabaseDirectory directory,
      DatabaseState state,
      CommitSequencer sequencer,
      TransactionSystem transactions,
      CommitLog log,
      SegmentStores depot,
      IndexFiles indexFiles,
      LogRetention retention,
      int segmentRows,
      Manifest opened,
      CatalogVersion catalog,
      PendingAlignments agreed) {
    this.agreed = agreed;
    this.directory = directory;
    this.state = state;
    this.sequencer = sequencer;
    this.transactions = transactions;
    this.log = log;
    this.depot = depot;
    this.indexFiles = indexFiles;
    this.versions = new VersionPurge(state, sequencer);
    this.retention = retention;
    this.segmentRows = segmentRows;
    this.databaseId = opened.databaseId();
    this.approximateJoins = opened.approximateJoins();
    sequencer.onAlignment(
        (position, rows) -> agreed.add(position, rows, state, transactions.nextObjectId()));
    this.manifest = opened;
    this.generation = opened.generation();
    this.header =
        new Header(
            opened.applied(),
            opened.timestamp(),
            opened.nextObjectId(),
            catalog,
            opened.sequences());
    for (TableFiles table : opened.tables()) {
      for (SegmentFiles files : table.segments()) {
        // Its end marks by now are not counted: the next manifest writes them again.
        described.put(files.id(), new Described(files, files.ends() == null ? 0 : -1));
      }
    }
    this.listed = new ListedFiles(depot, state.snapshots(), opened);
  }

  /** The files of the newest manifest. */
  ListedFiles files() {
    return listed;
  }

  /**
   * Of a directory: freezes all delta rows and writes a manifest. In memory: reclaims the chunks of
   * tables whose delta is mostly dead.
   */
  synchronized void checkpoint() {
    long start = System.nanoTime();
    if (directory == null) {
      purge();
      freeze(store ->
          store.deltaSize().rows() > Math.max(4096, 2 * store.liveRows())
              || store.columns().patchedRows() > 4096);
    } else {
      freeze(store -> true);
      retention.truncateBefore(header.applied());
    }
    completed =
        new EngineMetrics.Checkpoints(
            completed.count() + 1, completed.nanos() + System.nanoTime() - start);
  }

  /** The newest manifest. */
  synchronized Manifest manifest() {
    return manifest;
  }

  /** Keeps the log after the newest manifest until the caller closes the hold. */
  synchronized LogRetention.Hold holdLog() {
    return retention.holdAfter(manifest.applied());
  }

  /**
   * In memory: the committed state as segments and index files that a branch can share. There is no
   * log to complete a checkpoint, so commits wait while the rows that came during one are frozen.
   */
  synchronized MemoryImage image() {
    freezeChanges();
    indexFiles.update(header.catalog());
    if (!indexFiles.retain(header.catalog()).equals(manifest.indexes())) {
      publish();
    }
    return sequencer.atRecoveryPoint(() -> {
      freezeChanges();
      return new MemoryImage(
          manifest.ofBranch(
              DatabaseFiles.newDatabaseId(),
              transactions.nextObjectId(),
              state.sequencePositions()),
          header.catalog(),
          depot.share(Tier.WARM, listed.namesIn(Tier.WARM)),
          depot.share(Tier.COLD, listed.namesIn(Tier.COLD)));
    });
  }

  private void freezeChanges() {
    if (!log.last().equals(imaged)) {
      freeze(store -> true);
      imaged = header.applied();
    }
  }

  /** As {@link #checkpoint}, but it fails if the log files that it covers cannot be deleted. */
  synchronized void checkpointAndDeleteLog() {
    checkpoint();
    retention.requireDeleted();
  }

  /** Whether a reader keeps log files from being deleted. */
  boolean isLogHeld() {
    return retention.isHeld();
  }

  /** As {@link IndexFiles#stopSaving}. */
  synchronized void stopSaving(long indexId) {
    indexFiles.stopSaving(indexId);
  }

  EngineMetrics.Checkpoints completed() {
    return completed;
  }

  /** Makes a checkpoint, unless the one that the caller had to wait for was enough. */
  synchronized void checkpointIf(BooleanSupplier due) {
    if (!closing && due.getAsBoolean()) {
      checkpoint();
    }
  }

  /**
   * The last checkpoint: sequences continue without a gap. No transaction may begin any more.
   *
   * @return whether there were changes
   */
  synchronized boolean close() {
    closing = true;
    boolean behind = hasUnusedSequenceValues() || isBehind();
    if (behind) {
      checkpoint();
    }
    saveIndexes();
    return behind;
  }

  /** Whether the log or the manifest of a single node reserves values that no one will take. */
  private boolean hasUnusedSequenceValues() {
    if (directory == null || log.isShared()) {
      return false;
    }
    state.awaitLocalCeilings();
    return !Set.copyOf(header.sequences()).equals(Set.copyOf(state.sequencePositions()));
  }

  /** Saves indexes with many new entries, so that a long build need not restart. */
  synchronized void saveIndexes() {
    if (directory == null) {
      return;
    }
    if (indexFiles.isBehind(header.catalog())) {
      publish();
    } else if (isBehind() && indexFiles.isBehind(state.published().catalog())) {
      checkpoint(); // The manifest has to know the index before it can name its file.
    }
  }

  /** Sentences about damaged files of vector indexes. */
  synchronized List<String> verifyIndexes() {
    return indexFiles.verify();
  }

  /** Freezes what is in the delta of a table, so that all of its rows so far are in segments. */
  synchronized void freezeTable(TableStore wanted) {
    if (directory == null) {
      freeze(store -> store == wanted);
    } else {
      checkpoint();
    }
  }

  /** From now on no manifest overtakes the journal. */
  synchronized void follow(JournalFeeder feeder) {
    journal = feeder;
  }

  /** Whether the log holds something that the manifest does not. */
  synchronized boolean isBehind() {
    long known = header.applied().index() + (log.isShared() ? PendingAlignments.PLACE_RECORDS : 0);
    return directory != null && (unfinishedFreeze != null || log.last().index() > known);
  }

  /** Whether another node has requested a freeze. */
  boolean isDue() {
    return !agreed.all().isEmpty();
  }

  /** Names who carries out the moves between tiers that come through a shared log. */
  synchronized void moveBy(Consumer<RowMove> other) {
    mover = other;
  }

  /** Waits for moves between tiers that have just come through a shared log. */
  void awaitMoves() {
    agreed.awaitMoves();
  }

  /** Makes the chunks so far final, and notes the boundaries of the tables that are wanted. */
  private Cut cut(Predicate<TableStore> wanted) {
    return sequencer.atRecoveryPoint(() -> {
      Map<Long, Long> boundaries = new HashMap<>();
      for (TableStore store : state.tables()) {
        long boundary = store.alignRowIds();
        if (wanted.test(store)) {
          store.sharedValues().beginFreeze(boundary);
          boundaries.put(store.tableId(), boundary);
        }
      }
      return new Cut(header(log.last()), boundaries);
    });
  }

  /** Where several machines append to the log, the leader says in it which chunks are final. */
  private void agreeOnCut() {
    if (log.role() == CommitLog.Role.LEADER && !closing) {
      // Without the others this does not come to an end; the next checkpoint takes it then.
      var unused =
          sequencer
              .alignChunks(null)
              .orTimeout(AGREEMENT_SECONDS, SECONDS)
              .exceptionally(e -> null)
              .join();
    }
  }

  /** Freezes up to each cut that has come through a shared log, and carries out its move. */
  synchronized void freezeAgreed() {
    for (PendingAlignments.Agreed next : agreed.all()) {
      RowMove move = next.move();
      if (move != null && closing) {
        return; // The next opening finds it in the log.
      }
      freeze(next.cut(), versions.run(true));
      try {
        if (move != null) {
          mover.accept(move);
        }
      } finally {
        agreed.remove(next);
      }
    }
  }

  private Header header(LogPosition applied) {
    DatabaseState.Published published = state.published();
    return new Header(
        applied,
        published.timestamp(),
        transactions.nextObjectId(),
        published.catalog(),
        closing ? state.sequencePositions() : state.sequenceCeilings());
  }

  private void freeze(Predicate<TableStore> wanted) {
    if (log.isShared()) {
      agreeOnCut();
      freezeAgreed();
    } else {
      long oldest = versions.run(true);
      freeze(cut(wanted), oldest);
    }
  }

  private void freeze(Cut cut, long oldest) {
    header = cut.header();
    unfinishedFreeze = () -> freezeRows(cut, oldest);
    finishFreeze();
    if (!closing) { // These files end with the process.
      state.tables().stream()
          .sorted(
              Comparator.comparingLong((TableStore store) -> store.keys().memoryBytes()).reversed())
          .forEach(this::spillKeys);
    }
    state.hotBudget().frozen();
    publish();
  }

  private void finishFreeze() {
    if (unfinishedFreeze != null) {
      unfinishedFreeze.run();
      unfinishedFreeze = null;
    }
  }

  /** Can be repeated after a failure: tables that are done have no such rows left. */
  private void freezeRows(Cut cut, long oldest) {
    JournalFeeder feeder = journal;
    if (feeder != null) {
      // What the next manifest makes superfluous in the log must be in the journal.
      log.sync();
      feeder.catchUp(header.applied());
    }
    for (TableStore store : state.tables()) {
      TableDefinition table = header.catalog().table(store.tableId());
      Long boundary = cut.boundaries().get(store.tableId());
      if (table != null && boundary != null) {
        freeze(store, table, boundary, oldest);
      }
    }
  }

  /** It bypasses the cache, and does not pause because writers may wait for the memory. */
  private void spillKeys(TableStore store) {
    BulkWork.run(
        transactions.pacer(), () -> false, () -> store.keys().spill(sequencer::runBetweenApplies));
  }

  /** Sorts and merges the keys of all tables. It does not wait for a checkpoint. */
  void maintainKeys() {
    LiveSnapshots live = state.snapshots().live(state.published().timestamp());
    for (TableStore store : state.tables()) {
      store.keys().retainFor(live);
      SnapshotRegistry.Pin pin = state.snapshots().pin(() -> state.published().timestamp());
      try {
        store.keys().maintain(sequencer::runBetweenApplies, transactions.pacer());
      } finally {
        state.snapshots().unpin(pin);
      }
    }
  }

  /** Leaves most of the processors and the disk to transactions, unless they need the memory. */
  private <T> T paced(Supplier<T> work) {
    return BulkWork.call(
        transactions.pacer(), () -> !state.hotBudget().isNearlyFull(), depot.hasSpareCache(), work);
  }

  private void freeze(TableStore store, TableDefinition table, long boundary, long oldest) {
    SegmentRewrite rewrite = new SegmentRewrite(depot, store, table, segmentRows);
    for (Segment patched : store.columns().beginCheckpoint(table)) {
      store.columns().beginRewrite();
      List<Segment> copies =
          BulkWork.call(
              transactions.pacer(),
              () -> rewrite.write(store.segmentRowIds(patched, oldest), Placement.of(patched)));
      swap(store, List.of(patched), 0, copies);
    }
    store.columns().beginRewrite();
    Placement target = new Placement(TierPlace.of(Tier.HOT), HeatClass.IDLE);
    List<Segment> added = new ArrayList<>();
    long[] rowIds = store.deltaRowIds(0, boundary, oldest, segmentRows);
    int time = Stragglers.timeOf(table, header.catalog());
    while (rowIds.length > 0) {
      for (long[] alike : Stragglers.apart(store, table, time, rowIds)) {
        added.addAll(paced(() -> rewrite.write(alike, target)));
      }
      rowIds = store.deltaRowIds(rowIds[rowIds.length - 1] + 1, boundary, oldest, segmentRows);
    }
    swap(store, List.of(), boundary, added);
  }

  /** Removes the row versions that no snapshot sees from the derived indexes. */
  synchronized void purge() {
    var _ = versions.run(false);
  }

  private void swap(
      TableStore store, List<Segment> replaced, long frozenBelow, List<Segment> added) {
    sequencer.runBetweenApplies(store.prepareSwap(replaced, frozenBelow, added));
    store.forgetDropped();
    replaced.forEach(segment -> state.snapshots().whenUnread(segment::release));
  }

  /**
   * Rewrites segments of a table: {@code replaced} go, their rows move to where {@code choice} says
   * or are dropped when no snapshot can see them.
   *
   * @return rows that are in the new segments
   */
  synchronized long rewrite(
      TableStore store, TableDefinition table, List<Segment> replaced, PlaceChoice choice) {
    return replace(
        store,
        replaced,
        oldest -> {
          Map<Placement, List<long[]>> rows = new LinkedHashMap<>();
          for (Segment segment : replaced) {
            choice.split(segment, store.segmentRowIds(segment, oldest), rows);
          }
          List<Segment> added = new ArrayList<>();
          for (Map.Entry<Placement, List<long[]>> entry : rows.entrySet()) {
            long[] rowIds = entry.getValue().stream().flatMapToLong(Arrays::stream).toArray();
            if (replaced.stream().noneMatch(Segment::isClustered)) {
              Arrays.sort(rowIds);
            }
            added.addAll(
                new SegmentRewrite(depot, store, table, segmentRows).write(rowIds, entry.getKey()));
          }
          return added;
        });
  }

  /**
   * Replaces segments of a table by others with the same rows.
   *
   * @param copy writes them; receives the oldest snapshot that may see a row
   * @return rows that are in the new segments
   */
  synchronized long replace(
      TableStore store, List<Segment> replaced, LongFunction<List<Segment>> copy) {
    long oldest = versions.run(false);
    if (journal != null) {
      journal.forceFed();
    }
    store.columns().beginRewrite();
    List<Segment> added = paced(() -> copy.apply(oldest));
    swap(store, replaced, 0, added);

    publish();
    return added.stream().mapToLong(Segment::rows).sum();
  }

  /** Notes that segments are HOT or WARM now which were the other before. */
  synchronized void retier(List<Segment> segments, Tier tier) {
    segments.forEach(segment -> segment.retier(tier));
    publish();
  }

  /** Decides where each row of a segment goes. */
  interface PlaceChoice {
    void split(Segment segment, long[] rowIds, Map<Placement, List<long[]>> rows);
  }

  /** Writes the current manifest, and releases the files that it no longer names. */
  private void publish() {
    finishFreeze();
    if (directory != null) {
      // Before the sync: what an index has arranged must not outlive the log either.
      indexFiles.update(header.catalog());
      log.sync();
    }
    Map<Long, Described> nowDescribed = new HashMap<>();

    List<TableFiles> tables = new ArrayList<>();
    for (TableStore store : state.tables()) {
      TableDefinition table = header.catalog().table(store.tableId());
      if (table == null) {
        continue;
      }
      List<SegmentFiles> segments = new ArrayList<>();
      for (Segment segment : store.segments()) {
        Described now = describe(segment);
        segments.add(now.files());
        nowDescribed.put(segment.id(), now);
      }
      tables.add(
          new TableFiles(
              store.tableId(), store.frozenBelow(), segments, store.columns().pending(table)));
    }

    List<IndexFile> indexes = indexFiles.retain(header.catalog());
    Manifest next =
        new Manifest(
            ++generation,
            header.applied(),
            header.timestamp(),
            header.nextObjectId(),
            header.catalog().contents(),
            header.sequences(),
            tables,
            databaseId,
            indexes,
            approximateJoins);
    if (directory != null) {
      write(directory, next);
    }
    manifest = next;
    described = nowDescribed;
    listed.replace(tables, indexes);
    releaseUnused();
  }

  /** Releases the files, mappings and indexes that no snapshot can read any more. */
  void releaseUnused() {
    if (directory != null) {
      OpenMappings mappings = directory.mappings();
      for (FileContent abandoned : mappings.takeAbandoned()) {
        state.snapshots().whenUnread(() -> mappings.release(abandoned));
      }
    }
    state.snapshots().runDeferred();
  }

  private Described describe(Segment segment) {
    Described before = described.get(segment.id());
    if (before != null
        && before.endCount() == segment.ends().count()
        && before.files().tier() == segment.tier()) {
      return before;
    }
    if (segment.ends().count() == 0) {
      return new Described(SegmentStores.describe(segment), 0);
    }
    long[] count = new long[1];
    byte[] marks =
        sequencer.betweenApplies(() -> {
          count[0] = segment.ends().count();
          return segment.ends().toBytes(segment.id());
        });
    return new Described(depot.storeEnds(segment, marks, count[0]), count[0]);
  }

  private static void write(DatabaseDirectory directory, Manifest manifest) {
    try {
      ManifestFile.write(directory.disk(), directory.path(), manifest);
    } catch (IOException e) {
      throw DiskFailure.of("cannot write the manifest", e);
    }
  }
}

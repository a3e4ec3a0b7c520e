package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.ReplicationSlot;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.PublicationFeed;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import io.phenixdb.storage.tier.remote.RemotePlaces;
import io.phenixdb.storage.transaction.journal.FeedErasure;
import io.phenixdb.storage.transaction.journal.JournalFolders;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Removes the bytes of deleted rows from the files of one engine. Each step is one that a
 * checkpoint or a compaction also takes, so a crash between them loses nothing. Used once.
 *
 * <ol>
 *   <li>Delete the learned counts of vertices that are gone, and wait for older snapshots.
 *   <li>As a leader, have all nodes delete the entries of the Raft log and end their log files.
 *   <li>End the log file, and make a checkpoint that releases it and the files of graphs.
 *   <li>Mark the log archive, for {@link ArchiveErasure}.
 *   <li>Rewrite each segment that has deleted rows or dropped columns, and the key files.
 *   <li>Wait until no statement reads the replaced segments, which deletes their files and objects.
 *   <li>Rewrite the days of the change feed that have such rows.
 * </ol>
 */
final class Erasure {
  /** Each wait lets short transactions end. Longer ones are reported. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final String SNAPSHOTS =
      "the snapshots of open transactions; run it again when they have ended";

  private final StorageDatabase.Parts parts;
  private final DatabaseState state;
  private final Runnable check;
  private final Set<String> places = new LinkedHashSet<>();

  Erasure(StorageDatabase.Parts parts, Runnable check) {
    this.parts = parts;
    this.state = parts.state();
    this.check = check;
  }

  /**
   * Returns the places that still hold deleted rows of the tables.
   *
   * @param consumed as for {@link io.phenixdb.storage.engine.EngineMaintenance#erase}
   * @param storeRemotely uploads the new objects and deletes the replaced ones
   */
  List<String> run(List<TableDefinition> tables, Map<Long, Long> consumed, Runnable storeRemotely) {
    if (parts.learner().takesReads() && parts.log().isLeading()) {
      parts.learner().sweep();
    }
    long start = state.published().timestamp();
    CatalogVersion catalog = state.published().catalog();
    var _ = await(() -> state.snapshots().oldest(start) >= start);
    Set<Long> ids = new LinkedHashSet<>();
    catalog.preparedTables().values().forEach(table -> ids.add(table.id()));
    for (TableDefinition table : tables) {
      ids.add(table.id());
      if (table.versioning() instanceof SystemVersioning versioning) {
        ids.add(versioning.historyTableId());
      }
      if (table.continuous() instanceof ContinuousAggregate aggregate) {
        ids.add(aggregate.staleTableId());
      }
    }
    for (PropertyGraphDefinition graph : catalog.graphs().values()) {
      if (graph.tableIds().stream().anyMatch(ids::contains)) {
        parts.checkpointer().stopSaving(graph.id());
        graph.edgeTables().forEach(edges -> ids.add(edges.learnedTableId()));
      }
    }
    if (parts.options().shared() instanceof SharedLog shared) {
      places.add("the other nodes, until it has run on each of them");
      if (!shared.erase(check)) {
        places.add(
            "the Raft log and the commit log, until it has run on the leader while all nodes follow");
      }
    }
    LogPosition last = parts.log().last();
    parts.log().endFile();
    parts.checkpointer().checkpointAndDeleteLog();
    if (ArchiveErasure.of(parts) instanceof ArchiveErasure archive) {
      archive.mark(last);
      places.add("the log archive, until the next BACKUP DATABASE has completed");
    }
    for (long id : ids) {
      if (state.table(id) instanceof TableStore store) {
        rewrite(store, start);
      }
    }
    if (parts.keyFiles() instanceof KeyFiles files) {
      parts.checkpointer().checkpoint(); // Saved keys must not be ahead of the segments.
      files.save(state.tables(), parts.log()::sync);
    }
    if (!await(replacedFilesAreDeleted())) {
      places.add(SNAPSHOTS);
    }
    storeRemotely.run();
    if (parts.journal() instanceof JournalFeeder journal && journal.feeding()) {
      eraseChanges(
          journal,
          new FeedErasure.Scope(
              ids, catalog, start, consumers(consumed, journal), slotPosition(journal)));
    }
    addOtherCopies();
    return List.copyOf(places);
  }

  /** Covers the files of dropped tables too, and those that a checkpoint or compaction replaced. */
  private BooleanSupplier replacedFilesAreDeleted() {
    BooleanSupplier deleted = parts.checkpointer().files().unlistedAreDeleted();
    return () -> {
      if (parts.journal() instanceof JournalFeeder journal) {
        journal.renewPin();
      }
      return deleted.getAsBoolean();
    };
  }

  /** A position from before ADD SHARDS is a log index of shard 0; later ones are timestamps. */
  private static FeedErasure.Consumers consumers(Map<Long, Long> consumed, JournalFeeder journal) {
    return (tableId, logIndex, timestamp) ->
        !(consumed.get(tableId) instanceof Long position)
            || (position > ShardFeeds.MAX_LOG_INDEX
                ? timestamp <= position
                : journal.shard() == 0 && logIndex <= position);
  }

  /** The least position of the replication slots that can still be read. */
  private long slotPosition(JournalFeeder journal) {
    CatalogVersion catalog = state.published().catalog();
    PublicationFeed feed = Objects.requireNonNull(journal.publications());
    return catalog.replication().slots().stream()
        .filter(slot -> !catalog.sharding().hasShards() && feed.serves(slot))
        .mapToLong(ReplicationSlot::position)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private void eraseChanges(JournalFeeder journal, FeedErasure.Scope scope) {
    FeedErasure erasure = new FeedErasure(scope, check);
    journal.erase(erasure, check);
    if (erasure.isHeldBySlot()) {
      places.add(
          "the change feed; run it again when all replication slots have passed the deletions");
    }
    for (long id : erasure.unreadTables()) {
      if (scope.catalog().table(id) instanceof TableDefinition table) {
        places.add(
            "the change feed of table "
                + table.name()
                + "; run it again when its consumers have read the deletions");
      }
    }
  }

  private void rewrite(TableStore store, long start) {
    Set<Segment> done = new HashSet<>();
    while (rewriteNext(store, start, done)) {
      check.run();
    }
    if (store.segments().stream().anyMatch(segment -> hasRowsDeletedBy(start, store, segment))) {
      places.add(SNAPSHOTS);
    }
    SnapshotRegistry.Pin pin = state.snapshots().pin(() -> state.published().timestamp());
    try {
      store.keys().all().forEach(index -> index.index().ordered().rewriteFiles());
    } finally {
      state.snapshots().unpin(pin);
    }
  }

  /** Rewrites one segment, if any needs it. Checkpoints and compactions run between two calls. */
  private boolean rewriteNext(TableStore store, long start, Set<Segment> done) {
    synchronized (parts.checkpointer()) {
      if (!(state.published().catalog().table(store.tableId()) instanceof TableDefinition table)) {
        return false;
      }
      List<Segment> before = List.copyOf(store.segments());
      for (Segment segment : before) {
        if (done.add(segment)
            && (hasRowsDeletedBy(start, store, segment) || !segment.hasOnly(table.columnIds()))) {
          parts
              .checkpointer()
              .rewrite(
                  store,
                  table,
                  List.of(segment),
                  (_, all, rows) -> rows.put(Placement.of(segment), List.of(all)));
          store.segments().stream().filter(each -> !before.contains(each)).forEach(done::add);
          return true;
        }
      }
      return false;
    }
  }

  private boolean hasRowsDeletedBy(long timestamp, TableStore store, Segment segment) {
    return segment.ends().count() > 0
        && store.segmentRowIds(segment, timestamp).length < segment.rows();
  }

  private void addOtherCopies() {
    if (parts.depot().places() instanceof RemotePlaces remote && remote.keepsDeleted()) {
      places.add(
          "an object store that is unreachable, or whose objects a copy of the database shares");
    }
    if (!(parts.journal() instanceof JournalFeeder journal && journal.feeding())
        && parts.directory() instanceof DatabaseDirectory directory
        && directory.disk().exists(JournalFolders.changes(directory.path()))) {
      places.add("the change feed that was switched off; delete journal/changes");
    }
    if (parts.checkpointer().isLogHeld()) {
      places.add("the log that a running backup or a replica still reads");
    }
  }

  /** Whether a condition has come to hold. The engine's own upkeep is awaited without a limit. */
  private boolean await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    while (true) {
      parts.checkpointer().releaseUnused();
      boolean holds = condition.getAsBoolean();
      boolean hasSnapshots = state.snapshots().oldest(Long.MAX_VALUE) < Long.MAX_VALUE;
      if (holds || (hasSnapshots && System.nanoTime() - deadline >= 0)) {
        return holds;
      }
      check.run();
      LockSupport.parkNanos(POLL_NANOS);
    }
  }
}

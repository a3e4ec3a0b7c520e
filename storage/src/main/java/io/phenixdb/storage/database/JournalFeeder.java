package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.AccessEvent;
import io.phenixdb.storage.engine.EventJournal;
import io.phenixdb.storage.engine.FeedRequest;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.PublicationFeed;
import io.phenixdb.storage.engine.ServerAudit;
import io.phenixdb.storage.engine.ServerAudit.Source;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.LogCursor;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogReader;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.CommitParts;
import io.phenixdb.storage.log.effects.EarlyRows;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import io.phenixdb.storage.tier.encryption.Encryption;
import io.phenixdb.storage.transaction.journal.AccessRecorder;
import io.phenixdb.storage.transaction.journal.AuditTrail;
import io.phenixdb.storage.transaction.journal.ChangeFeed;
import io.phenixdb.storage.transaction.journal.FedTable;
import io.phenixdb.storage.transaction.journal.FeedErasure;
import io.phenixdb.storage.transaction.journal.JournalFolders;
import io.phenixdb.storage.transaction.journal.UninterruptibleCall;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds the journal from the commit log asynchronously, so that it adds no latency to commits.
 * Thread-safe.
 *
 * <ol>
 *   <li>It follows the log up to what is durable, so that nothing gets into the journal that a
 *       power failure takes back.
 *   <li>A snapshot that is pinned at the last commit fed keeps the rows that later ones remove.
 *   <li>A checkpoint waits until everything before it is fed and forced; then the log may go. So an
 *       opening finds in the log whatever the journal lacks.
 *   <li>Entries bear the log index of their commit: what is there already is not written again. So
 *       a commit that could not be fed, because the disk is full, is fed again as a whole.
 * </ol>
 *
 * <p>Whatever callers ask for is done on {@link UninterruptibleCall}: they may be interrupted.
 */
final class JournalFeeder implements EventJournal, AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(JournalFeeder.class);
  private static final int COUNTER_BITS = 20;
  private static final long READER_WAIT_MILLIS = 200;

  private final DatabaseState state;
  private final CommitLog log;
  private final JournalOptions options;
  private final Supplier<JournalOptions> retention;
  private final Clock clock;
  private final Place place;
  private final LogPosition checkpoint;
  private final long checkpointTimestamp;
  private final @Nullable AccessRecorder recorder;
  private final LogCursor cursor;
  private final CommitParts parts;
  private final EarlyRows early;
  private final SharedAudit shared;
  private final CommitRows rows;
  private final PublicationFeed publications;
  private final Runnable feedCommitted = this::feedCommitted;

  /** Commits up to here may predate this feed, so that no pin has kept their removed rows. */
  private final long recoveredTimestamp;

  /**
   * Readers of the change feed share it; an erasure has it alone. It is taken before the monitor.
   */
  private final ReadWriteLock feedFiles = new ReentrantReadWriteLock();

  /** Null until they could be opened. */
  private @Nullable JournalQueues queues;

  /** Taken from the log, but not whole in the journal. */
  private LogReader.@Nullable Frame current;

  /** Whether the parts are whole, but not in the journal. */
  private boolean complete;

  private List<AccessEvent> events = List.of();
  private CatalogVersion catalog;
  private SnapshotRegistry.@Nullable Pin pin;
  private long fedIndex;

  /**
   * The timestamp of the last commit that was fed or checkpointed; 0 before the first one of the
   * log.
   */
  private long fedTimestamp;

  /** Up to here the log may be gone. */
  private long caughtUp;

  private boolean closed;

  private JournalFeeder(
      DatabaseState state,
      CommitLog log,
      Supplier<JournalOptions> retention,
      Clock clock,
      Place place,
      Start start) {
    this.state = state;
    this.log = log;
    this.options =
        place.shard() == 0
            ? retention.get()
            : retention.get().withAudit(false).withAccesses(false).withChanges(true);
    this.retention = retention;
    this.clock = clock;
    this.place = place;
    this.shared = new SharedAudit(this, clock);
    this.rows = new CommitRows(state);
    this.publications = new FedPublications(this, state, place.origin(), retention);
    this.checkpoint = start.applied();
    this.checkpointTimestamp = start.timestamp();
    this.recorder = options.accesses() ? new AccessRecorder(clock) : null;
    this.cursor = new LogCursor(place.encryption().disk(), place.log(), start.applied().index());
    this.parts = new CommitParts(state.scratchFiles());
    this.early = options.changes() ? EarlyRows.keptIn(state.scratchFiles()) : EarlyRows.skipped();
    this.recoveredTimestamp = state.published().timestamp();
    this.catalog = start.catalog();
    this.fedIndex = start.applied().index();
    this.caughtUp = fedIndex;
    this.fedTimestamp = fedIndex == 0 ? 0 : start.timestamp();
    this.pin = options.changes() ? state.snapshots().pinLocally(start.timestamp()) : null;
  }

  /** What the manifest holds, from which on the log is read. */
  record Start(LogPosition applied, long timestamp, CatalogVersion catalog) {}

  /**
   * The engine's directory, the folders of its log, and the number of its shard.
   *
   * @param server the audit trail of its server, if another database keeps one
   * @param source what that trail calls the database
   * @param origin as {@link PublicationFeed#origin}
   */
  record Place(
      Encryption encryption,
      Path directory,
      List<Path> log,
      int shard,
      @Nullable ServerAudit server,
      Source source,
      Supplier<String> origin) {}

  /**
   * Opens the queues and notes where they stand; on a full disk they are opened later. The caller
   * closes it.
   *
   * @param options what is kept, as it is now; for how long, as it is then
   */
  static JournalFeeder open(
      DatabaseState state,
      CommitLog log,
      Supplier<JournalOptions> options,
      Clock clock,
      Place place,
      Start start) {
    JournalFeeder feeder = new JournalFeeder(state, log, options, clock, place, start);
    try {
      var unused = UninterruptibleCall.call(feeder::queues);
    } catch (DatabaseException e) {
      if (e.state() != SqlState.DISK_FULL) {
        feeder.unpin();
        feeder.unmapLog();
        throw new DatabaseException(
            e.state(),
            e.getMessage()
                + "; to open the database without it, set audit, change_feed and access_events to off in its"
                + " settings.properties and keep the folder journal/ for inspection",
            e);
      }
      LOGGER.warn("nothing is written to the journal until there is room: {}", e.getMessage());
    }
    if (place.server() instanceof ServerAudit server) {
      server.join(feeder.feedCommitted);
    }
    return feeder;
  }

  /** The queues, opened again after one was left in the middle of an entry. */
  private synchronized JournalQueues queues() {
    JournalQueues open = queues;
    if (open != null && open.areBroken()) {
      queues = null;
      open.close();
      open = null;
    }
    if (open == null) {
      open = JournalQueues.open(place.encryption(), place.directory(), options, clock, caughtUp);
      queues = open;
    }
    if (open.feed() instanceof ChangeFeed feed) {
      feed.resumeAt(checkpoint.index(), checkpointTimestamp);
    }
    return open;
  }

  /** Appends the newly durable commits. The calling thread must not be interrupted. */
  synchronized void feed() {
    if (closed) {
      return;
    }
    JournalQueues to = queues();
    feedAccesses(to);
    try {
      long durable = log.durable().index();
      long timestamp = -1;
      while (next(durable) instanceof LogReader.Frame frame) {
        timestamp = Math.max(timestamp, accept(frame, to));
        fedIndex = frame.position().index();
        fedTimestamp = Math.max(fedTimestamp, timestamp);
        current = null;
      }
      if (timestamp >= 0) {
        movePin(timestamp);
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot read the log for the journal", e);
    }
  }

  private LogReader.@Nullable Frame next(long durable) throws IOException {
    if (current == null) {
      current = cursor.next(durable);
    }
    // Recovery discards a durable commit if another shard lacks its part, or that of an earlier
    // one.
    boolean undecided =
        current != null
            && current.content().type() == LogRecordType.COMMIT
            && current.content().commitTimestamp() > state.published().timestamp();
    return undecided ? null : current;
  }

  private void feedAccesses(JournalQueues to) {
    if (to.accesses() != null && recorder != null) {
      if (events.isEmpty()) {
        events = recorder.take();
      }
      to.accesses().append(events);
      events = List.of();
    }
  }

  int shard() {
    return place.shard();
  }

  /** The recorder for the reads of transactions, or null if recording is off. */
  @Nullable AccessRecorder recorder() {
    return recorder;
  }

  /** A new pin each time: an old one would hold back the release of files for ever. */
  private void movePin(long timestamp) {
    SnapshotRegistry.Pin old = pin;
    if (old != null) {
      pin = state.snapshots().pinLocally(timestamp);
      state.snapshots().unpin(old);
    }
  }

  /** Keeps the same row versions, but no file that was replaced until now. */
  synchronized void renewPin() {
    if (pin instanceof SnapshotRegistry.Pin held) {
      movePin(held.snapshot());
    }
  }

  /**
   * Releases the row versions up to a timestamp, unless a commit is still to be fed.
   *
   * @param timestamp all commits of this shard up to it are applied
   */
  synchronized void releaseUpTo(long timestamp) {
    if (fedTimestamp >= state.published().timestamp()) {
      movePin(Math.max(timestamp, fedTimestamp));
    }
  }

  /** Reads the change feed, which then has all commits that are applied now. */
  <T> T readFeed(Function<ChangeFeed, T> reading) {
    log.sync();
    return sharingFeed(() -> reading.apply(Objects.requireNonNull(fed().feed())));
  }

  private <T> T sharingFeed(Supplier<T> reading) {
    return UninterruptibleCall.call(() -> {
      feedFiles.readLock().lock();
      try {
        return reading.get();
      } finally {
        feedFiles.readLock().unlock();
      }
    });
  }

  /**
   * Erases changes from the change feed. Commits continue, and are fed afterwards.
   *
   * @param check throws when the caller is cancelled
   */
  void erase(FeedErasure erasure, Runnable check) {
    if (readFeed(erasure::plan)) {
      while (!UninterruptibleCall.call(() -> tryApply(erasure))) {
        check.run();
      }
    }
  }

  /** False if the feed still has readers. New ones wait only for a moment. */
  private boolean tryApply(FeedErasure erasure) {
    try {
      if (!feedFiles.writeLock().tryLock(READER_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
        return false;
      }
    } catch (InterruptedException e) {
      throw new DatabaseException(SqlState.QUERY_CANCELED, "the erasure was interrupted", e);
    }
    try {
      apply(erasure);
      return true;
    } catch (IOException e) {
      throw DiskFailure.of("cannot erase rows from the change feed", e);
    } finally {
      feedFiles.writeLock().unlock();
    }
  }

  private synchronized void apply(FeedErasure erasure) throws IOException {
    if (!closed) {
      JournalQueues open = queues();
      Path folder = JournalFolders.changes(place.directory());
      erasure.apply(Objects.requireNonNull(open.feed()), place.encryption(), folder);
      ChangeFeed feed = ChangeFeed.open(place.encryption(), folder, clock, caughtUp);
      queues = new JournalQueues(open.audit(), feed, open.accesses());
    }
  }

  /** A timestamp after which the change feed has every commit. */
  long completeAfter() {
    return readFeed(this::completeAfter);
  }

  /** The timestamp up to which the change feed has been given all commits. */
  synchronized long fedTimestamp() {
    return fedTimestamp;
  }

  synchronized long completeAfter(ChangeFeed feed) {
    return Objects.requireNonNullElse(feed.completeAfter(), fedTimestamp);
  }

  private void unpin() {
    SnapshotRegistry.Pin held = pin;
    if (held != null) {
      pin = null;
      state.snapshots().unpin(held);
    }
  }

  /**
   * Takes a record and returns the timestamp of the commit that is complete with it, or -1. When it
   * fails it may be called again.
   */
  private long accept(LogReader.Frame frame, JournalQueues to) {
    LogRecord content = place.encryption().open(frame.content());
    if (!parts.belongs(frame.position(), content)) {
      parts.clear();
      complete = false;
    }
    boolean last = content.type() == LogRecordType.COMMIT;
    if (early.accept(frame.position(), content)
        || (!last && content.type() != LogRecordType.PART)) {
      parts.clear();
      return -1;
    }
    if (!complete) {
      // Changes of definitions come first; rows are of interest to the change feed alone.
      if (last || parts.isEmpty() || options.changes()) {
        parts.add(frame.position(), content);
      }
      complete = last;
    }
    if (!last) {
      return -1;
    }
    if (options.changes() || parts.changeCatalog()) {
      commit(frame.position().index(), parts.effects(catalog, early), to);
    }
    early.release(frame.position(), content);
    parts.clear();
    complete = false;
    return content.commitTimestamp();
  }

  private void commit(long index, CommitEffects effects, JournalQueues to) {
    CatalogVersion after = catalog;
    for (CatalogChange change : effects.catalogChanges()) {
      after = after.apply(change, effects.catalogVersion());
    }
    if (to.audit() != null || place.server() != null) {
      audit(index, effects, to);
    }
    ChangeFeed changes = to.feed();
    if (changes != null && index > changes.lastLogIndex()) {
      feedRows(index, effects, after, changes);
    }
    catalog = after;
  }

  private void audit(long index, CommitEffects effects, JournalQueues to) {
    long millis = effects.commitTimestamp() >> COUNTER_BITS;
    List<String> details = AuditedDefinitions.of(effects.catalogChanges());
    if (to.audit() instanceof AuditTrail trail) {
      trail.appendDefinitions(Source.OWN, millis, index, details);
    }
    if (place.server() instanceof ServerAudit server && !details.isEmpty()) {
      server.appendDefinitions(place.source(), millis, index, details);
    }
  }

  private void feedRows(
      long index, CommitEffects effects, CatalogVersion after, ChangeFeed changes) {
    List<FedTable> tables = new ArrayList<>();
    for (TableEffects table : FilledColumns.tablesOf(effects)) {
      TableDefinition definition = after.table(table.tableId());
      if (definition == null
          || after.table(definition.name()) == null
          || (place.shard() > 0 && !after.sharding().isPartitioned(table.tableId()))) {
        continue;
      }
      if (effects.commitTimestamp() <= recoveredTimestamp && !RemovedRows.areKnown(state, table)) {
        changes.appendGap(index, effects.commitTimestamp());
        return;
      }
      if (rows.of(table, effects, catalog, after) instanceof FedTable changed) {
        tables.add(changed);
      }
    }
    changes.append(index, effects.commitTimestamp(), tables, fedTimestamp);
  }

  /** Feeds and forces everything up to a position, which is durable already. */
  void catchUp(LogPosition position) {
    UninterruptibleCall.run(() -> feedUpTo(position));
    unmapLog(); // The checkpoint deletes the files up to there.
  }

  private synchronized void unmapLog() {
    cursor.unmap();
  }

  private synchronized void feedUpTo(LogPosition position) {
    if (closed) {
      return;
    }
    feed();
    if (fedIndex < position.index()) {
      throw new DatabaseException(
          SqlState.INTERNAL_ERROR,
          "the journal is at log index " + fedIndex + " and cannot reach " + position.index());
    }
    JournalQueues to = queues();
    if (to.feed() != null) {
      // The last record need not be a commit: the feed has to tell how far it goes.
      to.feed().append(position.index(), state.published().timestamp(), List.of(), fedTimestamp);
    }
    force(to);
    caughtUp = position.index();
    early.releaseBefore(position);
  }

  private void force(JournalQueues own) {
    own.force();
    if (place.server() instanceof ServerAudit server) {
      server.force();
    }
  }

  /** Forces what has been fed. It cannot be fed again once compaction has dropped its rows. */
  void forceFed() {
    if (options.changes()) {
      UninterruptibleCall.run(this::forceQueues);
    }
  }

  private synchronized void forceQueues() {
    if (!closed && queues != null && !queues.areBroken()) {
      queues.force();
    }
  }

  /** Forgets what is too old or too much. */
  synchronized void retain() {
    if (!closed) {
      queues().retain(clock.millis(), retention.get());
    }
  }

  /** Appends the durable commits, and returns the queues for reading. */
  private synchronized JournalQueues fed() {
    feed();
    return queues();
  }

  @Override
  public boolean feeding() {
    return options.changes();
  }

  @Override
  public @Nullable PublicationFeed publications() {
    return options.changes() ? publications : null;
  }

  @Override
  public void accesses(Consumer<AccessEvent> consumer) {
    if (options.accesses()) {
      UninterruptibleCall.run(() -> Objects.requireNonNull(fed().accesses()).read(consumer));
    }
  }

  @Override
  public long droppedAccesses() {
    return recorder == null ? 0 : recorder.dropped();
  }

  @Override
  public void audit(String kind, String actor, String detail) {
    if (options.audit() || place.server() != null) {
      UninterruptibleCall.run(() -> {
        // Definitions that are durable by now come before it.
        if (fed().audit() instanceof AuditTrail trail) {
          trail.append(Source.OWN, clock.millis(), 0, kind, actor, detail);
        }
        if (place.server() instanceof ServerAudit server) {
          server.append(place.source(), kind, actor, detail);
        }
      });
    }
  }

  /** A database with a trail of its own shows that one. */
  @Override
  public List<AuditEvent> auditTrail() {
    ServerAudit trail = options.audit() ? shared : place.server();
    return trail == null ? List.of() : trail.events();
  }

  @Override
  public @Nullable ServerAudit serverAudit() {
    return options.audit() ? shared : null;
  }

  /** The events of its own trail, with the definitions that it has committed. */
  List<AuditEvent> ownEvents() {
    log.sync();
    return UninterruptibleCall.call(() -> Objects.requireNonNull(fed().audit()).events());
  }

  /** Writes to its own trail for another database. */
  synchronized void withTrail(Consumer<AuditTrail> work) {
    if (closed) {
      throw new DatabaseException(SqlState.SHUTTING_DOWN, "the main database has been closed");
    }
    work.accept(Objects.requireNonNull(queues().audit()));
  }

  /** A database that fails or closes must not keep the trail of its server from being read. */
  private void feedCommitted() {
    try {
      log.sync();
      UninterruptibleCall.run(this::feed);
    } catch (DatabaseException e) {
      LOGGER.warn("the audit trail lags behind {}: {}", place.directory(), e.getMessage());
    }
  }

  @Override
  public long lastChange(long tableId) {
    TableStore store = state.table(tableId);
    return store == null ? 0 : store.lastChange();
  }

  @Override
  public boolean awaitChange(long tableId, long seen, long nanos) {
    return state.commits().await(() -> lastChange(tableId) != seen, nanos);
  }

  @Override
  public void changes(FeedRequest request, ChangeConsumer consumer) {
    if (request.kept() && log.isShared()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "CONSUMER is not supported in a cluster, where each node numbers its commits itself; keep"
              + " to one node, and give the last commit_id as AFTER");
    }
    if (!options.changes()) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the database keeps no change feed; write change_feed = on in its settings.properties and"
              + " open it again");
    }
    log.sync();
    // Beyond what a timestamp can hold there is no commit.
    long latest = Long.MAX_VALUE >> COUNTER_BITS;
    long from = Math.min(request.sinceMillis(), latest) << COUNTER_BITS;
    if (request.afterIndex() == 0 && from > 0) {
      ChangeFeed.requireCompleteSince(from, completeAfter());
    }
    var _ =
        sharingFeed(() -> {
          Objects.requireNonNull(fed().feed()).read(request, from, consumer);
          return true;
        });
  }

  /** What is wrong with the journal. */
  List<String> verify() {
    return sharingFeed(() -> queues().verify());
  }

  @Override
  public void close() {
    UninterruptibleCall.run(this::closeQueues);
  }

  private synchronized void closeQueues() {
    if (closed) {
      return;
    }
    try {
      feed();
      force(queues());
    } finally {
      closed = true;
      if (place.server() instanceof ServerAudit server) {
        server.leave(feedCommitted);
      }
      unpin();
      unmapLog();
      JournalQueues open = queues;
      if (open != null) {
        open.close();
      }
    }
  }
}

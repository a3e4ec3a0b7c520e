package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.report.EngineMetrics;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.EffectsCodec;
import io.phenixdb.storage.log.effects.RowBoundaries;
import io.phenixdb.storage.log.effects.RowMove;
import io.phenixdb.storage.runtime.schedule.Waiting;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.NamedCommits;
import io.phenixdb.storage.table.state.QuorumWait;
import io.phenixdb.storage.table.state.TimestampSource;
import io.phenixdb.storage.tier.encryption.SchemaKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Puts commits into one order and takes each through its three steps. Thread-safe.
 *
 * <ol>
 *   <li>Propose, under the sequencer's lock: validate, number, choose row ids, append to the log.
 *   <li>Make durable: write the log, or leave it to who is writing it already, without a lock, so
 *       that many commits share a sync.
 *   <li>Apply, under the apply lock and in the order of the log: the thread that has made commits
 *       durable applies them for everybody. A committer sleeps once, until its commit is applied.
 * </ol>
 *
 * <p>Lock order: early rows, sequencer, apply.
 */
public final class CommitSequencer {
  private static final int MAX_ENCODING_BYTES = 1 << 16;
  private static final long BRIEF_WAIT_MILLIS = 100;

  private final DatabaseState state;
  private final CommitLog log;
  private final TimestampSource timestamps;
  private final SchemaKeys schemaKeys;

  /** Held by the one commit that has early rows in the log. */
  private final ReentrantLock earlyRowsLock = new ReentrantLock(true);

  /** The same where the log is shared, and the steps of a commit run on several threads. */
  private final Semaphore earlyRowsPermit = new Semaphore(1, true);

  private final ReentrantLock sequencerLock = new ReentrantLock();
  private final CommitApplier applier;

  /** Used under the sequencer's lock alone, like the validator. */
  private final WritesInFlight writesInFlight = new WritesInFlight();

  /** Where records are put together, under the sequencer's lock; kept from commit to commit. */
  private ByteWriter encoding = new ByteWriter(0);

  private final RecentLocks recentLocks = new RecentLocks();
  private final LockRules lockRules;
  private final CommitValidator validator;

  private volatile BiConsumer<LogPosition, RowBoundaries> alignments = (position, rows) -> {};

  private final LongAdder commits = new LongAdder();
  private final LongAdder failures = new LongAdder();
  private final LongAdder conflicts = new LongAdder();
  private final EffectsBuilder effectsBuilder;
  private final CommitTimer times = new CommitTimer();
  private final HeapRoom heapRoom = new HeapRoom();
  private final CommitQueue queue = new CommitQueue();

  /** A sequencer that continues above a timestamp. */
  public CommitSequencer(
      DatabaseState state, CommitLog log, TimestampSource timestamps, SchemaKeys schemaKeys) {
    this.state = state;
    this.log = log;
    this.applier = new CommitApplier(log);
    this.schemaKeys = schemaKeys;
    this.timestamps = timestamps;
    this.effectsBuilder = new EffectsBuilder(state);
    this.lockRules = new LockRules(state, recentLocks);
    this.validator =
        new CommitValidator(state, writesInFlight, lockRules, this::drainForValidation);
  }

  /**
   * Commits a transaction and returns its timestamp.
   *
   * @param wait how the calling thread waits until the commit is applied
   */
  long commit(EngineTransaction transaction, CommitWait wait) {
    return commit(transaction, wait, null);
  }

  /** Commits one phase of a two-phase commit, or without {@code steps} an ordinary transaction. */
  long commit(EngineTransaction transaction, CommitWait wait, @Nullable CommitSteps steps) {
    long start = System.nanoTime();
    BulkCommit bulk = prepare(transaction, wait);
    Runnable afterwards = prepareOwnKeys(transaction.writeSet());
    InFlight flight;
    try {
      try (bulk) {
        logRows(bulk);
        flight = propose(transaction, bulk, steps);
      }
      await(flight, wait);
    } catch (DatabaseException e) {
      countFailure(e);
      throw e;
    }
    finish(afterwards, start);
    return flight.timestamp;
  }

  /** Waits until a proposed commit is durable and applied. */
  void await(InFlight flight, CommitWait wait) {
    if (!flight.future.isDone()) {
      log.advance(flight.durability);
    }
    wait.await(flight.told);
    flight.requireApplied();
  }

  /** Makes the keys of new schemas; returns what {@link SchemaKeys#prepare} does. */
  @Nullable Runnable prepareOwnKeys(WriteSet writes) {
    return writes.hasCatalogChanges() ? schemaKeys.prepare(writes.catalogChanges()) : null;
  }

  void countFailure(DatabaseException failure) {
    failures.increment();
    if (failure.state() == SqlState.SERIALIZATION_FAILURE) {
      conflicts.increment();
    }
  }

  /** Ends a successful commit with the result of {@link #prepareOwnKeys}. */
  void finish(@Nullable Runnable afterwards, long startNanos) {
    if (afterwards != null) {
      log.sync(); // It may have been acknowledged before.
      afterwards.run();
    }
    commits.increment();
    times.add(System.nanoTime() - startNanos);
  }

  /** Before the leader's commit is logged here; returns what {@link SchemaKeys#prepare} does. */
  public @Nullable Runnable prepareKeys(List<CatalogChange> changes) {
    return changes.isEmpty() ? null : schemaKeys.prepareReplicated(changes);
  }

  /** Does the long work of a commit before it takes the sequencer's lock. */
  BulkCommit prepare(EngineTransaction transaction, CommitWait wait) {
    WriteSet writes = transaction.writeSet();
    if (writes.hasCatalogChanges()) {
      transaction.definitions().catchUp(wait);
    }
    for (TableWriteSet own : writes.tables()) {
      if (own.standingCount() >= EffectsBuilder.MIN_ALIGNED_ROWS) {
        validator.prepareLarge(transaction, own);
      }
    }
    // With a shared log, the commit calls takeSharedTurn.
    return log.isShared() || !log.keepsRecords() || !BulkCommit.isLarge(writes)
        ? BulkCommit.NONE
        : BulkCommit.of(transaction, state, this::runBetweenApplies);
  }

  /**
   * Logs the rows of a large commit. Until it is closed, the caller must not wait for a checkpoint.
   */
  void logRows(BulkCommit bulk) {
    bulk.logRows(log, earlyRowsLock);
  }

  /**
   * Gets a large commit the turn to log its rows in a shared log, which one has at a time.
   *
   * @param waits whether it waits for its turn, or only briefly and then does without
   */
  BulkCommit takeSharedTurn(EngineTransaction transaction, boolean waits) {
    if (!log.isShared() || !BulkCommit.canLogSharedRows(transaction.writeSet())) {
      return BulkCommit.NONE;
    }
    BulkCommit bulk = BulkCommit.of(transaction, state, this::runBetweenApplies);
    if (!(waits ? awaitEarlyRows() : acquireEarlyRows(BRIEF_WAIT_MILLIS))) {
      return BulkCommit.NONE;
    }
    bulk.holdTurn(earlyRowsPermit::release);
    return bulk;
  }

  private boolean awaitEarlyRows() {
    try (Waiting _ = Waiting.begin()) {
      return QuorumWait.patiently(
          this::acquireEarlyRows,
          () -> log.makesProgress() && !Thread.currentThread().isInterrupted());
    }
  }

  private boolean acquireEarlyRows(long waitMillis) {
    try {
      return earlyRowsPermit.tryAcquire(waitMillis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return earlyRowsPermit.tryAcquire();
    }
  }

  /** The commits of a cluster's shard that wait for this sequencer. */
  CommitQueue queue() {
    return queue;
  }

  /** What locks promise; may be asked at any time. */
  LockRules lockRules() {
    return lockRules;
  }

  private InFlight propose(
      EngineTransaction transaction, BulkCommit bulk, @Nullable CommitSteps steps) {
    sequencerLock.lock();
    try {
      if (steps == null) {
        validator().validate(transaction);
      } else {
        steps.validate(validator());
      }
      transaction.system().requireUnsharded();
      if (transaction.writeSet().catalog().publishes()) {
        StreamPositions.leaveRoom(transaction.writeSet(), timestamps);
      }
      Staged staged =
          stage(
              transaction,
              nextTimestamp(transaction.id(), CommitTimes.areIn(transaction.writeSet())),
              bulk);
      if (steps != null) {
        steps.staged(staged.effects());
      }
      Durability durability = transaction.durability();
      return track(staged, enqueue(staged, null, durability), durability, false);
    } finally {
      sequencerLock.unlock();
    }
  }

  // ---- The steps of a proposal, for which the caller holds the lock ----

  ReentrantLock lock() {
    return sequencerLock;
  }

  CommitLog log() {
    return log;
  }

  /** The validator, brought up to date; raises the error of a sequencer that is broken. */
  CommitValidator validator() {
    applier.requireIntact();
    writesInFlight.forgetApplied();
    if (!recentLocks.isEmpty()) {
      recentLocks.forgetUntil(state.snapshots().oldest(state.published().timestamp()));
    }
    return validator;
  }

  /** A timestamp; with {@code ownMoment}, in a microsecond that no other commit has. */
  long nextTimestamp(long transactionId, boolean ownMoment) {
    timestamps.startAbove(NamedCommits.earliestCommit(transactionId));
    return ownMoment ? timestamps.nextMoment() : timestamps.next();
  }

  TimestampSource timestamps() {
    return timestamps;
  }

  /**
   * A commit for which nothing but the log can fail any more.
   *
   * @param records null if they are too large to be made at once
   */
  record Staged(
      EngineTransaction transaction,
      CommitEffects effects,
      BulkCommit bulk,
      @Nullable List<LogRecord> records,
      HeapRoom.Reservation room) {}

  /** Makes all that a validated commit needs. If it is not logged, the caller releases its room. */
  Staged stage(EngineTransaction transaction, long timestamp, BulkCommit bulk) {
    CommitEffects effects = effectsBuilder.effects(transaction, timestamp, bulk);
    if (!effects.catalogChanges().isEmpty()) {
      runBetweenApplies(() -> transaction.definitions().prepare(effects));
    }
    List<LogRecord> records =
        !log.keepsRecords() ? List.of() : effects.isLarge() ? null : encode(effects);
    return new Staged(
        transaction,
        effects,
        bulk,
        records,
        transaction.writeSet().isOneSmallRow()
            ? heapRoom.requireLittle()
            : heapRoom.require(effects, state::table));
  }

  /** Appends a commit to the log, after a PREPARE record if there is one. */
  CompletableFuture<LogPosition> enqueue(
      Staged staged, @Nullable LogRecord prepare, Durability durability) {
    EngineTransaction transaction = staged.transaction();

    transaction.locks().handDown(new Successors(transaction.writeSet(), staged.effects()));
    List<LogRecord> records = staged.records();
    if (records == null) {
      return log.enqueueLarge(
          EffectsCodec.encodeOneByOne(staged.effects(), prepare, log.isShared()), durability);
    }
    return log.enqueue(
        prepare == null ? records : Stream.concat(Stream.of(prepare), records.stream()).toList(),
        durability);
  }

  /** Has a logged commit applied, in the order of the log, once a future has completed. */
  InFlight track(
      Staged staged,
      CompletableFuture<LogPosition> durable,
      Durability durability,
      boolean distributed) {
    CommitEffects effects = staged.effects();
    BulkCommit bulk = staged.bulk();
    InFlight flight =
        new InFlight(
            effects.commitTimestamp(),
            position -> state.apply(effects, bulk::keys),
            durability,
            durable,
            staged.room());
    flight.distributed = distributed;
    recentLocks.add(staged.transaction().locks().unwritten(), flight.timestamp, durable);
    recentLocks.add(staged.transaction().rowLocks().explicit(), flight.timestamp, durable);
    if (staged.transaction().serial() instanceof SerialOrder.Member member) {
      member.commitsAt(flight.timestamp, flight.done);
    }
    add(flight);
    // Where the log takes no time it is applied by now, and the next commit finds it in the tables.
    if (!isSettled(flight)) {
      writesInFlight.add(staged.transaction().writeSet(), () -> isSettled(flight));
    }
    return flight;
  }

  void add(InFlight flight) {
    applier.add(flight);
  }

  /**
   * Whether a commit is part of the committed state, or never will be. Snapshots see it a moment
   * before its own thread is told: from then on others may replace its rows.
   */
  private boolean isSettled(InFlight flight) {
    return state.published().timestamp() >= flight.timestamp || flight.done.isDone();
  }

  private List<LogRecord> encode(CommitEffects effects) {
    try {
      // A node of an earlier release may read a shared log.
      return EffectsCodec.encode(
          effects, encoding, log.isShared() ? null : state.published().catalog());
    } catch (OutOfMemoryError e) {
      throw new DatabaseException(
          SqlState.OUT_OF_MEMORY,
          "nothing was committed, the heap has no room for the log's records; commit in smaller"
              + " transactions, or give the JVM a larger heap (-Xmx)",
          e);
    } finally {
      if (encoding.array().length > MAX_ENCODING_BYTES) {
        encoding = new ByteWriter(0);
      }
    }
  }

  private void drainForValidation() {
    applier.awaitPrepared();
    drain();
  }

  /** Applies all commits in flight; the caller holds the sequencer's lock. */
  private void drain() {
    assert sequencerLock.isHeldByCurrentThread();
    applier.drain();
    writesInFlight.forgetApplied();
  }

  /**
   * Runs an action while no commit is in flight and none can start: what the log holds is exactly
   * what memory holds.
   *
   * @throws DatabaseException when a commit could not be applied: memory must not be written down
   */
  public <T> T quiesced(Supplier<T> action) {
    sequencerLock.lock();
    try {
      drain();
      applier.requireIntact();
      return action.get();
    } finally {
      sequencerLock.unlock();
    }
  }

  /**
   * Like {@link #quiesced}, at a position from which the log can be replayed: no later commit has
   * rows before it.
   */
  public <T> T atRecoveryPoint(Supplier<T> action) {
    earlyRowsLock.lock();
    try {
      return quiesced(action);
    } finally {
      earlyRowsLock.unlock();
    }
  }

  // ---- A log that other machines read and write, too ----

  /** Why nothing can be committed here at the moment, or null. */
  @Nullable DatabaseException notLeading() {
    return log.notLeading();
  }

  /** Why nothing can be committed until the database is opened again, or null. */
  public @Nullable DatabaseException broken() {
    return applier.broken();
  }

  /** Why this engine lacks a commit that other shards may have applied, or null. */
  @Nullable DatabaseException unapplied() {
    return applier.unapplied();
  }

  /** Whom to tell of chunks that are final, and of the place in the log from where on they are. */
  public void onAlignment(BiConsumer<LogPosition, RowBoundaries> listener) {
    alignments = listener;
  }

  /**
   * Lets the next row of each table begin a new chunk, here and on every machine that reads the
   * log.
   *
   * @param move rows that every machine then moves to a tier, or null
   * @return completes once that is so here; fails when it never will be
   */
  public CompletableFuture<?> alignChunks(@Nullable RowMove move) {
    // Replay begins here, so it must not lie between early rows and their commit.
    if (!awaitEarlyRows()) {
      return CompletableFuture.failedFuture(QuorumWait.unavailable("a large commit"));
    }
    sequencerLock.lock();
    try {
      Map<Long, Long> nextRowIds = new HashMap<>();
      for (TableStore store : state.tables()) {
        nextRowIds.put(store.tableId(), store.alignRowIds());
      }
      RowBoundaries boundaries = new RowBoundaries(nextRowIds, move);
      InFlight flight =
          new InFlight(
              0,
              position -> aligned(position, boundaries),
              Durability.ON,
              log.enqueue(List.of(boundaries.toRecord()), Durability.ON),
              HeapRoom.NOTHING);
      add(flight);
      return flight.done.thenCompose(applied -> flight.future);
    } finally {
      sequencerLock.unlock();
      earlyRowsPermit.release();
    }
  }

  /** Chunks before some rows are final; called by the thread that applies commits. */
  public void aligned(LogPosition position, RowBoundaries boundaries) {
    for (TableStore store : state.tables()) {
      store.alignRowIds(boundaries.nextRowId(store.tableId()));
    }
    alignments.accept(position, boundaries);
  }

  /**
   * Applies a commit of another node. The log and the memory are updated atomically with respect to
   * readers of both.
   *
   * @param write writes it into this machine's log
   * @param effect applies it
   */
  public void follow(Supplier<LogPosition> write, Consumer<LogPosition> effect) {
    var unused =
        quiesced(() ->
            betweenApplies(() -> {
              LogPosition position = write.get();
              try {
                effect.accept(position);
              } catch (RuntimeException | Error e) {
                throw applier.breakOff(e);
              }
              return position;
            }));
  }

  /** Releases the threads that wait for commits whose outcome is unknown. */
  public void giveUpWaiting() {
    applier.giveUpWaiting();
  }

  /** Runs an action between two applies. */
  public <T> T betweenApplies(Supplier<T> action) {
    return applier.betweenApplies(action);
  }

  /** The same without a result. */
  public void runBetweenApplies(Runnable action) {
    applier.runBetweenApplies(action);
  }

  long commits() {
    return commits.sum();
  }

  long failures() {
    return failures.sum();
  }

  long conflicts() {
    return conflicts.sum();
  }

  /** Rows inserted by commits so far, new versions of updated rows included. */
  public long rowsInserted() {
    return effectsBuilder.rowsInserted();
  }

  /** Rows deleted by commits so far, replaced versions included. */
  public long rowsDeleted() {
    return effectsBuilder.rowsDeleted();
  }

  /** How long commits that wrote took. */
  public EngineMetrics.CommitTimes commitTimes() {
    return times.times(0.5, 0.95, 0.99, 1);
  }

  /** The present by the clock of commits, in microseconds. */
  long clockMicros() {
    return timestamps.nowMicros();
  }
}

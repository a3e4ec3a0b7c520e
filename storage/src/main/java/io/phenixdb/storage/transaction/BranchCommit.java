package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.table.state.NamedCommits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a branch's commit in a cluster, where other nodes act between them. It holds the
 * lock of the shard's sequencer from {@link #tryLock} to {@link #unlock}. Confined to one thread at
 * a time.
 */
public final class BranchCommit {
  private final LocalBranch branch;
  private final EngineTransaction local;
  private final CommitSequencer sequencer;
  private volatile BulkCommit bulk = BulkCommit.NONE;
  private volatile boolean hasLoggedRows;

  /** Begins the commit of a branch. */
  public BranchCommit(LocalBranch branch) {
    this.branch = branch;
    this.local = branch.local();
    this.sequencer = local.system().sequencer();
    sequencer.prepare(local, CommitWait.SLEEPING);
  }

  /**
   * Gets a large branch the turn for {@link #logRowsEarly}. The caller has no place in the queue
   * yet, and calls {@link #close} once the branch is appended or never will be.
   *
   * @param waits whether it waits for other large commits, or only briefly and then does without
   */
  public void takeTurn(boolean waits) {
    if (bulk == BulkCommit.NONE) {
      bulk = sequencer.takeSharedTurn(local, waits);
    }
  }

  /** Logs the rows of a branch that has the turn, once, while other commits overtake it. */
  public void logRowsEarly() {
    if (bulk == BulkCommit.NONE || hasLoggedRows) {
      return;
    }
    try {
      bulk.logRows(sequencer.log());
      hasLoggedRows = true;
    } catch (DatabaseException e) {
      throw e.state() == SqlState.READ_ONLY_TRANSACTION
              || e.state() == SqlState.TRANSACTION_RESOLUTION_UNKNOWN
          ? leaderChanged()
          : e;
    } finally {
      if (!hasLoggedRows) {
        bulk.close();
        bulk = BulkCommit.NONE;
      }
    }
  }

  /** Lets checkpoints and other large commits continue. Any thread may call it. */
  public void close() {
    bulk.close();
  }

  /** The queue in front of the sequencer. */
  public CommitQueue queue() {
    return sequencer.queue();
  }

  /** Tries for some time to lock the sequencer. */
  public boolean tryLock(long millis) {
    try {
      return sequencer.lock().tryLock(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DatabaseException(
          SqlState.QUERY_CANCELED, "the thread was interrupted before its commit", e);
    }
  }

  /** Whether the calling thread has locked the sequencer. */
  public boolean isLocked() {
    return sequencer.lock().isHeldByCurrentThread();
  }

  /** Unlocks the sequencer, if it is locked. */
  public void unlock() {
    if (isLocked()) {
      sequencer.lock().unlock();
    }
  }

  /**
   * Applies the commits in flight that it cannot be checked against; returns the catalog version
   * then.
   */
  public long settle() {
    sequencer.validator().drainFor(local);
    return local.system().state().published().catalog().version();
  }

  /** Whether the transaction changes the catalog. */
  public boolean changesCatalog() {
    return branch.changesCatalog();
  }

  /** Whether rows have moved into the branch from another shard. */
  public boolean hasReceivedRows() {
    return branch.hasReceivedRows();
  }

  /** This shard, for the validation of the others. */
  public CommitParty party() {
    return sequencer.validator().party(local);
  }

  /** Raises 40001, 23505 or 23503 if the branch may not commit. */
  public void validate(CommitParty others) {
    sequencer.validator().validate(local, others);
  }

  /** The least timestamp above a bound at which the branch may commit. */
  public long timestampAbove(long bound) {
    sequencer.timestamps().startAbove(bound);
    return sequencer.nextTimestamp(local.id(), CommitTimes.areIn(local.writeSet()));
  }

  /** The timestamp that the branch must commit above. Asking needs no lock. */
  public long floor() {
    return Math.max(sequencer.timestamps().last(), NamedCommits.earliestCommit(local.id()));
  }

  /** Appends the branch to the log, after an intent if other shards take part. */
  public Appended append(long timestamp, @Nullable LogRecord intent) {
    sequencer.timestamps().startAbove(timestamp);
    CommitSequencer.Staged staged = sequencer.stage(local, timestamp, bulk);
    branch.setEffects(staged.effects());
    InFlight flight =
        sequencer.track(
            staged, sequencer.enqueue(staged, intent, Durability.ON), Durability.ON, false);
    flight.prepared = intent != null;
    return new Appended(flight.done, flight.told.thenRun(() -> requireApplied(flight)));
  }

  /**
   * The log refuses a replica that has stopped leading, but the transaction can run on the next
   * leader.
   */
  private static void requireApplied(InFlight flight) {
    try {
      flight.requireApplied();
    } catch (DatabaseException e) {
      throw e.state() == SqlState.READ_ONLY_TRANSACTION ? leaderChanged() : e;
    }
  }

  static DatabaseException leaderChanged() {
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE,
        "nothing was committed, because the leader of a shard has changed; run the transaction again");
  }

  /**
   * A branch on its way through the log.
   *
   * @param settled completes when it is applied, or never will be
   * @param applied fails with the error for the client, also when the outcome stays unknown
   */
  public record Appended(CompletableFuture<Void> settled, CompletableFuture<Void> applied) {}
}

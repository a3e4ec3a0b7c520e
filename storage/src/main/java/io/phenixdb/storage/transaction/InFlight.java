package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.LogPosition;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A commit, or another record, that was logged and is not yet applied. */
final class InFlight {
  /** Of the commit; 0 for another record. */
  final long timestamp;

  /** Applies it, given its place in the log. */
  final Consumer<LogPosition> effect;

  final Durability durability;
  final CompletableFuture<LogPosition> future;

  /** What keeps others from taking the memory that applying needs. */
  final HeapRoom.Reservation room;

  /** Completed once the commit is applied, or never will be; after {@code failure} is set. */
  final CompletableFuture<Void> done = new CompletableFuture<>();

  /** Whether other shards take part, so that recovery may discard it and all that follows. */
  boolean distributed;

  /** Whether it waits for shards in other Raft groups. Guarded by the sequencer's lock. */
  boolean prepared;

  @Nullable DatabaseException failure;

  /** Completed with {@code done}, or when its thread is not to wait any longer. */
  CompletableFuture<Void> told = done;

  InFlight(
      long timestamp,
      Consumer<LogPosition> effect,
      Durability durability,
      CompletableFuture<LogPosition> future,
      HeapRoom.Reservation room) {
    this.timestamp = timestamp;
    this.effect = effect;
    this.durability = durability;
    this.future = future;
    this.room = room;
  }

  /** Raises the error of a commit that was waited for, unless it has been applied. */
  void requireApplied() {
    if (!done.isDone()) {
      throw new DatabaseException(
          SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
          "it is not known yet whether the transaction was committed: this node has lost the others"
              + " while it waited for them; look for its rows before you run it again");
    }
    DatabaseException failed = distributed ? failure : null;
    if (failed == null) {
      failed = future.isCompletedExceptionally() ? logFailure() : failure;
    }
    if (failed != null) {
      throw failed;
    }
  }

  /** The error of a log that has refused the records. */
  DatabaseException logFailure() {
    Throwable cause = future.exceptionNow();
    return cause instanceof DatabaseException known
        ? new DatabaseException(known.state(), String.valueOf(known.getMessage()), known)
        : new DatabaseException(SqlState.INTERNAL_ERROR, "the log failed: " + cause, cause);
  }
}

package io.phenixdb.executor.session.transaction;

import io.phenixdb.executor.expression.notification.Channels;
import io.phenixdb.executor.session.transaction.TransactionState.Event;
import io.phenixdb.planner.plan.command.Command.Begin;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link TransactionState} of a session, with the savepoints, cursors and {@link
 * TransactionEffects} that follow it. Events arrive under the session's lock. Any thread may read
 * the state.
 */
public final class TransactionMachine {
  private static final Begin DEFAULT_MODES = new Begin(null, null, false);

  private final Lock sessionLock;
  private final TransactionEffects effects;
  private final Cursors cursors = new Cursors();
  private final Deque<Savepoint> savepoints = new ArrayDeque<>();
  private Storage storage = (_, _) -> {};
  private volatile TransactionState state = TransactionState.IDLE;

  /** The cause of {@link TransactionState#ROLLED_BACK}; null in other states. */
  private @Nullable DatabaseException conflict;

  /** The modes that the transaction has from the one before it, by AND CHAIN. */
  private Begin inherited = DEFAULT_MODES;

  /** A position in each of the write set, the locks, the effects and the cursors. */
  private record Savepoint(String name, int writes, int locks, int effects, long cursors) {}

  /** The storage transaction, if it is on this node. */
  public interface Storage {
    /** Returns to a position of the write set, and releases the locks since a mark. */
    void undo(int writes, int locks);
  }

  /** An idle machine; {@code channels} receive the notifications of committed transactions. */
  public TransactionMachine(Channels channels, Lock sessionLock) {
    this.effects = new TransactionEffects(channels);
    this.sessionLock = sessionLock;
  }

  /** Names who undoes writes and locks. */
  public void undoStorageBy(Storage owner) {
    storage = owner;
  }

  public TransactionState state() {
    return state;
  }

  public TransactionEffects effects() {
    return effects;
  }

  public Cursors cursors() {
    return cursors;
  }

  /** The conflict that has rolled the transaction back, or null. */
  public @Nullable DatabaseException conflict() {
    return conflict;
  }

  /** Reports events from outside of a call of the session, which another thread may be closing. */
  public void locked(Runnable events) {
    sessionLock.lock();
    try {
      events.run();
    } finally {
      sessionLock.unlock();
    }
  }

  /** Raises 25P02 if the transaction is aborted. */
  public void requireNotAborted() {
    if (conflict != null) {
      throw new DatabaseException(
          SqlState.IN_FAILED_TRANSACTION,
          "this transaction has been rolled back, because "
              + conflict.getMessage()
              + ". End it with ROLLBACK first",
          conflict);
    }
    if (state.isAborted()) {
      throw new DatabaseException(
          SqlState.IN_FAILED_TRANSACTION,
          "current transaction is aborted, commands ignored until end of transaction block");
    }
  }

  /** A transaction has begun, or BEGIN has made the implicit one explicit. */
  public void begin() {
    state = state.after(Event.BEGIN);
  }

  void makeImplicit() {
    state = state.after(Event.MAKE_IMPLICIT);
  }

  /**
   * Aborts the transaction, and undoes the writes, locks and effects that no savepoint can bring
   * back.
   */
  void abort() {
    state = state.after(Event.ABORT);
    Savepoint last = savepoints.isEmpty() ? new Savepoint("", 0, 0, 0, 0) : savepoints.getFirst();
    try {
      if (state == TransactionState.FAILED) {
        storage.undo(last.writes(), last.locks());
      }
    } catch (DatabaseException closed) {
      // The client gets the first error, and its rollback releases what is left.
    }
    effects.rollbackTo(last.effects());
  }

  /** The storage transaction was rolled back without the client's request. */
  public void rolledBackBy(DatabaseException cause) {
    finish(Event.CONFLICT, false, cause);
  }

  /** The transaction has ended. */
  public void end(boolean committed) {
    finish(Event.END, committed, null);
  }

  /** Returns the next modes. An error outside of savepoints has undone those that were set. */
  public Begin endAndChain(Begin modes, Runnable end) {
    Begin next = state.isAborted() && savepoints.isEmpty() ? inherited : modes;
    end.run();
    inherited = next;
    return next;
  }

  private void finish(Event event, boolean committed, @Nullable DatabaseException cause) {
    inherited = DEFAULT_MODES;
    state = state.after(event);
    conflict = state == TransactionState.ROLLED_BACK ? cause : null;
    savepoints.clear();
    try {
      effects.end(committed);
    } finally {
      cursors.endTransaction(committed);
    }
  }

  /** Adds a savepoint at a position of the write set. It hides an earlier one of the same name. */
  public void savepoint(String name, int writes, int locks) {
    savepoints.push(new Savepoint(name, writes, locks, effects.mark(), cursors.mark()));
  }

  /** The positions of all savepoints in the write set. */
  public IntStream savepointPositions() {
    return savepoints.stream().mapToInt(Savepoint::writes);
  }

  /** Returns to a savepoint, which remains. Later ones are released. */
  public void rollbackTo(String name) {
    Savepoint savepoint = releaseAfter(name);
    cursors.closeSince(savepoint.cursors());
    storage.undo(savepoint.writes(), savepoint.locks());
    effects.rollbackTo(savepoint.effects());
    state = state.after(Event.ROLLBACK_TO_SAVEPOINT);
  }

  /** Releases a savepoint and all later ones. */
  public void release(String name) {
    effects.releaseSavepoint(releaseAfter(name).effects());
    savepoints.pop();
  }

  private Savepoint releaseAfter(String name) {
    if (conflict != null) {
      requireNotAborted();
    }
    if (savepoints.stream().noneMatch(savepoint -> savepoint.name().equals(name))) {
      throw new DatabaseException(
          SqlState.INVALID_SAVEPOINT, "there is no savepoint '" + name + "' in this transaction");
    }
    while (!savepoints.getFirst().name().equals(name)) {
      savepoints.pop();
    }
    return savepoints.getFirst();
  }
}

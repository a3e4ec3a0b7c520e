package io.phenixdb.executor.connection;

import io.phenixdb.executor.session.ExportedSnapshots;
import io.phenixdb.executor.session.TransactionGate;
import io.phenixdb.executor.session.transaction.Cursors;
import io.phenixdb.executor.session.transaction.TransactionEffects;
import io.phenixdb.executor.session.transaction.TransactionMachine;
import io.phenixdb.executor.session.transaction.TransactionState;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The storage transactions of a session on this node. It begins and ends them, and reports that to
 * the session's {@link TransactionMachine}. Confined to the session.
 *
 * <p>With auto-commit and no open transaction each statement gets one of its own, which is not kept
 * here: several results may then be open at once, each with its snapshot.
 */
final class TransactionScope {
  private final StorageEngine engine;
  private final Clock clock;
  private final TransactionStarter starter;
  private final Consumer<Transaction> lastStep;
  private final TransactionEffects effects;
  private final TransactionMachine machine;
  private final OpenResults results = new OpenResults();

  private final TransactionGate gate;
  private @Nullable Transaction open;

  /** Null unless the open transaction may write, and keeps its snapshot. */
  private TransactionGate.@Nullable Pass pass;

  /** When the open transaction began. The threads of its statements read it. */
  private volatile @Nullable Instant start;

  /** Counts statements and savepoint calls, to tell whether a statement is the latest. */
  private long calls;

  private final KeptLocks kept = new KeptLocks(this::onEnd);

  /** The positions at which the running statement and its blocks that handle errors began. */
  private final List<Integer> statementMarks = new ArrayList<>();

  /** Statements that the open transaction has run. */
  private int steps;

  private boolean autoCommit = true;
  private IsolationLevel isolation = IsolationLevel.READ_COMMITTED;
  private boolean readOnly;

  /** Whether the open transaction was made read-only after it had been used. */
  private boolean restricted;

  /** Whether the open transaction takes its snapshot at its next query. */
  private boolean snapshotPending;

  /**
   * No transaction yet.
   *
   * @param lastStep done in each transaction that may write, right before it commits
   */
  TransactionScope(
      SessionServices services,
      long sessionId,
      Consumer<Transaction> lastStep,
      TransactionMachine machine) {
    this.machine = machine;
    this.effects = machine.effects();
    this.engine = services.engine();
    this.clock = services.clock();
    this.gate = services.registry().gate();
    this.starter = new TransactionStarter(engine, sessionId, this::open);
    this.lastStep = lastStep;
    machine.undoStorageBy(this::undo);
  }

  TransactionStarter starter() {
    return starter;
  }

  Cursors cursors() {
    return machine.cursors();
  }

  OpenResults results() {
    return results;
  }

  boolean autoCommit() {
    return autoCommit;
  }

  IsolationLevel isolation() {
    Transaction transaction = open;
    return transaction == null ? isolation : transaction.isolation();
  }

  IsolationLevel defaultIsolation() {
    return isolation;
  }

  boolean readOnly() {
    Transaction transaction = open;
    return transaction == null ? readOnly : restricted || transaction.readOnly();
  }

  boolean defaultReadOnly() {
    return readOnly;
  }

  /**
   * Returns what restores one of the defaults of new transactions, without touching the open one.
   */
  Runnable restorerOfDefault(String setting) {
    IsolationLevel level = isolation;
    boolean onlyRead = readOnly;
    boolean commits = autoCommit;
    return switch (setting) {
      case SettingDefinition.DEFAULT_TRANSACTION_ISOLATION -> () -> isolation = level;
      case SettingDefinition.DEFAULT_TRANSACTION_READ_ONLY -> () -> readOnly = onlyRead;
      case SettingDefinition.AUTOCOMMIT -> () -> autoCommit = commits;
      default -> throw new IllegalArgumentException(setting);
    };
  }

  @Nullable Transaction open() {
    return open;
  }

  @Nullable Instant start() {
    return start;
  }

  /** Whether the client has a transaction to end. */
  boolean isOpen() {
    return open != null || machine.conflict() != null;
  }

  /** Whether a transaction is open that the client ends, and not the end of its request. */
  boolean isInBlock() {
    return machine.state().isBlock();
  }

  /** Whether the next statement is a transaction of its own. */
  boolean eachCommits() {
    return autoCommit && !isOpen();
  }

  void setAutoCommit(boolean value) {
    if (value && !autoCommit) {
      commit();
    }
    autoCommit = value;
  }

  /**
   * The unit in which the next statement runs.
   *
   * @param writes whether it may write: 25006 in a read-only transaction
   * @param reads false for a statement that needs no snapshot, such as LOCK TABLE
   */
  StatementUnit begin(boolean writes, boolean reads) {
    machine.requireNotAborted();
    statementMarks.clear();
    Transaction transaction = open;
    if (transaction == null && autoCommit) {
      if (writes && readOnly) {
        throw readOnlyViolation();
      }
      return StatementUnit.own(beginOwn(writes), this, writes, lastStep);
    }
    if (transaction == null) {
      transaction = openNew(isolation, readOnly);
    }
    if (writes && readOnly()) {
      throw readOnlyViolation();
    }
    if (writes) {
      results.beforeViewChanges();
    }
    startStatement(transaction, reads);
    markInStatement(transaction.position());
    return StatementUnit.within(transaction, this, writes);
  }

  /** Begins the transaction in which a procedure continues after COMMIT or ROLLBACK. */
  StatementUnit beginChained() {
    StatementUnit unit = begin(!readOnly(), true);
    start = clock.instant();
    return unit;
  }

  private Transaction beginOwn(boolean writes) {
    Transaction again = kept.take();
    if (again == null) {
      return starter.begin(isolation, !writes);
    }
    again.startAgain();
    return again;
  }

  private void startStatement(Transaction transaction, boolean reads) {
    if (transaction.isolation().hasStatementSnapshots()) {
      results.beforeViewChanges();
    }
    try {
      takeSnapshot(transaction);
    } catch (DatabaseException failure) {
      failed(failure);
      throw failure;
    }
    snapshotPending &= !reads;
    steps++;
  }

  private void takeSnapshot(Transaction transaction) {
    if (snapshotPending) {
      starter.renewSnapshot(transaction);
    } else {
      transaction.startStatement();
    }
  }

  /** A statement of the open transaction has done its work. */
  void checkSerializable(Transaction transaction) {
    transaction.checkSerializable();
  }

  /** Begins a step that reads in the open transaction, if there is one. */
  @Nullable Transaction startRead() {
    machine.requireNotAborted();
    Transaction transaction = open;
    if (transaction != null) {
      startStatement(transaction, true);
    }
    return transaction;
  }

  /**
   * Gives a statement that has not read anything yet the newest snapshot that its isolation level
   * allows.
   */
  void renewSnapshot(Transaction transaction) {
    if (open == null || steps == 1) {
      transaction.startAgain();
    } else if (transaction.isolation().hasStatementSnapshots() || !transaction.renewDefinitions()) {
      transaction.startStatement();
    }
  }

  KeptLocks kept() {
    return kept;
  }

  /** Ends what was kept for another run. */
  void forgetKept() {
    kept.releaseAll();
  }

  /**
   * Allows a retry of a statement after a conflict within the open transaction, if no result of its
   * snapshot was returned. That holds for each statement at READ COMMITTED, and for the first
   * statement of any transaction. Any other one may have met only a newer definition.
   *
   * @return whether it may run again
   */
  boolean startAgain() {
    Transaction transaction = open;
    if (transaction == null) {
      return false;
    }
    if (snapshotPending || transaction.isolation().hasStatementSnapshots()) {
      return true;
    }
    if (steps > 1 || machine.savepointPositions().findAny().isPresent()) {
      return transaction.renewDefinitions();
    }
    transaction.startAgain();
    steps = 0;
    return true;
  }

  /**
   * Notes that a statement has failed. A conflict aborts the whole transaction. Otherwise a program
   * that continues would commit only a part of it.
   */
  void failed(DatabaseException failure) {
    boolean race =
        failure.state() == SqlState.SERIALIZATION_FAILURE
            || failure.state() == SqlState.DEADLOCK_DETECTED;
    if (race && open != null) {
      discard(Transaction::rollback);
      machine.rolledBackBy(failure);
    }
  }

  /** Opens a transaction explicitly; false when one is open already and stays as it is. */
  boolean beginExplicit(@Nullable IsolationLevel level, @Nullable Boolean onlyRead) {
    machine.requireNotAborted();
    if (open != null && steps > 0) {
      if (level != null || onlyRead != null) {
        throw new DatabaseException(
            SqlState.ACTIVE_TRANSACTION,
            "a transaction is open and has been used: COMMIT or ROLLBACK before BEGIN with"
                + " properties of its own");
      }
      boolean implicit = machine.state() == TransactionState.IMPLICIT;
      machine.begin();
      return implicit;
    }
    openNew(level == null ? isolation : level, onlyRead == null ? readOnly : onlyRead);
    machine.begin();
    return true;
  }

  /** Changes the level of the open transaction if it is still unused, and of those to come. */
  void setIsolation(IsolationLevel level, boolean ofSession) {
    Transaction transaction = open;
    if (transaction != null && transaction.isolation() != level && !keepsOwn(ofSession)) {
      requireUnused("the isolation level");
      boolean onlyRead = transaction.readOnly();
      openNew(level, onlyRead);
    }
    if (ofSession || transaction == null) {
      isolation = level;
    }
  }

  /** Gives the open transaction, which must be unused, an exported snapshot. */
  void importSnapshot(ExportedSnapshots snapshots, String id) {
    machine.requireNotAborted();
    if (eachCommits()) {
      throw new DatabaseException(
          SqlState.NO_ACTIVE_TRANSACTION,
          "SET TRANSACTION SNAPSHOT needs an open transaction; write BEGIN first");
    }
    requireUnused("the snapshot");
    IsolationLevel level = isolation();
    boolean onlyRead = readOnly();
    // The open one may be older than the snapshot.
    snapshots.importInto(engine, openNew(level, onlyRead), id);
    snapshotPending = false;
    steps++; // The next statement is not the first, so it never restarts with a newer snapshot.
  }

  /** Changes whether the open transaction may write and, with {@code ofSession}, those to come. */
  void setReadOnly(boolean onlyRead, boolean ofSession) {
    Transaction transaction = open;
    if (transaction == null && !ofSession) {
      if (!autoCommit) {
        openNew(isolation, onlyRead);
      }
      return;
    }
    if (transaction != null && onlyRead && !ofSession && steps > 0 && !readOnly()) {
      restricted = true;
      effects.add(new Restriction());
    }
    if (transaction != null && readOnly() != onlyRead && !keepsOwn(ofSession)) {
      requireUnused("read only");
      IsolationLevel level = transaction.isolation();
      openNew(level, onlyRead);
    }
    if (ofSession) {
      readOnly = onlyRead;
    }
  }

  /** READ ONLY for the rest of a transaction or of a savepoint. */
  private final class Restriction implements TransactionEffects.Effect {
    private boolean lifted;

    @Override
    public void savepointReleased() {
      end();
    }

    @Override
    public void end() {
      if (!lifted) {
        lifted = true;
        restricted = false;
      }
    }
  }

  /**
   * Whether a new default leaves the open transaction alone: one that BEGIN opened and that is
   * used.
   */
  private boolean keepsOwn(boolean ofSession) {
    return ofSession && autoCommit && steps > 0;
  }

  /** Raises 25001 if the open transaction is used and has another level. */
  void requireCanBecome(IsolationLevel level) {
    Transaction transaction = open;
    if (transaction != null && transaction.isolation() != level) {
      requireUnused("the isolation level");
    }
  }

  /** Raises 25001 if the open transaction is used and has the other access mode. */
  void requireCanBecomeReadOnly(boolean onlyRead) {
    if (open != null && readOnly() != onlyRead) {
      requireUnused("read only");
    }
  }

  private void requireUnused(String what) {
    if (steps > 0) {
      throw new DatabaseException(
          SqlState.ACTIVE_TRANSACTION,
          what + " cannot change inside a transaction that has read or written; end it first");
    }
  }

  /** Opens a storage transaction, in place of an unused one if there is one. */
  private Transaction openNew(IsolationLevel level, boolean onlyRead) {
    boolean replaces = open != null;
    discard(Transaction::close);
    pass = onlyRead || level.hasStatementSnapshots() ? null : gate.enter();
    Transaction transaction;
    try {
      transaction = starter.begin(level, onlyRead);
    } catch (DatabaseException failure) {
      leaveGate();
      if (replaces) {
        machine.rolledBackBy(failure);
      }
      throw failure;
    }
    if (!replaces) {
      machine.begin();
    }
    open = transaction;
    steps = 0;
    start = clock.instant();
    snapshotPending = !level.hasStatementSnapshots();
    return transaction;
  }

  /**
   * Lets planning see the definitions that the next statement will see.
   *
   * @param nested whether a running statement plans, which must keep its snapshot
   */
  void catchUp(boolean nested) {
    Transaction transaction = open;
    if (transaction == null) {
      starter.catchUp();
    } else if (!nested && transaction.committedCatalog().version() != engine.catalog().version()) {
      try {
        takeSnapshot(transaction);
      } catch (DatabaseException lost) {
        // The statement raises it again, unless it is a ROLLBACK.
      }
    }
  }

  private void discard(Consumer<Transaction> how) {
    Transaction transaction = open;
    if (transaction != null) {
      end();
      how.accept(transaction);
    }
  }

  /** Commits the open transaction, if any; whatever happens it has ended. */
  boolean commit() {
    return commitBy(null);
  }

  /** The same, but a {@code taker} gets the transaction in place of its commit, to prepare it. */
  boolean commitBy(@Nullable Consumer<Transaction> taker) {
    DatabaseException race = machine.conflict();
    if (race != null) {
      machine.end(false);
      throw new DatabaseException(
          race.state(),
          "nothing was committed: the transaction had been rolled back, because "
              + race.getMessage(),
          race);
    }
    Transaction transaction = open;
    if (transaction == null) {
      return false;
    }
    boolean committed = false;
    try {
      machine.cursors().closeUnlessHeld();
      results.beforeCommit();
      if (taker != null) {
        taker.accept(transaction);
      } else {
        if (!transaction.readOnly()) {
          lastStep.accept(transaction);
        }
        transaction.commit();
      }
      committed = true;
      results.afterCommit();
    } finally {
      closeAndEnd(committed && taker != null ? null : transaction, committed);
    }
    return true;
  }

  private void closeAndEnd(@Nullable Transaction own, boolean committed) {
    try {
      if (own != null) {
        own.close();
      }
    } finally {
      end();
      machine.end(committed);
    }
  }

  /** Rolls the open transaction back, if any. */
  void rollback() {
    discard(Transaction::rollback);
    machine.end(false);
  }

  /** Has a step taken when the transaction has committed. */
  void afterCommit(Runnable step) {
    effects.add(
        new TransactionEffects.Effect() {
          @Override
          public void commit() {
            step.run();
          }

          @Override
          public boolean needsCommit() {
            return true;
          }
        });
  }

  /** Has a step taken when the transaction ends, or when what happens now is undone. */
  void onEnd(Runnable step) {
    effects.add(
        new TransactionEffects.Effect() {
          @Override
          public void end() {
            step.run();
          }
        });
  }

  /** What the end of the transaction does so far, for {@link #undoEffects}. */
  int effects() {
    return effects.mark();
  }

  /** Numbers a statement that begins. */
  long nextCall() {
    return ++calls;
  }

  /** Whether nothing has run since the statement of a number began. */
  boolean isLatest(long call) {
    return call == calls;
  }

  /** A statement has failed that had asked for effects. */
  void undoEffects(int count) {
    effects.rollbackTo(count);
  }

  /** The transaction of a single statement has ended. */
  void ended(boolean committed) {
    if (!isOpen()) {
      start = null;
      effects.end(committed);
    }
  }

  private void end() {
    open = null;
    steps = 0;
    start = null;
    restricted = false;

    snapshotPending = false;
    leaveGate();
    results.endTransaction();
  }

  private void leaveGate() {
    if (pass != null) {
      pass.end();
      pass = null;
    }
  }

  /** Notes a position that the running statement may roll back to. */
  void markInStatement(int position) {
    if (statementMarks.isEmpty() || statementMarks.getLast() != position) {
      statementMarks.add(position);
    }
  }

  /** Whether a savepoint or the running statement has a position above one and up to another. */
  boolean mayRollBackBetween(int after, int upTo) {
    return Stream.concat(statementMarks.reversed().stream(), machine.savepointPositions().boxed())
        .anyMatch(position -> position > after && position <= upTo);
  }

  /** Marks a savepoint, opening a transaction if need be. */
  void savepoint(String name) {
    machine.requireNotAborted();
    Transaction transaction = open;
    if (transaction == null) {
      transaction = openNew(isolation, readOnly);
    }
    steps++;
    calls++;
    machine.savepoint(name, transaction.position(), transaction.markLocks());
  }

  /** Undoes what happened since the savepoint, which stays; later ones are forgotten. */
  void rollbackTo(String name) {
    calls++;
    machine.rollbackTo(name);
  }

  private void undo(int position, int locks) {
    if (open instanceof Transaction transaction) {
      transaction.rollbackTo(position);
      transaction.releaseLocks(locks);
    }
  }

  /** Ends all that is open. */
  void close() {
    rollback();
    kept.releaseAll();
    results.endSession();
    machine.cursors().closeAll();
  }

  private static DatabaseException readOnlyViolation() {
    return new DatabaseException(
        SqlState.READ_ONLY_TRANSACTION,
        "the statement writes, but the transaction is read only; set read only off first");
  }
}

package io.phenixdb.executor.connection;

import io.phenixdb.executor.connection.OpenResults.TransactionBound;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.Transaction;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The transaction in which one statement runs, and what its end means: a commit of its own, or the
 * end of a step within the session's transaction. Confined to the session.
 */
final class StatementUnit {
  private final @Nullable Transaction transaction;
  private final TransactionScope scope;
  private final boolean own;
  private final boolean writes;
  private final int position;
  private final int effects;
  private final long call;
  private final Consumer<Transaction> lastStep;
  private boolean ended;

  private StatementUnit(
      @Nullable Transaction transaction,
      TransactionScope scope,
      boolean own,
      boolean writes,
      int position,
      Consumer<Transaction> lastStep) {
    this.lastStep = lastStep;
    this.transaction = transaction;
    this.scope = scope;
    this.own = own;
    this.writes = writes;
    this.position = position;
    this.effects = scope.effects();
    this.call = scope.nextCall();
  }

  /** No transaction at all: for commands that run beside transactions. */
  static StatementUnit none(TransactionScope scope) {
    return new StatementUnit(null, scope, true, false, 0, transaction -> {});
  }

  /**
   * A transaction that ends with the statement.
   *
   * @param scope keeps it when the statement has lost a race and may run again
   * @param lastStep done in it right before it commits
   */
  static StatementUnit own(
      Transaction transaction,
      TransactionScope scope,
      boolean writes,
      Consumer<Transaction> lastStep) {
    return new StatementUnit(transaction, scope, true, writes, 0, lastStep);
  }

  /** A step of the session's transaction. */
  static StatementUnit within(Transaction transaction, TransactionScope scope, boolean writes) {
    return new StatementUnit(transaction, scope, false, writes, transaction.position(), last -> {});
  }

  Transaction transaction() {
    return Objects.requireNonNull(transaction, "the command runs beside transactions");
  }

  @Nullable Transaction transactionOrNull() {
    return transaction;
  }

  /** Whether its success commits changes. */
  boolean commits() {
    return own && writes && !ended;
  }

  void bind(TransactionBound result) {
    if (!own) {
      scope.results().bind(result);
    }
  }

  void unbind(TransactionBound result) {
    if (!own) {
      scope.results().unbind(result);
    }
  }

  /**
   * The statement ended well: commits a transaction of its own.
   *
   * @param wait how to wait for the commit
   */
  @SuppressWarnings("ReferenceEquality")
  void succeed(CommitWait wait) {
    if (ended) {
      return;
    }
    if (!own && scope.open() == transaction && scope.isLatest(call)) {
      scope.checkSerializable(transaction());
    }
    ended = true;
    if (own) {
      boolean committed = false;
      try (transaction) {
        if (writes) {
          lastStep.accept(transaction());
          transaction().commit(wait);
        }
        committed = true;
      } finally {
        scope.ended(committed);
      }
    }
  }

  /**
   * The statement failed: nothing of it stays.
   *
   * @param lostRace whether it may run again, and should find the rows locked that it waited for
   * @param keepSteps whether what it did within the session's transaction has been undone already,
   *     as far as it must be
   */
  @SuppressWarnings("ReferenceEquality")
  void fail(boolean lostRace, boolean keepSteps) {
    if (ended) {
      return;
    }
    ended = true;
    if (transaction == null) {
      scope.ended(false);
    } else if (own && writes && lostRace) {
      scope.kept().keep(transaction);
      scope.kept().during(() -> scope.ended(false));
    } else if (own) {
      transaction.rollback();
      scope.ended(false);
    } else if (!keepSteps && scope.open() == transaction) {
      if (writes) {
        transaction.rollbackTo(position);
      }
      if (writes && lostRace) {
        scope.kept().during(() -> scope.undoEffects(effects));
      } else if (writes || scope.isLatest(call)) {
        // Other statements may have run while the rows of a query were being fetched.
        scope.undoEffects(effects);
      }
    }
  }
}

package io.phenixdb.executor.connection;

import io.phenixdb.executor.session.Outcome;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.TwoPhaseCommit;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/** PREPARE TRANSACTION, COMMIT PREPARED and ROLLBACK PREPARED. Confined to the session. */
record TwoPhaseSteps(EmbeddedSession session, StorageEngine engine, TransactionScope transactions) {
  Outcome run(Command.TwoPhase step) {
    if (step.tag().equals(StatementTag.PREPARE_TRANSACTION)) {
      return prepare(step.name());
    }
    if (transactions.isOpen()) {
      throw new DatabaseException(
          SqlState.ACTIVE_TRANSACTION, step.tag() + " cannot run inside a transaction block");
    }
    engine
        .twoPhaseCommit()
        .finish(step.name(), step.tag().equals(StatementTag.COMMIT_PREPARED), this::requireOwner);
    return Outcome.DONE;
  }

  /** To the session it is a commit: the settings stay, and an error rolls back. */
  private Outcome prepare(String name) {
    if (transactions.eachCommits()) {
      return Outcome.warning("no transaction is open; PREPARE TRANSACTION did nothing");
    }
    if (!transactions.isOpen()) {
      var _ = transactions.beginExplicit(null, null);
    }
    session.commitBy(transaction -> handOver(transaction, name));
    return Outcome.DONE;
  }

  private void handOver(Transaction transaction, String name) {
    if (session.transaction().effects().needCommit()) {
      throw refused("has executed LISTEN, UNLISTEN or NOTIFY, or changed another database");
    }
    if (transactions.cursors().hasNewHeld()) {
      throw refused("has created a cursor WITH HOLD");
    }
    session.gate().leader().confirmState();
    engine
        .twoPhaseCommit()
        .prepare(transaction, name, role(), session.resources().locks().ofTransactionAlone());
  }

  private static DatabaseException refused(String reason) {
    return new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED, "cannot PREPARE a transaction that " + reason);
  }

  private String role() {
    return session.environment().roles().shown(session.role());
  }

  private void requireOwner(TwoPhaseCommit.Prepared prepared) {
    if (!prepared.owner().equals(role()) && !session.environment().roles().isSuperuser()) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied to finish prepared transaction: only a superuser or the role that"
              + " prepared it may");
    }
  }
}

package io.phenixdb.executor.session.transaction;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.planner.plan.command.StatementTag;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * PostgreSQL's rules for the requests of a client: the statements of one request share a
 * transaction, and an error aborts the transaction. The state is in the session's {@link
 * TransactionMachine}. Confined to the session.
 */
public final class RequestRules {
  /**
   * Statements that open no implicit transaction. All but BEGIN cannot run in one, and a client may
   * send its Sync late.
   */
  private static final Set<String> WITHOUT_BLOCK =
      Set.of(
          StatementTag.BEGIN,
          StatementTag.DISCARD,
          StatementTag.COMMIT_PREPARED,
          StatementTag.ROLLBACK_PREPARED,
          "ALTER SYSTEM",
          "CREATE DATABASE",
          "DROP DATABASE");

  private static final Set<String> ENDING =
      Set.of(
          StatementTag.COMMIT,
          StatementTag.PREPARE_TRANSACTION,
          StatementTag.ROLLBACK,
          StatementTag.ROLLBACK_TO);

  private final TransactionalSession session;
  private final TransactionMachine machine;
  private @Nullable PreparedStatement begin;

  public RequestRules(TransactionalSession session) {
    this.session = session;
    this.machine = session.transaction();
  }

  /**
   * Admits a statement that is about to run.
   *
   * @param alone whether it is the only statement of its request
   * @throws io.phenixdb.storage.error.DatabaseException 25P02 if the transaction is aborted and the
   *     statement does not end it
   */
  public void admit(String tag, boolean alone) {
    TransactionState state = machine.state();
    if (state.isAborted() && !ENDING.contains(tag)) {
      machine.requireNotAborted();
    }
    if (state == TransactionState.IDLE
        && !alone
        && !ENDING.contains(tag)
        && !WITHOUT_BLOCK.contains(tag)) {
      if (begin == null) {
        begin = session.prepare("BEGIN");
      }
      begin.execute(List.of(), 0, 0).close();
      machine.locked(machine::makeImplicit);
    }
  }

  /**
   * Rolls back if a statement would commit or prepare an aborted transaction; returns whether it
   * did.
   */
  public boolean rollsBackInstead(PreparedStatement statement) {
    if (!machine.state().isAborted() || !StatementTag.commits(statement.tag())) {
      return false;
    }
    if (new TokenCursor(statement.sql()).skipPast("AND", "CHAIN")) {
      try (PreparedStatement chain = session.prepare("ROLLBACK AND CHAIN")) {
        chain.execute(List.of(), 0, 0).close();
      }
    } else {
      session.rollback();
    }
    return true;
  }

  /** Whether it is PREPARE TRANSACTION outside of a transaction, whose tag is then ROLLBACK. */
  public boolean preparesNothing(String tag) {
    return machine.state() == TransactionState.IDLE && tag.equals(StatementTag.PREPARE_TRANSACTION);
  }

  /** The request has failed, in a statement or in the protocol. */
  public void fail() {
    if (machine.state() == TransactionState.IMPLICIT) {
      session.rollback();
    } else {
      machine.locked(machine::abort);
    }
  }

  /** The request is complete. Commits its statements, unless a transaction block is open. */
  public void complete() {
    if (!machine.state().isBlock()) {
      machine.cursors().closeUnlessHeld();
    }
    if (machine.state() == TransactionState.IMPLICIT) {
      session.commit();
    }
  }
}

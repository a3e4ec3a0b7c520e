package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.transaction.RequestRules;
import io.phenixdb.executor.session.transaction.TransactionState;
import io.phenixdb.executor.session.transaction.TransactionalSession;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;

/**
 * PostgreSQL's rule that an error aborts the transaction. Confined to the holder of the
 * connection's lock.
 */
final class AbortRule {
  private final TransactionalSession session;
  private final RequestRules requests;

  AbortRule(TransactionalSession session) {
    this.session = session;
    this.requests = new RequestRules(session);
  }

  boolean isAborted() {
    return session.transaction().state().isAborted();
  }

  /**
   * Whether a statement is to run. COMMIT rolls an aborted transaction back instead, and most
   * others raise 25P02.
   */
  boolean admit(PreparedStatement statement) {
    requests.admit(statement.tag(), true);
    return !requests.rollsBackInstead(statement);
  }

  /** Aborts the transaction after an error, also if the statement would have been its first. */
  void failed() {
    if (!session.isOpen()) {
      return;
    }
    if (!session.autoCommit() && session.transaction().state() == TransactionState.IDLE) {
      try (PreparedStatement begin = session.prepare("BEGIN")) {
        begin.execute(List.of(), 0, 0).close();
      } catch (DatabaseException refused) {
        return; // The client gets the first error, and there is nothing to undo.
      }
    }
    if (session.transaction().state().isBlock()) {
      requests.fail();
    }
  }

  /** As in PostgreSQL, committing an aborted transaction rolls it back. */
  void beforeCommit() {
    if (isAborted()) {
      session.rollback();
    }
  }
}

package io.phenixdb.executor.session.transaction;

import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.PreparingSession;
import io.phenixdb.executor.session.Workspace;

/** A session whose {@link TransactionMachine} a port can reach. */
public interface TransactionalSession extends PreparingSession {
  /** The state machine on this node, also while the transaction runs on the leader. */
  TransactionMachine transaction();

  /**
   * Prepares any statement other than DECLARE, FETCH, MOVE and CLOSE; those too if {@link
   * #isForwarded}.
   */
  PreparedStatement plan(String sql, Preparation how);

  @Override
  default PreparedStatement prepare(String sql, Preparation how) {
    return CursorCommand.of(sql) instanceof CursorCommand command
        ? new CursorStatement(this, sql, command, how)
        : plan(sql, how);
  }

  /** Its memory and temporary files on this node. */
  Workspace workspace();

  /** Whether the open transaction runs on another node, which has the cursors of its routines. */
  default boolean isForwarded() {
    return false;
  }
}

package io.phenixdb.executor.connection;

import io.phenixdb.storage.engine.IsolationLevel;

/**
 * Sets auto-commit, the isolation level and the access mode of a session.
 *
 * @param beforeCommit fires the deferred triggers
 */
record TransactionModes(
    SessionGate gate, TransactionScope transactions, SessionStatus status, Runnable beforeCommit) {
  void setAutoCommit(boolean autoCommit) {
    gate.locked(() -> {
      if (autoCommit && !transactions.autoCommit()) {
        beforeCommit.run();
      }
      transactions.setAutoCommit(autoCommit);
    });
  }

  void setIsolation(IsolationLevel isolation, boolean ofSession) {
    gate.locked(() -> {
      transactions.setIsolation(isolation, ofSession);
      status.show(transactions.isolation());
    });
  }

  void setReadOnly(boolean readOnly, boolean ofSession) {
    gate.locked(() -> transactions.setReadOnly(readOnly, ofSession));
  }
}

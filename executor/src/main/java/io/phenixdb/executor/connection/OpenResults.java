package io.phenixdb.executor.connection;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The results of a session's transactions whose rows have not all been read. A reader unbinds its
 * result without the lock of the session, which another thread may be ending.
 */
final class OpenResults {
  private final List<TransactionBound> bound = Collections.synchronizedList(new ArrayList<>());

  /** Results that have outlived their transactions. */
  private final List<TransactionBound> held = Collections.synchronizedList(new ArrayList<>());

  /** A result that reads in a transaction. */
  interface TransactionBound {
    /** The transaction is about to commit: reads what it still needs. */
    void transactionCommits();

    /**
     * The transaction is about to write or take a new snapshot: reads what it could not read
     * afterwards.
     */
    default void viewChanges() {}

    /** The transaction was rolled back, or the session ends: it ends too. */
    void transactionEnded();
  }

  void bind(TransactionBound result) {
    bound.add(result);
  }

  void unbind(TransactionBound result) {
    if (!bound.remove(result)) {
      held.remove(result);
    }
  }

  void beforeViewChanges() {
    if (!bound.isEmpty()) {
      List.copyOf(bound).forEach(TransactionBound::viewChanges);
    }
  }

  void beforeCommit() {
    List.copyOf(bound).forEach(TransactionBound::transactionCommits);
  }

  void afterCommit() {
    held.addAll(bound);
    bound.clear();
  }

  /** Ends the results that no commit has kept. */
  void endTransaction() {
    List<TransactionBound> ending = List.copyOf(bound);
    bound.clear();
    ending.forEach(TransactionBound::transactionEnded);
  }

  void endSession() {
    List.copyOf(held).forEach(TransactionBound::transactionEnded);
  }
}

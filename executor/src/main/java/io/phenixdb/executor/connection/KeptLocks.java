package io.phenixdb.executor.connection;

import io.phenixdb.storage.engine.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The locks of a statement that has lost a race, kept for its next run. Confined to the session.
 */
final class KeptLocks {
  private final List<Runnable> advisory = new ArrayList<>();
  private @Nullable Transaction transaction;
  private boolean keeping;

  /** Keeps the transaction of a single statement. */
  void keep(Transaction own) {
    transaction = own;
  }

  /** Hands that transaction over to the next run, or returns null. */
  @Nullable Transaction take() {
    Transaction own = transaction;
    transaction = null;
    return own;
  }

  /** Undoes a run, but keeps its transaction-level advisory locks. */
  void during(Runnable undo) {
    keeping = true;
    try {
      undo.run();
    } finally {
      keeping = false;
    }
  }

  /** Releases an advisory lock now, or later if it is to be kept. */
  void release(Runnable release) {
    if (keeping) {
      advisory.add(release);
    } else {
      release.run();
    }
  }

  void releaseAll() {
    if (take() instanceof Transaction own) {
      own.rollback();
    }
    while (!advisory.isEmpty()) {
      advisory.removeLast().run();
    }
  }
}

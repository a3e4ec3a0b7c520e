package io.phenixdb.executor.connection;

import io.phenixdb.executor.expression.lock.SessionLocks;
import io.phenixdb.storage.engine.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The locks of a statement that has lost a race, kept for its next run. Confined to the session.
 */
final class KeptLocks implements SessionLocks.Ending {
  private final Consumer<Runnable> atEnd;
  private final List<Runnable> advisory = new ArrayList<>();
  private @Nullable Transaction transaction;
  private boolean keeping;

  /** None yet; {@code atEnd} takes the steps for the end or the undoing of what runs now. */
  KeptLocks(Consumer<Runnable> atEnd) {
    this.atEnd = atEnd;
  }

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

  @Override
  public void onRelease(Runnable step) {
    atEnd.accept(() -> {
      if (keeping) {
        advisory.add(step);
      } else {
        step.run();
      }
    });
  }

  @Override
  public void onRerun(Runnable step, Runnable last) {
    atEnd.accept(() -> {
      if (keeping) {
        step.run();
        advisory.add(last);
      }
    });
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

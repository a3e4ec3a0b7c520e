package io.phenixdb.executor.session;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The latest statements that were slow or have failed, at most {@value #CAPACITY}. Thread-safe. */
public final class StatementHistory {
  static final int CAPACITY = 1_000;

  private final Deque<PastStatement> statements = new ArrayDeque<>();
  private final List<Consumer<PastStatement>> listeners = new CopyOnWriteArrayList<>();

  /** Adds a statement and tells the listeners; the oldest goes when there are too many. */
  public void add(PastStatement statement) {
    keep(statement);
    listeners.forEach(listener -> listener.accept(statement));
  }

  /** Adds a listener that is notified of each statement from now on. */
  public void tell(Consumer<PastStatement> listener) {
    listeners.add(listener);
  }

  private synchronized void keep(PastStatement statement) {
    if (statements.size() == CAPACITY) {
      statements.removeFirst();
    }
    statements.addLast(statement);
  }

  /** The statements, oldest first. */
  public synchronized List<PastStatement> statements() {
    return List.copyOf(statements);
  }
}

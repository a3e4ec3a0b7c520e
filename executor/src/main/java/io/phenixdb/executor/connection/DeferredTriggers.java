package io.phenixdb.executor.connection;

import io.phenixdb.executor.command.routine.RoutineRunner;
import io.phenixdb.executor.command.routine.TriggerCall;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The triggers that wait for the end of the session's transaction. Confined to the session. */
final class DeferredTriggers {
  private final Consumer<Runnable> atEnd;
  private final NavigableMap<Long, Waiting> waiting = new TreeMap<>();
  private long lastNumber;
  private boolean commitWaits;

  private record Waiting(TriggerCall call, String role) {}

  /**
   * None yet; {@code atEnd} takes what is to be done when the transaction, or a part of it, ends.
   */
  DeferredTriggers(Consumer<Runnable> atEnd) {
    this.atEnd = atEnd;
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Keeps a trigger, until it fires or the statement that has set it off is undone. */
  void add(TriggerCall call, String role) {
    long number = ++lastNumber;
    waiting.put(number, new Waiting(call, role));
    atEnd.accept(() -> waiting.remove(number));
  }

  /**
   * Fires those that pass a test, and those that they set off in turn. Undoing that lets them wait
   * again.
   */
  void fire(Predicate<TriggerCall> due, RoutineRunner routines) {
    for (var next = waiting.firstEntry(); next != null; next = waiting.higherEntry(next.getKey())) {
      long key = next.getKey();
      Waiting first = next.getValue();
      if (due.test(first.call())) {
        waiting.remove(key);
        atEnd.accept(() -> waiting.put(key, first));
        routines.fire(first.call(), first.role());
      }
    }
  }

  /**
   * Fires all of them if the statement runs for {@link #fireBeforeCommit}. The modes have not
   * changed yet, so the triggers that these set off still wait for their turn.
   */
  void fireIfCommitWaits(RoutineRunner routines) {
    if (commitWaits) {
      commitWaits = false;
      fire(_ -> true, routines);
    }
  }

  /**
   * Fires all of them in a statement, which routines need. When one fails, the open transaction is
   * rolled back.
   */
  void fireBeforeCommit(Session session, TransactionScope transactions) {
    if (!waiting.isEmpty() && transactions.open() != null) {
      commitWaits = true;
      try (PreparedStatement immediate = session.prepare("SET CONSTRAINTS ALL IMMEDIATE")) {
        immediate.execute(List.of(), 0, 0).close();
      } catch (DatabaseException failure) {
        transactions.rollback();
        throw failure;
      } finally {
        commitWaits = false;
      }
    }
  }
}

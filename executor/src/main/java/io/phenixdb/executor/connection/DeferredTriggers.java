package io.phenixdb.executor.connection;

import io.phenixdb.executor.command.routine.RoutineRunner;
import io.phenixdb.executor.command.routine.TriggerCall;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.Transaction.Due;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The triggers that wait for the end of the session's transaction. Confined to the session. */
final class DeferredTriggers {
  private final Consumer<Runnable> atEnd;
  private final NavigableMap<Long, Waiting> waiting = new TreeMap<>();
  private long lastNumber;
  private boolean commitWaits;

  private record Waiting(TriggerCall call, String role, int written) {}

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
  void add(TriggerCall call, String role, int written) {
    long number = ++lastNumber;
    waiting.put(number, new Waiting(call, role, written));
    atEnd.accept(() -> waiting.remove(number));
  }

  /** Checks the constraints and fires the triggers that SET CONSTRAINTS has made immediate. */
  void fireImmediate(Transaction transaction, RoutineRunner routines) {
    fire(Due.SET_CONSTRAINTS, transaction, routines);
    transaction.checkImmediateConstraints();
  }

  /** Fires all of them for a commit. */
  void fireAll(Transaction transaction, RoutineRunner routines) {
    fire(Due.COMMIT, transaction, routines);
  }

  /**
   * Fires those that are due, and those that they set off in turn, each after the foreign keys of
   * the rows up to its own. Undoing that lets them wait again.
   */
  private void fire(Due due, Transaction transaction, RoutineRunner routines) {
    int checked = 0;
    for (var next = waiting.firstEntry(); next != null; next = waiting.higherEntry(next.getKey())) {
      long number = next.getKey();
      Waiting trigger = next.getValue();
      if (due == Due.COMMIT || !trigger.call().isDeferred(transaction)) {
        if (trigger.written() > checked) {
          transaction.checkForeignKeys(checked, trigger.written(), due);
          checked = trigger.written();
        }
        waiting.remove(number);
        atEnd.accept(() -> waiting.put(number, trigger));
        routines.fire(trigger.call(), trigger.role());
      }
    }
  }

  /**
   * Fires all of them if the statement runs for {@link #fireBeforeCommit}. The modes have not
   * changed yet, so the triggers that these set off still wait for their turn.
   */
  void fireIfCommitWaits(Transaction transaction, RoutineRunner routines) {
    if (commitWaits) {
      commitWaits = false;
      fireAll(transaction, routines);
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

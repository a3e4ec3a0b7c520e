package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.List;

/**
 * Fires the triggers of the rows that referential actions change. Each action is like a statement
 * whose AFTER triggers join the queue of the statement that has caused it.
 *
 * @param rules make the changes
 */
record ReferentialTriggers(RowRules rules, Triggers triggers, AfterTriggers queue)
    implements RowRules {
  @Override
  public Batch apply(Transaction transaction, Change change, Batch rows) {
    return rules.apply(transaction, change, rows);
  }

  @Override
  public void update(Transaction transaction, Change change, long[] rowIds, Batch rows) {
    TableDefinition table = change.table();
    Triggers.Change update = new Triggers.Change(table, Event.UPDATE, change.columns(), 0);
    act(
        transaction,
        update,
        rowIds.length,
        (from, to) -> {
          long[] some = Arrays.copyOfRange(rowIds, from, to);
          Triggers.Passed passed =
              triggers.update(update, some, LimitOperator.range(rows, from, to - from), null);
          requireAll(passed.rows().size(), some, table);
          rules.update(
              transaction,
              change,
              some,
              passed.positions() == null
                  ? passed.rows()
                  : rules.apply(transaction, new Change(table, List.of(), false), passed.rows()));
        });
  }

  @Override
  public void delete(Transaction transaction, TableDefinition table, long[] rowIds) {
    Triggers.Change delete = new Triggers.Change(table, Event.DELETE, List.of(), 0);
    act(
        transaction,
        delete,
        rowIds.length,
        (from, to) -> {
          long[] some = Arrays.copyOfRange(rowIds, from, to);
          requireAll(triggers.delete(delete, some).length, some, table);
          rules.delete(transaction, table, some);
        });
  }

  /** Changes a range of the rows of an action. */
  private interface Write {
    void of(int from, int to);
  }

  private void act(Transaction transaction, Triggers.Change change, int rows, Write write) {
    triggers.begin(change);
    queue.addPlace(change);
    int step = rows > 1 && triggers.needSingleRows(change) ? 1 : rows;
    for (int from = 0; from < rows; from += step) {
      write.of(from, from + step);
    }
    triggers.end(change);
    transaction.setRowRules(this); // The statements of a trigger have set their own.
  }

  private static void requireAll(int passed, long[] rowIds, TableDefinition table) {
    if (passed < rowIds.length) {
      throw new DatabaseException(
          SqlState.FOREIGN_KEY_VIOLATION,
          "a trigger of table "
              + table.name()
              + " keeps a row that a foreign key must change or delete");
    }
  }
}

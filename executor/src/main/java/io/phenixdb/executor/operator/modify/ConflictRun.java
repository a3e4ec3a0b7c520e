package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.executor.operator.CommandScope;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.executor.operator.ProjectOperator;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.ModifyPlan.Check.Rule;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.DuplicateAction;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One run of INSERT ... ON CONFLICT. A proposed row conflicts with a row that the transaction sees
 * (its own included) or with an earlier row of the same statement.
 */
final class ConflictRun {
  private final ConflictRule rule;
  private final RowEvaluators evaluators;
  private final ExecutionContext context;
  private final RowEvaluators.Output output;
  private final TableDefinition table;

  private final RowWriter writer;
  private final RowIdTracker written = new RowIdTracker();

  private final Modification insert;

  ConflictRun(
      ConflictRule rule,
      Modification insert,
      ExecutionContext context,
      RowEvaluators.Output output,
      RowWriter writer) {
    this.rule = rule;
    this.insert = insert;
    this.evaluators = insert.evaluators;
    this.context = context;
    this.output = output;
    this.table = evaluators.table();

    this.writer = writer;
  }

  /** Inserts, updates or skips each row; returns how many were inserted or updated. */
  long add(Batch rows) {
    evaluators.checkConstraints(rows, Rule.INSERT_POLICY, context);
    evaluators.checkNotNull(rows);
    try {
      lockKeys(rows);
    } catch (DatabaseException failure) {
      if (failure.state() != SqlState.SERIALIZATION_FAILURE
          || !context.transaction().isolation().hasStatementSnapshots()) {
        throw failure;
      }
      return writeAtNewestSnapshot(rows, failure);
    }
    return write(rows);
  }

  /**
   * Resolves conflicts with rows that were committed after the statement began. Running the
   * statement again would repeat its defaults and BEFORE triggers.
   */
  private long writeAtNewestSnapshot(Batch rows, DatabaseException stale) {
    Transaction transaction = context.transaction();
    long definitions = transaction.committedCatalog().version();
    transaction.saveSnapshot();
    try {
      transaction.startStatement();
      if (transaction.committedCatalog().version() != definitions) {
        throw stale;
      }
      lockKeys(rows);
      return write(rows);
    } finally {
      transaction.restoreSnapshot();
    }
  }

  private TableReader reader() {
    return context.transaction().read(table);
  }

  private void lockKeys(Batch rows) {
    DuplicateAction action = rule.update() == null ? DuplicateAction.SKIP : DuplicateAction.UPDATE;
    try (var _ = CommandScope.latest(context.transaction())) {
      for (int key = 0; key < table.keyCount(); key++) {
        if (rule.key() < 0 || rule.key() == key) {
          context.transaction().lockKeys(table, key, keyColumns(key, rows), action);
        }
      }
    }
  }

  private long write(Batch rows) {
    return rule.update() == null ? insertNew(rows) : upsert(rows, rule.update());
  }

  /** Decides row by row: a row that is skipped does not conflict with later ones. */
  private long insertNew(Batch rows) {
    boolean[] stored = new boolean[rows.size()];
    List<Batch> keys = new ArrayList<>();
    for (int key = 0; key < table.keys().size(); key++) {
      if (rule.key() < 0 || rule.key() == key) {
        keys.add(keyColumns(key, rows));
        long[] existing = lookup(key, rows);
        for (int i = 0; i < stored.length; i++) {
          stored[i] |= existing[i] != TableReader.NO_ROW;
        }
      }
    }
    ClaimedKeys claimed = new ClaimedKeys(keys);
    int[] positions = new int[rows.size()];
    int count = 0;
    for (int i = 0; i < stored.length; i++) {
      if (!stored[i] && claimed.claim(i)) {
        positions[count++] = i;
      }
    }
    Batch fresh = count == rows.size() ? rows : rows.select(positions, count);
    if (count > 0) {

      insert(fresh);
      output.add(output.inserted(fresh));
    }
    return count;
  }

  /**
   * Inserts rows whose keys were not there.
   *
   * @throws DatabaseException 40001 when another transaction has brought one of them since: the
   *     statement will find that row when it runs again; 23505 for a key that it does not look at
   */
  private long[] insert(Batch fresh) {
    try {
      long[] rowIds = writer.insert(table, fresh);
      evaluators.checkOptions(fresh, context);
      writer.triggers().inserted(insert.change(TriggerDefinition.Event.INSERT), fresh);
      return rowIds;
    } catch (DatabaseException failure) {
      // A key WITHOUT OVERLAPS has the duplicate as the cause of its error.
      Throwable first =
          failure.state() == SqlState.EXCLUSION_VIOLATION ? failure.getCause() : failure;
      throw !(first instanceof DatabaseException own && own.state() == SqlState.UNIQUE_VIOLATION)
              || seesDuplicate(fresh)
          ? failure
          : new DatabaseException(
              SqlState.SERIALIZATION_FAILURE,
              failure.getMessage()
                  + ", since another transaction has just inserted it; run it again",
              failure);
    }
  }

  private boolean seesDuplicate(Batch rows) {
    for (int key = 0; key < table.keys().size(); key++) {
      if (ClaimedKeys.repeats(keyColumns(key, rows))) {
        return true;
      }
      for (long rowId : lookup(key, rows)) {
        if (rowId != TableReader.NO_ROW) {
          return true;
        }
      }
    }
    return false;
  }

  private Batch keyColumns(int key, Batch rows) {
    KeyDefinition definition = table.keys().get(key);
    return rows.project(definition.columns().stream().mapToInt(Integer::intValue).toArray());
  }

  private long[] lookup(int key, Batch rows) {
    long[] rowIds = new long[rows.size()];
    Arrays.fill(rowIds, TableReader.NO_ROW);
    try (var _ = CommandScope.latest(context.transaction())) {
      reader().lookup(key, keyColumns(key, rows), rowIds);
    }
    return rowIds;
  }

  private long upsert(Batch rows, List<Evaluator> update) {
    if (rule.key() < 0) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "ON CONFLICT DO UPDATE needs a conflict target: name the key's columns");
    }
    int size = rows.size();
    long[] existing = lookup(rule.key(), rows);

    // A row that repeats a key must see what the earlier one has done, which may be nothing.
    if (size > 1 && (repeatsStoredKey(rows, existing) || !fitInBatch(existing))) {
      return upsert(LimitOperator.range(rows, 0, size / 2), update)
          + upsert(LimitOperator.range(rows, size / 2, size - size / 2), update);
    }
    int[] inserts = new int[size];
    int[] updates = new int[size];
    int insertCount = 0;
    int updateCount = 0;
    for (int i = 0; i < size; i++) {
      if (existing[i] != TableReader.NO_ROW && isOfThisStatement(existing[i])) {
        throw changedTwice();
      }
      if (existing[i] == TableReader.NO_ROW) {
        inserts[insertCount++] = i;
      } else {
        updates[updateCount++] = i;
      }
    }
    Batch changed = update(rows, existing, updates, updateCount, update);
    Batch fresh = insertCount == size ? rows : rows.select(inserts, insertCount);
    if (insertCount > 0) {

      long[] ids = insert(fresh);
      written.addAll(ids, ids.length);
    }
    returnInOrder(output.inserted(fresh), inserts, insertCount, changed, updates);
    return insertCount + (long) changed.size();
  }

  /** Whether any part of this statement has written a row, or a routine that it has run. */
  private boolean isOfThisStatement(long rowId) {
    return written.contains(rowId)
        || (rowId < 0
            && context.transaction().readPosition() != Transaction.LATEST
            && !reader().visible(rowId));
  }

  /**
   * Whether two rows have the key of the same stored row.
   *
   * @throws DatabaseException 21000 if two have the same new key
   */
  private boolean repeatsStoredKey(Batch rows, long[] existing) {
    ClaimedKeys claimed = new ClaimedKeys(List.of(keyColumns(rule.key(), rows)));
    boolean repeats = false;
    for (int i = 0; i < existing.length; i++) {
      if (!claimed.claim(i)) {
        if (existing[i] == TableReader.NO_ROW) {
          throw changedTwice();
        }
        repeats = true;
      }
    }
    return repeats;
  }

  private DatabaseException changedTwice() {
    return new DatabaseException(
        SqlState.CARDINALITY_VIOLATION,
        "ON CONFLICT DO UPDATE would change a row of "
            + table.name()
            + " a second time; the statement proposes the same key twice");
  }

  private boolean fitInBatch(long[] existing) {
    long[] rowIds = Arrays.stream(existing).filter(id -> id != TableReader.NO_ROW).toArray();
    int[] ordinals = IntStream.range(0, table.columns().size()).toArray();
    return reader().batchRows(rowIds, rowIds.length, ordinals, new ScanStatistics())
        == rowIds.length;
  }

  /**
   * Updates existing rows and returns them for RETURNING; {@code positions} is cut to those that
   * WHERE let through.
   */
  private Batch update(
      Batch rows, long[] existing, int[] positions, int count, List<Evaluator> update) {
    int width = table.columns().size();
    long[] rowIds = new long[count];
    for (int i = 0; i < count; i++) {
      rowIds[i] = existing[positions[i]];
    }
    int[] ordinals = new int[width];
    for (int i = 0; i < width; i++) {
      ordinals[i] = i;
    }
    if (count == 0) {
      return output.updated(rows.select(new int[0], 0), rowIds);
    }
    Batch old = reader().fetch(rowIds, count, ordinals, new ScanStatistics());
    if (rule.reachable() != null) {
      evaluators.require(rule.reachable(), old, context);
    }
    Batch proposed = rows.select(Arrays.copyOf(positions, count), count);
    ColumnVector[] columns = new ColumnVector[width * 2];
    for (int i = 0; i < width; i++) {
      columns[i] = old.column(i);
      columns[width + i] = proposed.column(i);
    }
    Batch both = Batch.of(count, columns);
    if (rule.where() != null) {
      int[] chosen = new int[count];
      int kept = Selection.positions(rule.where().evaluate(both, context), chosen);
      for (int i = 0; i < kept; i++) {
        rowIds[i] = rowIds[chosen[i]];
        positions[i] = positions[chosen[i]];
      }
      both = both.select(chosen, kept);
      rowIds = Arrays.copyOf(rowIds, kept);
    }
    Triggers.Passed passed =
        writer.beforeUpdate(
            insert.change(TriggerDefinition.Event.UPDATE),
            rowIds,
            ProjectOperator.project(
                both.beside(ProjectOperator.project(both, rule.shared(), context)),
                update,
                context));
    rowIds = passed.of(rowIds);
    if (passed.positions() instanceof int[] left) {
      for (int i = 0; i < left.length; i++) {
        positions[i] = positions[left[i]];
      }
    }
    Batch changed = passed.rows();
    Batch returned = output.updated(changed, rowIds);
    if (changed.size() > 0) {
      evaluators.checkConstraints(changed, Rule.UPDATE_POLICY, context);
      long[] ids = writer.replace(table, rowIds, passed, null);
      evaluators.checkOptions(changed, context);
      written.addAll(ids, changed.size());
      writer.touched(table).addAll(rowIds, changed.size());
    }
    return returned;
  }

  /** Gives the rows to RETURNING in the order in which they were proposed. */
  private void returnInOrder(
      Batch fresh, int[] inserts, int insertCount, Batch changed, int[] updates) {
    int total = insertCount + changed.size();
    if (evaluators.returning().isEmpty() || total == 0) {
      return;
    }
    List<DataType> types =
        IntStream.range(0, fresh.width()).mapToObj(i -> fresh.column(i).type()).toList();
    Batch all = Columns.concat(List.of(fresh, changed), types);
    int[] order = new int[total];
    int nextInsert = 0;
    int nextUpdate = 0;
    for (int i = 0; i < total; i++) {
      boolean insert =
          nextUpdate == changed.size()
              || (nextInsert < insertCount && inserts[nextInsert] < updates[nextUpdate]);
      order[i] = insert ? nextInsert++ : insertCount + nextUpdate++;
    }
    output.add(all.select(order, total));
  }
}

package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.NotNullCheck;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Buffers changes until all parts of a statement have read the previous state. A row that one part
 * has changed is skipped by the others.
 */
final class DeferredWriter implements RowWriter, AutoCloseable {
  private static final long[] NONE = {};

  private final DirectWriter transaction;
  private final Buffer memory;
  private final Map<Long, RowIdTracker> touched = new HashMap<>();
  private final List<Runnable> changes = new ArrayList<>();

  DeferredWriter(ExecutionContext context, Triggers triggers) {
    this.transaction = new DirectWriter(context, triggers);
    this.memory = new Buffer(context.memory());
  }

  /** Counts the rows that the changes hold; they are given back with {@link #close}. */
  Buffer memory() {
    return memory;
  }

  @Override
  public long[] insert(TableDefinition table, Batch rows) {
    checkNotNull(table, rows);
    changes.add(() -> transaction.insert(table, rows));
    return NONE;
  }

  @Override
  public long[] insert(TableDefinition table, Batch rows, UnaryOperator<DatabaseException> errors) {
    changes.add(() -> transaction.insert(table, rows, errors));
    return NONE;
  }

  @Override
  public long[] update(TableDefinition table, long[] rowIds, Batch rows, @Nullable BitSet changed) {
    checkNotNull(table, rows);
    changes.add(() -> transaction.update(table, rowIds, rows, changed));
    return rowIds;
  }

  /** Later parts read the rows before they are written, and rely on NOT NULL. */
  private static void checkNotNull(TableDefinition table, Batch rows) {
    for (int i = 0; i < rows.width(); i++) {
      NotNullCheck.check(table, table.columns().get(i), rows.column(i), rows);
    }
  }

  @Override
  public void delete(TableDefinition table, long[] rowIds) {
    changes.add(() -> transaction.delete(table, rowIds));
  }

  @Override
  public RowIdTracker touched(TableDefinition table) {
    return touched.computeIfAbsent(table.id(), id -> new RowIdTracker());
  }

  @Override
  public Triggers triggers() {
    return transaction.triggers();
  }

  /** Makes the changes in the order in which they came. */
  void apply() {
    changes.forEach(Runnable::run);
    changes.clear();
  }

  @Override
  public void close() {
    changes.clear();
    memory.close();
  }
}

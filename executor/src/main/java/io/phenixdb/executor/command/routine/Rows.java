package io.phenixdb.executor.command.routine;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import org.jspecify.annotations.Nullable;

/**
 * Rows that are complete, in memory or in a temporary file, with a position among them. Confined to
 * one thread.
 */
final class Rows implements AutoCloseable {
  private final DeclaredType.Row type;
  private final MaterializedRows rows;
  private long count;

  /** Whether they are those that a modification has returned. */
  boolean changed;

  private @Nullable BatchCursor cursor;
  private Batch batch = Batch.of(0);

  /** How many rows stand before {@link #batch}. */
  private long passed;

  /** From 1; 0 before the first row, and one more than there are after the last. */
  private long position;

  Rows(DeclaredType.Row type, ExecutionContext context) {
    this.type = type;
    this.rows =
        new MaterializedRows(
            this, type.fields().stream().map(DeclaredType.Field::type).toList(), context);
  }

  DeclaredType.Row type() {
    return type;
  }

  MaterializedRows all() {
    return rows;
  }

  long count() {
    return count;
  }

  long position() {
    return position;
  }

  void add(Batch more) {
    rows.add(more);
    count += more.size();
  }

  /** Goes to the next row and gives it; null after the last. */
  @Nullable Row next() {
    return seek(position + 1);
  }

  /**
   * Goes to a row and gives it; null before the first and after the last. Going back reads from the
   * start.
   */
  @Nullable Row seek(long wanted) {
    position = Math.clamp(wanted, 0, count + 1);
    if (position == 0 || position > count) {
      return null;
    }
    if (cursor == null || position <= passed) {
      closeCursor();
      cursor = rows.read();
      batch = Batch.of(0);
      passed = 0;
    }
    while (position > passed + batch.size()) {
      passed += batch.size();
      batch = requireNonNull(cursor.next());
    }
    return Row.of(type, batch, (int) (position - passed - 1));
  }

  private void closeCursor() {
    if (cursor != null) {
      cursor.close();
    }
  }

  @Override
  public void close() {
    closeCursor();
    rows.close();
  }
}

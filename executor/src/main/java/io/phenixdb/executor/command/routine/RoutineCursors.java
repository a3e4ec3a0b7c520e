package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.session.transaction.Cursor;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The cursors that the routines of one statement use, by name. A local cursor ends with its block
 * and may spill to disk. A shared one belongs to the session until the transaction ends. Confined
 * to the statement's thread.
 */
final class RoutineCursors {
  private final RoutineHost host;
  private final Map<String, Rows> local = new HashMap<>();
  private final Map<String, Boolean> scrolling = new HashMap<>();

  RoutineCursors(RoutineHost host) {
    this.host = host;
  }

  /** Opens a cursor; 42P03 if the name is in use. */
  void open(String name, Supplier<Rows> query, boolean shared, boolean scrolls) {
    if (local.containsKey(name) || host.cursors().find(name) != null) {
      throw new DatabaseException(
          SqlState.DUPLICATE_CURSOR, "cursor \"" + name + "\" is open already");
    }
    scrolling.put(name, scrolls);
    if (!shared) {
      local.put(name, query.get());
      return;
    }
    try (Rows rows = query.get();
        BatchCursor batches = rows.all().read()) {
      host.openCursor(name, rows.type().columns(), batches);
    }
  }

  /** Moves to a row and returns it; it is NULL outside of the result. */
  Row fetch(String name, boolean absolute, long count) {
    if (count < 0 && !scrolling.getOrDefault(name, true)) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "a NO SCROLL cursor cannot go back");
    }
    if (local.get(name) instanceof Rows rows) {
      long origin = !absolute ? rows.position() : count < 0 ? rows.count() + 1 : 0;
      Row row = rows.seek(origin + Math.clamp(count, -rows.count() - 1, rows.count() + 1));
      return row == null ? new Row(rows.type(), null) : row;
    }
    Cursor cursor = host.cursors().get(name);
    Batch row = cursor.fetchRow(absolute, count);
    return new Row(DeclaredType.Row.of(cursor.columns()), row == null ? null : Row.values(row, 0));
  }

  /** Closes a cursor; 34000 if there is none. */
  void close(String name) {
    if (local.containsKey(name)) {
      closeLocal(name);
    } else {
      host.cursors().get(name).requireIdle();
      host.cursors().close(name);
    }
  }

  /** Closes a local cursor if it is open. */
  void closeLocal(String name) {
    if (local.remove(name) instanceof Rows rows) {
      scrolling.remove(name);
      rows.close();
    }
  }
}

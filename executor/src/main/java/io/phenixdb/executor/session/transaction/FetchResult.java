package io.phenixdb.executor.session.transaction;

import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a FETCH. The first megabyte is read at once, and the rest streams until the cursor
 * moves again or is closed. Confined to the session.
 */
final class FetchResult implements Result {
  private static final long READ_AHEAD_BYTES = 1 << 20;

  private final Cursor cursor;
  private final Deque<Batch> ahead = new ArrayDeque<>();

  /** The steps that are left, negative for backward. */
  private long steps;

  private boolean truncated;

  FetchResult(Cursor cursor, long steps) {
    this.cursor = cursor;
    this.steps = steps;
    long sizeBytes = 0;
    while (sizeBytes < READ_AHEAD_BYTES && step() instanceof Batch batch) {
      ahead.add(batch);
      sizeBytes += Columns.sizeBytes(batch);
    }
  }

  private @Nullable Batch step() {
    Batch batch = steps == 0 ? null : cursor.step(steps);
    steps = batch == null ? 0 : steps - (long) Long.signum(steps) * batch.size();
    return batch;
  }

  /** Moves the cursor to where the FETCH ends. */
  void skipRest() {
    while (step() != null) {
      truncated = true;
    }
  }

  @Override
  public @Nullable Batch next() {
    if (ahead.isEmpty() && truncated) {
      throw new DatabaseException(
          SqlState.INVALID_CURSOR_STATE,
          "the cursor has moved; read all rows of a FETCH before the next FETCH or MOVE");
    }
    return ahead.isEmpty() ? step() : ahead.poll();
  }

  @Override
  public long updateCount() {
    return -1;
  }

  @Override
  public List<ResultColumn> columns() {
    return cursor.columns();
  }

  @Override
  public List<String> warnings() {
    return List.of();
  }

  @Override
  public void close() {
    ahead.clear();
  }
}

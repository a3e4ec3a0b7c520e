package io.phenixdb.executor.session.transaction;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A statement with its parameter values, and a position among its rows. Confined to the session,
 * but another thread may close it.
 */
public final class Cursor implements AutoCloseable {
  /** The SQLSTATE classes of cardinality violations, data exceptions and PL/pgSQL errors. */
  private static final Set<String> DATA_ERRORS = Set.of("21", "22", "P0");

  private final Source source;
  private final @Nullable PassedRows passed;
  private @Nullable Result result;

  /** The batch that the result has given last. */
  private @Nullable Batch latest;

  /** How many rows the result has given. */
  private long read;

  /**
   * The current row, counted from 1; 0 before the first row, and one more than all after the last.
   */
  private long position;

  private @Nullable FetchResult fetch;

  /** An error of the statement that the first FETCH is to raise. */
  private @Nullable DatabaseException pending;

  private boolean executing;
  private boolean exhausted;
  private boolean failed;
  private volatile boolean closed;

  /** What a cursor runs. */
  public interface Source {
    PreparedStatement statement();

    List<? extends @Nullable Object> values();

    /** The text of the statement that has opened the cursor. */
    default String declaration() {
      return statement().sql();
    }
  }

  /** A cursor that moves only forward. */
  public Cursor(Source source) {
    this(source, null);
  }

  Cursor(Source source, @Nullable PassedRows passed) {
    this.source = source;
    this.passed = passed;
  }

  public Source source() {
    return source;
  }

  /** The columns of its rows. */
  public List<ResultColumn> columns() {
    return result == null ? source.statement().columns() : result.columns();
  }

  /** Runs the statement. The cursor owns the result, whose rows are read by {@link #step}. */
  public Result execute(long timeoutMillis) {
    executing = true;
    try {
      result = source.statement().execute(source.values(), 0, timeoutMillis);
      return result;
    } finally {
      executing = false;
    }
  }

  /**
   * Runs the query of a DECLARE. As in PostgreSQL, an error in its data belongs to the first FETCH.
   */
  void open(long timeoutMillis) {
    try {
      execute(timeoutMillis);
    } catch (DatabaseException error) {
      if (!DATA_ERRORS.contains(error.state().code().substring(0, 2))) {
        throw error;
      }
      pending = error;
    }
  }

  /** Notes that the statement was answered without a result, so that no rows are left. */
  public void finish() {
    exhausted = true;
    position = read + 1;
  }

  /** Whether the statement has run. */
  public boolean hasRun() {
    return result != null || exhausted || pending != null;
  }

  /** Whether the position is after the last row. */
  public boolean isAfterLast() {
    return position > read;
  }

  boolean isScrollable() {
    return passed != null && passed.isComplete();
  }

  boolean isExecuting() {
    return executing;
  }

  long keptBytes() {
    return passed == null ? 0 : passed.sizeBytes();
  }

  /**
   * Moves next to the first row that a FETCH returns; returns the steps left, negative for
   * backward.
   */
  long seek(CursorCommand.Direction direction, long rows) {
    return switch (direction) {
      case EACH -> rows;
      case RELATIVE -> approach(rows);
      case ABSOLUTE -> {
        if (rows < 0) {
          skip(Long.MAX_VALUE);
        }
        yield approach(rows < 0 ? rows : rows - position);
      }
    };
  }

  private long approach(long offset) {
    if (offset != 0) {
      skip(offset - Long.signum(offset));
      return Long.signum(offset);
    }
    if (position == 0 || isAfterLast()) {
      return 0;
    }
    skip(-1);
    return 1;
  }

  /** Passes over rows, backward if negative; returns how many there were. */
  long skip(long rows) {
    long count = 0;
    while (step(rows - Long.signum(rows) * count) instanceof Batch batch) {
      count += batch.size();
    }
    return count;
  }

  /**
   * Moves by at most this many rows, backward if negative, and returns them; null if there are
   * none.
   */
  public @Nullable Batch step(long rows) {
    requireUsable();
    return rows == 0 ? null : rows > 0 ? forward(rows) : backward(-rows);
  }

  private @Nullable Batch forward(long most) {
    if (position >= read && !readBatch()) {
      position = read + 1;
      return null;
    }
    Batch batch = Objects.requireNonNull(latest);
    long first = read - batch.size() + 1;
    if (position + 1 < first) {
      Map.Entry<Long, Batch> earlier = requirePassed().around(position + 1);
      first = earlier.getKey();
      batch = earlier.getValue();
    }
    int from = (int) (position + 1 - first);
    int count = (int) Math.min(most, batch.size() - from);
    position += count;
    return count == batch.size() ? batch : slice(batch, from, 1, count);
  }

  private @Nullable Batch backward(long most) {
    PassedRows rows = requirePassed();
    if (position <= 1) {
      position = 0;
      return null;
    }
    Map.Entry<Long, Batch> batch = rows.around(position - 1);
    int from = (int) (position - 1 - batch.getKey());
    int count = (int) Math.min(most, from + 1);
    position -= count;
    return slice(batch.getValue(), from, -1, count);
  }

  private static Batch slice(Batch batch, int from, int stride, int count) {
    int[] rows = new int[count];
    Arrays.setAll(rows, i -> from + stride * i);
    return batch.select(rows, count);
  }

  private boolean readBatch() {
    while (!exhausted) {
      Result rows = Objects.requireNonNull(result);
      failed = true; // A result that has thrown would look exhausted to the next call.
      Batch batch = rows.next();
      failed = false;
      requireUsable();
      if (batch == null) {
        exhausted = true;
        rows.close();
      } else if (batch.size() > 0) {
        latest = batch;
        read += batch.size();
        if (passed != null) {
          passed.add(read - batch.size() + 1, batch);
        }
        return true;
      }
    }
    return false;
  }

  private PassedRows requirePassed() {
    if (passed == null || !passed.isComplete()) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the cursor can only scan forward; declare it with SCROLL");
    }
    return passed;
  }

  private void requireUsable() {
    if (pending != null && !failed) {
      failed = true;
      throw pending;
    }
    if (closed || failed) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          closed ? "the cursor is closed" : "the query of the cursor has failed");
    }
  }

  /** Goes back before the first row, which it must have kept. */
  void rewind() {
    position = 0;
  }

  /** Raises 55000 unless its statement has run and is not running. */
  public void requireIdle() {
    requireUsable();
    if (executing || !hasRun()) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the query of the cursor has not been completed");
    }
  }

  /** Moves to a position or by a distance, and returns the row there, or null. */
  public @Nullable Batch fetchRow(boolean absolute, long rows) {
    requireIdle();
    completeFetch();
    return step(
        seek(absolute ? CursorCommand.Direction.ABSOLUTE : CursorCommand.Direction.RELATIVE, rows));
  }

  /** Completes the movement of the previous FETCH, whose rows may not all have been read. */
  void completeFetch() {
    if (fetch != null) {
      fetch.skipRest();
      fetch = null;
    }
  }

  /** The rows of this many steps, as the result of a FETCH. */
  Result fetch(long steps) {
    fetch = new FetchResult(this, steps);
    return fetch;
  }

  @Override
  public void close() {
    closed = true;

    if (result instanceof Result open) {
      open.close();
    }
  }
}

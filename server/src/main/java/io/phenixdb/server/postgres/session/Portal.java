package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.session.PointQuery;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.value.DatetimeOutput;
import io.phenixdb.planner.command.PlannedStatement.ResultColumn;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A statement with values for its parameters, whose rows a client may fetch bit by bit. Confined to
 * the session.
 */
final class Portal implements AutoCloseable {
  /** The statement has to be run in full. */
  static final int UNDECIDED = -1;

  private final PreparedText prepared;
  private final List<@Nullable Object> values;
  private final ResultFormats formats;
  private final boolean held;
  private @Nullable Result result;
  private @Nullable RowWriter writer;
  private @Nullable Batch batch;
  private int row;
  private boolean done;

  /** A portal that has not run. */
  Portal(PreparedText prepared, List<@Nullable Object> values, ResultFormats formats) {
    this(prepared, values, formats, false);
  }

  /** A portal that has not run; one that is held outlives its transaction. */
  Portal(
      PreparedText prepared, List<@Nullable Object> values, ResultFormats formats, boolean held) {
    this.prepared = prepared;
    this.values = values;
    this.formats = formats;
    this.held = held;
  }

  /** Whether it outlives its transaction. */
  boolean isHeld() {
    return held;
  }

  /** The values of the statement's parameters. */
  List<@Nullable Object> values() {
    return values;
  }

  /** The columns of its rows. */
  List<ResultColumn> columns() {
    return statement().columns();
  }

  /** Like {@link #fetch(long)}, but gives these rows to another writer. */
  long fetchTo(RowWriter other, long most) {
    RowWriter own = writer;
    writer = other;
    try {
      return fetch(most);
    } finally {
      writer = own;
    }
  }

  PreparedText prepared() {
    return prepared;
  }

  ResultFormats formats() {
    return formats;
  }

  /** Whether an earlier fetch has left rows. */
  boolean isSuspended() {
    return result != null;
  }

  /** Whether all of its rows were fetched. */
  boolean isDone() {
    return done;
  }

  /**
   * Answers a lookup by a key without a result of its own.
   *
   * @return the number of rows, or {@link #UNDECIDED}
   */
  int lookUp(ServerOutput out, DatetimeOutput datetimes) {
    PointQuery query = prepared.pointQuery();
    if (query == null) {
      return UNDECIDED;
    }
    prepared.requireColumns(statement().columns());
    @Nullable ColumnVector[] columns = new @Nullable ColumnVector[query.columns().size()];
    int found = query.run(values.toArray(), columns);
    if (found == PointQuery.UNDECIDED) {
      return UNDECIDED;
    }
    done = true;
    if (found == PointQuery.ABSENT) {
      return 0;
    }
    new ResultWriter(out, query.columns(), formats, datetimes).row(present(columns), found);
    return 1;
  }

  private static ColumnVector[] present(@Nullable ColumnVector[] columns) {
    ColumnVector[] present = new ColumnVector[columns.length];
    for (int i = 0; i < columns.length; i++) {
      present[i] = Objects.requireNonNull(columns[i]);
    }
    return present;
  }

  private PreparedStatement statement() {
    return Objects.requireNonNull(prepared.statement());
  }

  /** Runs the statement. */
  Result run(ServerOutput out, DatetimeOutput datetimes, long timeoutMillis) {
    Result opened = statement().execute(values, 0, timeoutMillis);
    result = opened;
    writer = RowWriter.of(statement(), out, opened.columns(), formats, datetimes);
    return opened;
  }

  /** Raises 0A000 unless the running statement has the columns that the client was told. */
  void requireColumns() {
    try {
      prepared.requireColumns(Objects.requireNonNull(result).columns());
    } catch (DatabaseException changed) {
      close();
      done = true;
      throw changed;
    }
  }

  /** Writes what comes before the first row. */
  void begin() {
    Objects.requireNonNull(writer).begin();
  }

  /**
   * Sends the next rows.
   *
   * @param most how many, 0 for all
   * @return how many there were; {@link #isDone} tells whether more are left
   */
  long fetch(long most) {
    Result open = result;
    if (open == null) {
      return 0;
    }
    boolean rows = !open.columns().isEmpty();
    long sent = 0;
    while (!done && (most == 0 || sent < most)) {
      Batch current = batch;
      if (current == null || row == current.size()) {
        current = open.next();
        batch = current;
        row = 0;
      }
      if (current == null) {
        close();
        done = true;
        if (rows) {
          Objects.requireNonNull(writer).end();
        }
      } else {
        int to = most == 0 ? current.size() : (int) Math.min(current.size(), row + most - sent);
        Objects.requireNonNull(writer).rows(current, row, to);
        sent += to - row;
        row = to;
      }
    }
    return sent;
  }

  @Override
  public void close() {
    Result open = result;
    result = null;
    batch = null;
    if (open != null) {
      open.close();
    }
  }
}

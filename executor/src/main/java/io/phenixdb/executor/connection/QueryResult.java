package io.phenixdb.executor.connection;

import io.phenixdb.executor.connection.OpenResults.TransactionBound;
import io.phenixdb.executor.connection.learning.ReturnedRows;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.session.Result;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a running query. One that changes something runs whether or not its rows are read,
 * {@link #runAhead}. It ends when it is exhausted, closed, fails, or when the transaction that it
 * belongs to is rolled back; a commit keeps what is left of its rows. Confined to the session.
 */
final class QueryResult implements Result, TransactionBound {
  /** Rows that may wait for their reader. */
  private static final long MOST_AHEAD = 1_000_000;

  private final RunningStatement statement;
  private final ExecutionContext context;
  private final List<ResultColumn> columns;
  private final PhysicalPlan plan;
  private BatchCursor cursor;
  private RowLimit limit;
  private @Nullable ReturnedRows returned;
  private final Deque<Batch> ahead = new ArrayDeque<>();
  private boolean effective;
  private boolean materialized;
  private boolean reading;
  private volatile boolean ended;
  private boolean transactionEnded;

  /** What went wrong as rows were kept: told when they are read. */
  private @Nullable DatabaseException failure;

  QueryResult(
      RunningStatement statement,
      CompiledPlan plan,
      ExecutionContext context,
      List<ResultColumn> columns,
      long maxRows) {
    this.statement = statement;
    this.context = context;
    this.plan = plan.plan();
    this.cursor = statement.cancellable(() -> plan.open(context));
    this.columns = columns;
    this.limit = new RowLimit(maxRows);
    statement.unit().bind(this);
  }

  /** Has its rows noted for the graphs that learn from them, unless that is null. */
  QueryResult noting(@Nullable ReturnedRows rows) {
    returned = rows;
    return this;
  }

  /** Learns from the rows that were returned so far, and from no later ones. */
  private void learn() {
    if (returned != null) {
      returned.end();
    }
  }

  @Override
  public long updateCount() {
    return -1;
  }

  @Override
  public List<ResultColumn> columns() {
    return columns;
  }

  @Override
  public List<String> warnings() {
    return statement.warnings();
  }

  /**
   * Runs the query now, so that what it changes is there for the next statement. When it gives very
   * many rows, the rest runs as they are read or when the result is closed.
   */
  QueryResult runAhead() {
    effective = true;
    for (long rows = 0; !ended && rows < MOST_AHEAD; ) {
      Batch batch = pull();
      if (batch != null) {
        ahead.add(batch);
        rows += batch.size();
      }
    }
    return this;
  }

  /** Computes the first rows now, while a failure can still run the query again. */
  QueryResult readFirst() {
    if (pull() instanceof Batch batch) {
      ahead.add(batch);
    }
    return this;
  }

  @Override
  public @Nullable Batch next() {
    statement.time().resume();
    Batch waiting = ahead.poll();
    Batch batch = waiting != null ? waiting : pull();
    if (batch != null) {
      statement.time().pause();
      context.memory().pause();
    }
    return batch;
  }

  private @Nullable Batch pull() {
    if (ended) {
      if (transactionEnded) {
        throw new DatabaseException(
            SqlState.INVALID_CURSOR_STATE,
            "the transaction that this result belongs to was rolled back; fetch all rows before"
                + " ROLLBACK");
      }
      if (failure != null) {
        throw failure;
      }
      return null;
    }
    try {
      Batch batch = read();
      if (batch != null) {
        return batch;
      }
    } catch (RuntimeException | Error broken) {
      throw endFailed(broken);
    }
    finish();
    return null;
  }

  private @Nullable Batch read() {
    if (limit.reached()) {
      return null;
    }
    statement.activity().cancellation().check();
    Batch batch;
    reading = true;
    try {
      batch = statement.cancellable(() -> Optional.ofNullable(cursor.next())).orElse(null);
    } finally {
      reading = false;
    }
    if (batch == null) {
      statement.exhausted();
      return null;
    }
    Batch taken = limit.take(batch);
    if (!materialized) {
      statement.addRows(taken.size());
    }
    statement.activity().tell(limit.taken(), -1);
    return returned == null ? taken : returned.take(taken);
  }

  /**
   * A scan that has begun keeps its snapshot, so it continues streaming. Lookups and later scans
   * would not.
   */
  @Override
  public void viewChanges() {
    if (!materialized
        && !reading
        && Effects.readsTables(plan)
        && !(limit.taken() > 0 && Effects.isSingleScan(plan))) {
      materialize();
    }
  }

  @Override
  public void transactionCommits() {
    materialize();
  }

  private void materialize() {
    if (ended || materialized) {
      return;
    }
    statement.time().resume();
    try {
      learn();
      MaterializedRows rows =
          new MaterializedRows(this, columns.stream().map(ResultColumn::type).toList(), context);
      for (Batch batch = read(); batch != null; batch = read()) {
        rows.add(batch);
      }
      cursor.close();
      returned = null;
      cursor = rows.read();
      materialized = true;
      limit = new RowLimit(0);
    } catch (RuntimeException | Error broken) {
      failure = endFailed(broken);
    }
  }

  @Override
  public void close() {
    statement.time().resume();
    ahead.clear();
    while (effective && !ended) {
      pull();
    }
    finish();
  }

  /** True for the first caller: the reader, or a thread that ends the session meanwhile. */
  private synchronized boolean markEnded() {
    boolean first = !ended;
    ended = true;
    return first;
  }

  private void finish() {
    if (!markEnded()) {
      return;
    }
    statement.unit().unbind(this);
    try {
      cursor.close();
      learn();
    } catch (RuntimeException | Error broken) {
      throw statement.failed(broken);
    }
    statement.succeeded();
  }

  @Override
  public void transactionEnded() {
    if (!ended) {
      returned = null;
      finish();
      transactionEnded = true;
    }
  }

  private DatabaseException endFailed(Throwable broken) {
    ended = true;
    statement.unit().unbind(this);
    try {
      cursor.close();
    } catch (RuntimeException | Error second) {
      broken.addSuppressed(second);
    }
    return statement.failed(broken);
  }
}

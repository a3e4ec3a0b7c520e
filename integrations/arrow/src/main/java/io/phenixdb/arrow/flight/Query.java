package io.phenixdb.arrow.flight;

import io.grpc.Context;
import io.phenixdb.arrow.format.RecordBatches;
import io.phenixdb.executor.session.Result;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.arrow.flight.FlightProducer.ServerStreamListener;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/** The query behind a ticket. It is fetched once, and any thread may cancel it. */
final class Query {
  /** A client that reads nothing for this long loses its stream, as on the other ports. */
  private static final long STALLED_SECONDS = 30;

  private final FlightSession session;
  private final FlightSession.Prepared prepared;
  private final boolean ownsStatement;
  private final AtomicBoolean taken = new AtomicBoolean();
  private final Semaphore wakeUp = new Semaphore(0);
  private volatile boolean cancelled;
  private volatile @Nullable Context call;

  /**
   * A query that runs once for each row of parameters.
   *
   * @param ownsStatement whether the statement is closed with the query
   */
  Query(FlightSession session, FlightSession.Prepared prepared, boolean ownsStatement) {
    this.session = session;
    this.prepared = prepared;
    this.ownsStatement = ownsStatement;
  }

  void cancel() {
    cancelled = true;
    wakeUp.release();
    if (call instanceof Context running) {
      session.cancel(running);
    }
  }

  /** Releases a query whose fetch has not begun. */
  void discard() {
    if (taken.compareAndSet(false, true)) {
      closeStatement();
    }
  }

  private void closeStatement() {
    if (ownsStatement) {
      session.run(_ -> prepared.statement().close());
    }
  }

  /** Connects the query with its call. gRPC takes the handlers only on the call's own thread. */
  void attach(ServerStreamListener client) {
    if (!taken.compareAndSet(false, true)) {
      throw new DatabaseException(SqlState.INVALID_STATEMENT_NAME, "a ticket can be fetched once");
    }
    call = Context.current();
    client.setOnReadyHandler(wakeUp::release);
    client.setOnCancelHandler(this::cancel);
  }

  /** Sends all rows, no faster than the client reads them. */
  void send(ServerStreamListener client, BufferAllocator allocator) throws InterruptedException {
    try (Rows rows = new Rows();
        RecordBatches batches =
            new RecordBatches(rows.start(), rows::next, session.values(), allocator)) {
      client.start(batches.root());
      while (batches.next()) {
        while (!cancelled && !client.isReady()) {
          if (!wakeUp.tryAcquire(STALLED_SECONDS, TimeUnit.SECONDS)) {
            throw new DatabaseException(
                SqlState.CONNECTION_FAILURE,
                "the client has read nothing for " + STALLED_SECONDS + " seconds");
          }
        }
        requireWanted();
        client.putNext();
      }
    }
  }

  private void requireWanted() {
    if (cancelled) {
      throw FlightErrors.cancelled();
    }
  }

  /** The results of all executions, one after the other. */
  private final class Rows implements AutoCloseable {
    private final Iterator<List<@Nullable Object>> parameters = prepared.parameters().iterator();
    private List<ResultColumn> columns = List.of();
    private @Nullable Result result;

    List<ResultColumn> start() {
      columns =
          session.call(
              _ -> parameters.hasNext() ? execute().columns() : prepared.statement().columns());
      return columns;
    }

    private Result execute() {
      requireWanted();
      result =
          prepared.statement().execute(parameters.next(), 0, session.limits().statementMillis());
      return result;
    }

    @Nullable Batch next() {
      return session.<@Nullable Batch>call(_ -> {
        while (result != null) {
          requireWanted();
          if (result.next() instanceof Batch batch) {
            return batch;
          }
          result.close();
          result = null;
          if (parameters.hasNext() && !execute().columns().equals(columns)) {
            throw new DatabaseException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "the rows of parameters give results of different types; cast the parameters");
          }
        }
        return null;
      });
    }

    @Override
    public void close() {
      session.run(_ -> {
        if (result != null) {
          result.close();
        }
      });
      closeStatement();
    }
  }
}

package io.phenixdb.arrow.flight;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.phenixdb.executor.connection.DeferredStatement;
import io.phenixdb.executor.session.Caller;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.server.spi.FlightProvider;
import io.phenixdb.server.spi.HeaderLogin;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A session with the prepared statements, tickets and transaction that its client holds handles of.
 * Thread-safe: calls take turns at the engine's session.
 */
final class FlightSession implements AutoCloseable {
  /** Tickets that are never fetched are dropped, oldest first. */
  private static final int MAX_TICKETS = 256;

  /** The parameters of a statement that has none. */
  static final List<List<@Nullable Object>> NO_PARAMETERS = List.of(List.of());

  private final Supplier<FlightProvider.Limits> limits;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<ByteString, Prepared> prepared = new HashMap<>();
  private final Map<ByteString, Query> tickets = new ConcurrentHashMap<>();
  private final Deque<ByteString> ticketOrder = new ArrayDeque<>();
  private volatile HeaderLogin.Client client;
  private volatile Session session;
  private volatile @Nullable Object active;
  private ByteString transaction = ByteString.EMPTY;

  /** A prepared statement with the rows of parameters that were bound last. */
  record Prepared(PreparedStatement statement, List<List<@Nullable Object>> parameters) {}

  FlightSession(HeaderLogin.Client client, Supplier<FlightProvider.Limits> limits) {
    this.client = client;
    this.limits = limits;
    this.session = client.connect();
  }

  static ByteString newHandle() {
    return ByteString.copyFromUtf8(UUID.randomUUID().toString());
  }

  /** Uses the engine's session. Cancelling the current gRPC call cancels the work. */
  <T extends @Nullable Object> T call(Function<Session, T> work) {
    Context call = Context.current();
    Context.CancellationListener cancel = _ -> cancel(call);
    lock.lock();
    try {
      if (lock.getHoldCount() > 1) {
        return work.apply(session);
      }
      session.beginRequest();
      active = call;
      call.addListener(cancel, Runnable::run);
      try {
        return Caller.callAs(this, () -> CallInterceptor.inSlot(() -> work.apply(session)));
      } finally {
        call.removeListener(cancel);
        synchronized (this) {
          active = null;
        }
      }
    } finally {
      lock.unlock();
    }
  }

  void run(Consumer<Session> work) {
    var _ =
        call(engine -> {
          work.accept(engine);
          return true;
        });
  }

  /** Cancels the engine's work if it is done for the given call. */
  synchronized void cancel(Context call) {
    if (call.equals(active)) {
      session.cancelRequest();
    }
  }

  Database database() {
    return client.database();
  }

  FlightProvider.Limits limits() {
    return limits.get();
  }

  ValueConversion values() {
    return call(engine -> database().values().in(DatetimeInput.in(engine.zone())));
  }

  /** Moves to another database; 25001 while a transaction or a statement is open. */
  void use(String database) {
    run(engine -> {
      if (database.equals(database().name())) {
        return;
      }
      if (!transaction.isEmpty()
          || engine.inTransaction()
          || !prepared.isEmpty()
          || !tickets.isEmpty()) {
        throw new DatabaseException(
            SqlState.ACTIVE_TRANSACTION,
            "the catalog cannot change while a transaction or a statement is open");
      }
      HeaderLogin.Client moved = client.in(database);
      session = moved.connect();
      client = moved;
      engine.close();
    });
  }

  /** Runs a statement to its end; returns the number of rows that it changed. */
  long update(String sql) {
    return call(engine -> {
      try (PreparedStatement statement =
          engine.prepare(sql, Preparation.once(limits().statementMillis()))) {
        return update(statement, NO_PARAMETERS);
      }
    });
  }

  /** Runs a statement for each row of parameters; all executions take effect, or none. */
  long update(PreparedStatement statement, List<List<@Nullable Object>> parameters) {
    if (parameters.size() != 1) {
      return atomically(() ->
          Arrays.stream(statement.executeBatch(parameters)).map(count -> Math.max(0, count)).sum());
    }
    return call(_ -> {
      try (Result result =
          statement.execute(parameters.getFirst(), 0, limits().statementMillis())) {
        return Math.max(0, result.updateCount());
      }
    });
  }

  /** Does several things as one: in a transaction, or below a savepoint of the open one. */
  long atomically(Supplier<Long> work) {
    return call(engine -> {
      boolean own = engine.autoCommit() && !engine.inTransaction();
      String savepoint = newHandle().toStringUtf8();
      if (own) {
        engine.setAutoCommit(false);
      } else {
        engine.savepoint(savepoint);
      }
      boolean done = false;
      try {
        long count = work.get();
        done = true;
        return count;
      } finally {
        if (own) {
          finish(engine, done);
        } else if (engine.isOpen() && engine.inTransaction()) {
          if (!done) {
            engine.rollbackToSavepoint(savepoint);
          }
          engine.releaseSavepoint(savepoint);
        }
      }
    });
  }

  private static void finish(Session engine, boolean commit) {
    try {
      if (commit) {
        engine.commit();
      }
    } finally {
      if (engine.isOpen()) {
        engine.rollback();
        engine.setAutoCommit(true);
      }
    }
  }

  ByteString begin() {
    return call(engine -> {
      if (!transaction.isEmpty() || engine.inTransaction()) {
        throw new DatabaseException(
            SqlState.ACTIVE_TRANSACTION, "the session already has an open transaction");
      }
      engine.setAutoCommit(false);
      transaction = newHandle();
      return transaction;
    });
  }

  void end(ByteString id, boolean commit) {
    run(engine -> {
      requireTransaction(id);
      transaction = ByteString.EMPTY;
      finish(engine, commit);
    });
  }

  /** Requires the id of the open transaction, or an empty id if none is open. */
  void requireTransaction(ByteString id) {
    if (!call(_ -> id.equals(transaction))) {
      throw id.isEmpty()
          ? new DatabaseException(
              SqlState.ACTIVE_TRANSACTION,
              "the session has an open transaction; send its id with the statement")
          : new DatabaseException(
              SqlState.NO_ACTIVE_TRANSACTION, "the session has no open transaction with this id");
    }
  }

  ByteString prepare(String sql) {
    return call(engine -> {
      if (prepared.size() >= limits().statements()) {
        throw new DatabaseException(
            SqlState.CONFIGURATION_LIMIT_EXCEEDED,
            "the session has " + prepared.size() + " prepared statements, the limit; close some");
      }
      ByteString handle = newHandle();
      prepared.put(
          handle,
          new Prepared(
              DeferredStatement.prepare(
                  engine,
                  sql,
                  Preparation.repeated(GeneratedKeys.NONE, limits().statementMillis())),
              NO_PARAMETERS));
      return handle;
    });
  }

  Prepared prepared(ByteString handle) {
    if (call(_ -> prepared.get(handle)) instanceof Prepared found) {
      return found;
    }
    throw new DatabaseException(
        SqlState.INVALID_STATEMENT_NAME, "the session has no prepared statement with this handle");
  }

  void bind(ByteString handle, List<List<@Nullable Object>> parameters) {
    run(_ -> prepared.put(handle, new Prepared(prepared(handle).statement(), parameters)));
  }

  void closePrepared(ByteString handle) {
    run(_ -> {
      if (prepared.remove(handle) instanceof Prepared found) {
        found.statement().close();
      }
    });
  }

  /** Keeps a query until it is fetched or cancelled; returns its handle. */
  ByteString addTicket(Query query) {
    return call(_ -> {
      ticketOrder.removeIf(handle -> !tickets.containsKey(handle));
      if (ticketOrder.size() >= MAX_TICKETS
          && tickets.remove(ticketOrder.removeFirst()) instanceof Query oldest) {
        oldest.discard();
      }
      ByteString handle = newHandle();
      tickets.put(handle, query);
      ticketOrder.addLast(handle);
      return handle;
    });
  }

  /**
   * The query of a ticket. It does not wait for the session, so that a running query can be
   * cancelled.
   */
  Query ticket(ByteString handle) {
    if (tickets.get(handle) instanceof Query query) {
      return query;
    }
    throw new DatabaseException(
        SqlState.INVALID_STATEMENT_NAME,
        "the session has no such ticket; a ticket can be fetched once");
  }

  void removeTicket(ByteString handle) {
    tickets.remove(handle);
  }

  boolean isOpen() {
    return session.isOpen();
  }

  /** Cancels what runs, and rolls back. */
  @Override
  public void close() {
    session.cancelRequest();
    session.close();
  }
}

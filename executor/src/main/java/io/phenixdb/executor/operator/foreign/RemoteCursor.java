package io.phenixdb.executor.operator.foreign;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.planner.catalog.foreign.ForeignLogin;
import io.phenixdb.planner.catalog.foreign.ForeignOption;
import io.phenixdb.planner.catalog.foreign.SourceDialect;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The streamed result of a remote query. When its connection is needed for something else, the rest
 * of its rows go to work memory and a temporary file. The monitor of its transaction guards it.
 */
final class RemoteCursor implements BatchCursor {
  private final PhysicalPlan.ForeignScan plan;
  private final List<Argument> arguments;
  private final RemoteTransaction transaction;
  private final ExecutionContext context;
  private final String action;
  private @Nullable PreparedStatement statement;
  private @Nullable ResultReader reader;
  private @Nullable MaterializedRows spooled;
  private @Nullable BatchCursor spooledRows;
  private @Nullable DatabaseException failure;
  private boolean started;

  /** The value of a parameter in layout form. */
  record Argument(DataType type, @Nullable Object value) {}

  RemoteCursor(
      PhysicalPlan.ForeignScan plan,
      List<Argument> arguments,
      RemoteTransaction transaction,
      ExecutionContext context) {
    this.plan = plan;
    this.arguments = arguments;
    this.transaction = transaction;
    this.context = context;
    this.action =
        "read foreign table "
            + plan.query().tables().stream()
                .map(table -> table.name().toString())
                .distinct()
                .collect(joining(", "));
  }

  @Override
  public @Nullable Batch next() {
    context.checkCancelled();
    synchronized (transaction) {
      if (failure != null) {
        throw failure;
      }
      return spooledRows != null ? spooledRows.next() : fetch();
    }
  }

  private @Nullable Batch fetch() {
    Batch batch = null;
    try {
      if (!started) {
        started = true;
        transaction.beginRead(this, action, context::checkCancelled);
        reader = transaction.read(action, context::checkCancelled, this::execute);
      }
      if (reader instanceof ResultReader rows) {
        batch =
            transaction.read(
                action,
                context::checkCancelled,
                _ -> {
                  transaction.connection().running(requireNonNull(statement));
                  return rows.next();
                });
      }
    } finally {
      if (batch == null || batch.size() == 0 || requireNonNull(reader).isExhausted()) {
        release();
      }
    }
    return batch == null || batch.size() == 0 ? null : batch;
  }

  private ResultReader execute(Connection connection) throws SQLException {
    ForeignLogin login = transaction.login();
    PreparedStatement query = connection.prepareStatement(plan.query().sql());
    statement = query;
    // MySQL's own driver streams for this size alone.
    query.setFetchSize(
        login.server().url().startsWith("jdbc:mysql:")
            ? Integer.MIN_VALUE
            : ForeignOption.FETCH_SIZE.number(login.server().options(), Batch.TARGET_ROWS));
    ValueBinder binder = new ValueBinder(login.dialect());
    for (int i = 0; i < arguments.size(); i++) {
      try {
        binder.bind(query, i + 1, arguments.get(i).type(), arguments.get(i).value());
      } catch (DatabaseException e) {
        throw new DatabaseException(e.state(), "cannot " + action + ": " + e.getMessage(), e);
      }
    }
    transaction.connection().running(query);
    return new ResultReader(plan, query.executeQuery(), context);
  }

  /** Reads the rest of the rows now. An error is kept for the cursor's own statement. */
  void spool() {
    MaterializedRows rows = new MaterializedRows(plan, PlanColumn.types(plan.columns()), context);
    spooled = rows;
    try {
      for (Batch batch = fetch(); batch != null; batch = fetch()) {
        context.checkCancelled();
        rows.add(batch);
      }
      spooledRows = rows.read();
    } catch (DatabaseException e) {
      failure = e;
      release();
    }
  }

  /** The transaction ends before the last row was read. */
  void abandon() {
    failure =
        new DatabaseException(
            SqlState.INVALID_CURSOR_STATE, "cannot " + action + ": the transaction has ended");
    release();
  }

  /** Closes the remote statement. MySQL would send all other rows first, so it is cancelled. */
  private void release() {
    PreparedStatement open = statement;
    boolean streaming =
        reader != null
            && !reader.isExhausted()
            && transaction.login().dialect() == SourceDialect.MYSQL;
    statement = null;
    reader = null;
    transaction.endRead(this);
    if (open == null) {
      return;
    }
    try {
      transaction
          .connection()
          .cleanUp(
              action,
              _ -> {
                try (open) {
                  if (streaming) {
                    open.cancel();
                  }
                }
              });
    } catch (DatabaseException expected) {
      // A cancelled query reports that; a broken connection fails at its next use.
    }
  }

  @Override
  public void close() {
    synchronized (transaction) {
      started = true;
      release();
      if (spooledRows != null) {
        spooledRows.close();
      }
      if (spooled != null) {
        spooled.close();
      }
    }
  }
}

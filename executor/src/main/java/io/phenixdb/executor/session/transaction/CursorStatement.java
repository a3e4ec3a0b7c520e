package io.phenixdb.executor.session.transaction;

import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A prepared DECLARE, FETCH, MOVE or CLOSE. It runs on the client's node, wherever the cursor's
 * query runs. Confined to the session.
 */
public final class CursorStatement implements PreparedStatement {
  /** The tag of FETCH, whose columns are those of the cursor at the time. */
  public static final String FETCH = "FETCH";

  /** The tag of MOVE. */
  public static final String MOVE = "MOVE";

  private final TransactionalSession session;
  private final Cursors cursors;
  private final String sql;
  private final Preparation how;
  private final CursorCommand command;

  /** The query of a DECLARE. */
  private final @Nullable PreparedStatement query;

  private record Query(
      PreparedStatement statement, List<? extends @Nullable Object> values, String declaration)
      implements Cursor.Source {}

  CursorStatement(
      TransactionalSession session, String sql, CursorCommand command, Preparation how) {
    this.session = session;
    this.cursors = session.transaction().cursors();
    this.sql = sql;
    this.how = how;
    this.command = command;
    this.query =
        command instanceof CursorCommand.Declare declare
            ? session.plan(declare.query(), how)
            : null;
    if (query != null && !query.returnsRows()) {
      query.close();
      throw new DatabaseException(SqlState.SYNTAX_ERROR, "DECLARE CURSOR needs a query after FOR");
    }
  }

  @Override
  public String sql() {
    return sql;
  }

  @Override
  public String tag() {
    return switch (command) {
      case CursorCommand.Declare _ -> "DECLARE CURSOR";
      case CursorCommand.Fetch fetch -> fetch.move() ? MOVE : FETCH;
      case CursorCommand.Close close -> close.name() == null ? "CLOSE CURSOR ALL" : "CLOSE CURSOR";
    };
  }

  @Override
  public List<DataType> parameters() {
    return query == null ? List.of() : query.parameters();
  }

  @Override
  public List<ResultColumn> columns() {
    if (isForLeader()) {
      try (PreparedStatement remote = session.plan(sql, how)) {
        return remote.columns();
      }
    }
    return command instanceof CursorCommand.Fetch fetch
            && !fetch.move()
            && cursors.find(fetch.name()) instanceof Cursor cursor
        ? cursor.columns()
        : List.of();
  }

  @Override
  public boolean returnsRows() {
    return tag().equals(FETCH);
  }

  @Override
  public Result execute(
      List<? extends @Nullable Object> parameters, long maxRows, long timeoutMillis) {
    session.transaction().requireNotAborted();
    if (isForLeader()) {
      try (PreparedStatement remote = session.plan(sql, how)) {
        return remote.execute(parameters, maxRows, timeoutMillis);
      }
    }
    return switch (command) {
      case CursorCommand.Declare declare -> {
        declare(declare, parameters, timeoutMillis);
        yield new Count(0);
      }
      case CursorCommand.Fetch fetch -> fetch(fetch, maxRows, timeoutMillis);
      case CursorCommand.Close close -> {
        if (close.name() instanceof String name) {
          var _ = cursors.get(name);
          cursors.close(name);
        } else {
          cursors.closeAll();
        }
        yield new Count(0);
      }
    };
  }

  /** Whether the cursor can only be one that a routine has opened on the leader. */
  private boolean isForLeader() {
    String name =
        switch (command) {
          case CursorCommand.Declare _ -> null;
          case CursorCommand.Fetch fetch -> fetch.name();
          case CursorCommand.Close close -> close.name();
        };
    return name != null && cursors.find(name) == null && session.isForwarded();
  }

  private void declare(
      CursorCommand.Declare declare, List<? extends @Nullable Object> values, long timeoutMillis) {
    if (session.inTransaction() || !session.autoCommit()) {
      open(declare, values, timeoutMillis);
      return;
    }
    if (!declare.hold()) {
      throw new DatabaseException(
          SqlState.NO_ACTIVE_TRANSACTION,
          "DECLARE CURSOR can only be used in transaction blocks: BEGIN first, or declare it WITH HOLD");
    }
    // The commit computes the rows, so that they do not depend on later settings.
    try (PreparedStatement begin = session.prepareOnce("BEGIN")) {
      begin.execute(List.of(), 0, 0).close();
    }
    try {
      open(declare, values, timeoutMillis);
    } catch (RuntimeException | Error failure) {
      session.rollback();
      throw failure;
    }
    session.commit();
  }

  private void open(
      CursorCommand.Declare declare, List<? extends @Nullable Object> values, long timeoutMillis) {
    Boolean scroll = declare.scroll();
    Cursor cursor =
        new Cursor(
            new Query(Objects.requireNonNull(query), values, sql),
            Boolean.FALSE.equals(scroll) ? null : new PassedRows(scroll != null, cursors));
    cursors.add(declare.name(), cursor, declare.hold());
    try {
      if (declare.hold()) {
        cursor.execute(timeoutMillis);
      } else {
        cursor.open(timeoutMillis);
      }
    } catch (RuntimeException | Error failure) {
      cursors.close(declare.name());
      throw failure;
    }
  }

  private Result fetch(CursorCommand.Fetch fetch, long maxRows, long timeoutMillis) {
    Cursor cursor = cursors.get(fetch.name());
    if (!cursor.hasRun()) { // A portal that is bound, but not executed.
      if (cursor.isExecuting() || !cursor.source().statement().returnsRows()) {
        throw new DatabaseException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "portal \"" + fetch.name() + "\" has no rows to fetch");
      }
      cursor.execute(timeoutMillis);
    }
    cursor.completeFetch();
    long steps = cursor.seek(fetch.direction(), fetch.rows());
    return fetch.move()
        ? new Count(cursor.skip(steps))
        : cursor.fetch(maxRows > 0 ? Math.clamp(steps, -maxRows, maxRows) : steps);
  }

  @Override
  public long[] executeBatch(List<? extends List<? extends @Nullable Object>> parameterLists) {
    throw new DatabaseException(SqlState.FEATURE_NOT_SUPPORTED, tag() + " cannot run in a batch");
  }

  @Override
  public void close() {
    if (query != null) {
      query.close();
    }
  }

  /** A result without rows. */
  private record Count(long updateCount) implements Result {
    @Override
    public List<ResultColumn> columns() {
      return List.of();
    }

    @Override
    public List<String> warnings() {
      return List.of();
    }

    @Override
    public @Nullable Batch next() {
      return null;
    }

    @Override
    public void close() {}
  }
}

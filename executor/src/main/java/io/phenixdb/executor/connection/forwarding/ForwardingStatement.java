package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.connection.LeaderNeed;
import io.phenixdb.executor.session.BatchFailure;
import io.phenixdb.executor.session.PointQuery;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A statement of a {@link ForwardingSession}. It is prepared on each node where it first has to
 * run. Confined to the session.
 */
final class ForwardingStatement implements PreparedStatement {
  private final ForwardingSession session;
  private final Route route;
  private final Request.Prepare text;
  private @Nullable PreparedStatement local;

  /** What the leader has said of it, while that is newer than the local plan. */
  private Reply.@Nullable Described described;

  /** Whether the leader may have it. */
  private boolean sent;

  private boolean closed;

  ForwardingStatement(ForwardingSession session, Request.Prepare text) {
    this.session = session;
    this.route = session.route();
    this.text = text;
    if (route.returnToLocal()) {
      var unused = prepareLocally();
    } else {
      describeOnLeader();
    }
  }

  @Override
  public void refresh() {
    session.lockedRun(() -> {
      if (!closed && route.returnToLocal()) {
        prepareLocally().refresh();
      } else if (!closed && returnsRows()) {
        describeOnLeader();
      }
    });
  }

  @Nullable PreparedStatement local() {
    return local;
  }

  private void describeOnLeader() {
    try {
      described = (Reply.Described) call(text, new ByteWriter(0), false).answer();
    } catch (Route.NoLeader e) {
      throw e.refusal();
    }
  }

  private PreparedStatement prepareLocally() {
    if (local == null) {
      try {
        local = text.in(session.local());
      } catch (DatabaseException e) {
        // Another session may just have created on the leader what is missing here.
        if (!mayComeOfLag(e) || !route.mayForward() || !route.tryCatchUp()) {
          throw e;
        }
        local = text.in(session.local());
      }
    }
    described = null;
    return local;
  }

  private static boolean mayComeOfLag(DatabaseException e) {
    return e.state() == SqlState.INVALID_SCHEMA_NAME
        || (e.state().code().startsWith("42") && e.state() != SqlState.SYNTAX_ERROR);
  }

  private Route.Answered call(Request.Call call, ByteWriter attached, boolean mayCommit)
      throws Route.NoLeader {
    sent = true;
    return route.call(call, attached, mayCommit);
  }

  /** Runs it here, or on the leader if it belongs there or this node refuses it as a write. */
  private <T> T run(Function<PreparedStatement, T> here, LeaderTransaction.Call<T> there) {
    if (closed) {
      throw new DatabaseException(
          SqlState.INVALID_CURSOR_STATE, "the prepared statement is closed; prepare it again");
    }
    PreparedStatement statement = route.returnToLocal() ? prepareLocally() : null;
    LeaderNeed need =
        statement == null
            ? LeaderNeed.REQUIRED
            : route.mayForward() ? LeaderNeed.of(session.local(), statement) : LeaderNeed.NONE;
    if (statement != null && need == LeaderNeed.NONE) {
      try {
        return runHere(here, statement);
      } catch (DatabaseException e) {
        if (e.state() != SqlState.READ_ONLY_TRANSACTION
            || !route.mayForward()
            || session.local().readOnly()) {
          throw e;
        }
      }
    }
    try {
      return session.onLeader().execute(this, there);
    } catch (Route.NoLeader e) {
      // This node may have been elected meanwhile.
      if (statement == null || (need != LeaderNeed.PREFERRED && route.mayForward())) {
        throw e.refusal();
      }
      return runHere(here, statement);
    }
  }

  private <T> T runHere(Function<PreparedStatement, T> here, PreparedStatement statement) {
    route.readOwnWrites();
    return here.apply(statement);
  }

  private boolean mayCommit() {
    return StatementTag.commits(tag())
        || tag().equals(StatementTag.COMMIT_PREPARED)
        || tag().equals(StatementTag.ROLLBACK_PREPARED)
        || (session.autoCommit() && !session.inTransaction() && !tag().equals(StatementTag.BEGIN));
  }

  @Override
  public Result execute(
      List<? extends @Nullable Object> parameters, long maxRows, long timeoutMillis) {
    return session.locked(() ->
        run(
            statement -> statement.execute(parameters, maxRows, timeoutMillis),
            () -> {
              ByteWriter attached = new ByteWriter(64);
              ParameterCodec.write(parameters, parameters(), session.values(), attached);
              long resultId = session.newId();
              Route.Answered first =
                  call(
                      new Request.Execute(text, resultId, maxRows, timeoutMillis),
                      attached,
                      mayCommit());
              return new ForwardedResult(session, resultId, first);
            }));
  }

  @Override
  public long[] executeBatch(List<? extends List<? extends @Nullable Object>> parameterLists) {
    return session.locked(() ->
        run(
            statement -> statement.executeBatch(parameterLists),
            () -> forwardBatch(parameterLists)));
  }

  /** In a cluster, the lists always run one by one. */
  @Override
  public @Nullable Result insertTogether(
      List<? extends List<? extends @Nullable Object>> parameterLists, long timeoutMillis) {
    return null;
  }

  private long[] forwardBatch(List<? extends List<? extends @Nullable Object>> lists)
      throws Route.NoLeader {
    ByteWriter attached = new ByteWriter(1024);
    List<DataType> types = parameters();
    ValueConversion conversion = session.values();
    lists.forEach(values -> ParameterCodec.write(values, types, conversion, attached));
    Reply.Counts answer =
        (Reply.Counts) call(new Request.ExecuteBatch(text), attached, mayCommit()).answer();
    long[] counts = answer.counts().stream().mapToLong(Long::longValue).toArray();
    if (answer.failure() instanceof Reply.Failed failure) {
      throw new BatchFailure(counts, failure.exception());
    }
    return counts;
  }

  private Reply.Described description() {
    return described == null ? Reply.Described.of(Objects.requireNonNull(local)) : described;
  }

  @Override
  public String sql() {
    return local == null ? text.sql() : local.sql();
  }

  /** The leader's description lacks the number, which the text formats of COPY do not need. */
  @Override
  public int recordFields() {
    return local == null ? 1 : local.recordFields();
  }

  @Override
  public String tag() {
    return description().tag();
  }

  @Override
  public List<DataType> parameters() {
    return description().parameters();
  }

  @Override
  public List<ResultColumn> columns() {
    return description().columns();
  }

  @Override
  public List<ResultColumn> columns(List<? extends @Nullable Object> parameters) {
    return local == null || described != null ? columns() : local.columns(parameters);
  }

  @Override
  public boolean returnsRows() {
    return description().returnsRows() || !columns().isEmpty();
  }

  @Override
  public @Nullable PointQuery pointQuery() {
    PointQuery query = local == null ? null : local.pointQuery();
    return query == null ? null : new SettledQuery(query, route);
  }

  /** The short way to a row, which is open while this node has all that the session has done. */
  private record SettledQuery(PointQuery query, Route route) implements PointQuery {
    @Override
    public List<ResultColumn> columns() {
      return query.columns();
    }

    @Override
    public int run(@Nullable Object[] values, @Nullable ColumnVector[] columns) {
      return route.isSettled() ? query.run(values, columns) : UNDECIDED;
    }
  }

  @Override
  public void close() {
    closed = true;
    if (local != null) {
      local.close();
    }
    if (sent) {
      route.forget(text.id());
    }
  }
}

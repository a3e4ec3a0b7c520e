package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.connection.SessionState;
import io.phenixdb.executor.expression.notification.Notification;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leader's reply to a forwarded request. The components are the members of a message: renaming
 * one changes the protocol.
 *
 * @param status after the call; null in what is no answer to one
 * @param state of the session when the call has changed it, else null
 */
record Reply(Answer answer, @Nullable Status status, @Nullable SessionState state) {
  /**
   * How the session on the leader stands.
   *
   * @param boundToNode as {@link LeaderNeed#isBoundToNode}
   * @param catalogVersion the latest that the leader has committed
   */
  record Status(
      boolean open,
      boolean inTransaction,
      boolean boundToNode,
      IsolationLevel isolation,
      boolean readOnly,
      String schema,
      String zone,
      long catalogVersion) {
    /** Whether the next statement must run on the leader too. */
    boolean holdsSession() {
      return inTransaction || boundToNode;
    }
  }

  sealed interface Answer {}

  /** Unasked, on a channel for reports: the follower is to close and drain its transaction gate. */
  record CloseGate(long round) implements Answer {}

  /** It is to open the gate again, once its snapshots contain the leader's clock. */
  record OpenGate(long clock) implements Answer {}

  /** The call has succeeded; the value is that of a setting, or empty. */
  record Done(String value) implements Answer {}

  /**
   * A prepared statement.
   *
   * @param returnsRows whether it has a result, which may be one without columns
   */
  record Described(
      String tag, List<DataType> parameters, List<ResultColumn> columns, boolean returnsRows)
      implements Answer {
    static Described of(PreparedStatement statement) {
      return new Described(
          statement.tag(), statement.parameters(), statement.columns(), statement.returnsRows());
    }
  }

  /**
   * A result, or the next part of one. Its rows are attached.
   *
   * @param more whether further rows can be fetched
   */
  record Rows(long updateCount, List<ResultColumn> columns, List<String> warnings, boolean more)
      implements Answer {}

  /** The update counts of a batch, and the failure of the statement after them, if any. */
  record Counts(List<Long> counts, @Nullable Failed failure) implements Answer {}

  /** The call has failed. */
  record Failed(
      SqlState state,
      String message,
      int line,
      int column,
      @Nullable String hint,
      @Nullable ErrorSubject subject,
      @Nullable String code,
      @Nullable String detail,
      @Nullable String dataType,
      @Nullable String context)
      implements Answer {
    static Failed of(DatabaseException e) {
      return new Failed(
          e.state(),
          String.valueOf(e.getMessage()),
          e.line(),
          e.column(),
          e.hint(),
          e.subject(),
          e.code(),
          e.detail(),
          e.dataType(),
          e.context());
    }

    DatabaseException exception() {
      DatabaseException e =
          new DatabaseException(state, message, line, column, hint, null)
              .raised(code == null ? state.code() : code, detail)
              .ofType(dataType)
              .within(context);
      return subject == null ? e : e.about(subject);
    }
  }

  /** Nothing was done, because this node does not lead. */
  record NotLeader() implements Answer {}

  /**
   * A running COPY wants more rows from the client.
   *
   * @param types of the columns of binary rows; none for text
   */
  record CopyWanted(int fields, List<DataType> types) implements Answer {}

  /** What has arrived on the channels that the session listens to; comes at any time. */
  record Notified(List<Notification> notifications) implements Answer {}
}

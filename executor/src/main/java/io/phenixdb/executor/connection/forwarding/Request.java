package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.connection.SessionState;
import io.phenixdb.executor.monitor.workload.StatementReport;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.IsolationLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request that a follower forwards to its session on the leader. The components are the members
 * of a message: renaming one changes the protocol.
 *
 * @param state to take over first; null when the leader has it
 * @param closed statements and results that are no longer needed
 */
record Request(Call call, @Nullable SessionState state, List<Long> closed) {
  /** Of the protocol. */
  static final int VERSION = 1;

  /** Of a session with a token, so that a leader that would ignore its limits refuses it. */
  static final int TOKEN_VERSION = 2;

  /** Of a channel for {@link Report}s, so that a leader that cannot read them refuses it. */
  static final int REPORT_VERSION = 3;

  /** A request that is a call alone. */
  Request(Call call) {
    this(call, null, List.of());
  }

  sealed interface Call {}

  /**
   * The first call.
   *
   * @param user whom the follower has authenticated
   * @param takesNotifications whether they are sent as they arrive
   * @param sendsCopyRows whether its client can send rows while COPY runs
   * @param posixOffsets always true; it makes a leader of release 0.5.0 follow PostgreSQL's rules
   * @param token that the user has logged in with, or null
   */
  record Open(
      int version,
      String user,
      boolean takesNotifications,
      boolean sendsCopyRows,
      boolean posixOffsets,
      Identity.@Nullable Token token,
      boolean trusted)
      implements Call {}

  /** Prepares a statement under a number of the follower's choice; see {@link Preparation}. */
  record Prepare(
      long id,
      String sql,
      boolean once,
      GeneratedKeys keys,
      List<Declared> declared,
      long timeoutMillis)
      implements Call {
    static Prepare of(long id, String sql, Preparation how) {
      List<Declared> declared = new ArrayList<>();
      how.declaredTypes().forEach((index, type) -> declared.add(new Declared(index, type)));
      return new Prepare(id, sql, how.once(), how.generatedKeys(), declared, how.timeoutMillis());
    }

    PreparedStatement in(Session session) {
      Map<Integer, DataType> types = new HashMap<>();
      declared.forEach(parameter -> types.put(parameter.index(), parameter.type()));
      return session.prepare(sql, new Preparation(once, keys, types, timeoutMillis));
    }
  }

  /** The type that the client gives a parameter. */
  record Declared(int index, DataType type) {}

  /** Runs a statement, which is prepared first if need be. Its parameters are attached. */
  record Execute(Prepare statement, long resultId, long maxRows, long timeoutMillis)
      implements Call {}

  /** Runs a statement for each of the attached lists of parameters. */
  record ExecuteBatch(Prepare statement) implements Call {}

  /** Asks for the next rows of a result. */
  record Fetch(long resultId) implements Call {}

  /** Calls a method of the session. */
  record Control(Operation operation, List<String> arguments) implements Call {}

  /** Tells the leader what the follower has run since its last report. It needs no session. */
  record Report(List<StatementReport> statements) implements Call {}

  /** Answers {@link Reply.CloseGate}; has no reply of its own. */
  record Drained(long round, boolean empty) implements Call {}

  /** Cancels the call that runs; has no reply of its own. */
  record Cancel() implements Call {}

  /** Answers {@link Reply.CopyWanted} with attached rows; with none at their end. */
  record CopyRows(Reply.@Nullable Failed failure) implements Call {}

  /** The methods of a {@link Session} that a {@link Control} calls. */
  enum Operation {
    COMMIT,
    ROLLBACK,
    SAVEPOINT,
    ROLLBACK_TO_SAVEPOINT,
    RELEASE_SAVEPOINT,
    SET_AUTO_COMMIT,
    SET_ISOLATION,
    SET_READ_ONLY,
    SET_SCHEMA,
    SET_ROLE,
    SET_OPTION,
    OPTION;

    /** Calls the method; returns the value of {@link #OPTION}, else an empty text. */
    String on(Session session, List<String> arguments) {
      String first = arguments.isEmpty() ? "" : arguments.getFirst();
      switch (this) {
        case COMMIT -> session.commit();
        case ROLLBACK -> session.rollback();
        case SAVEPOINT -> session.savepoint(first);
        case ROLLBACK_TO_SAVEPOINT -> session.rollbackToSavepoint(first);
        case RELEASE_SAVEPOINT -> session.releaseSavepoint(first);
        case SET_AUTO_COMMIT -> session.setAutoCommit(Boolean.parseBoolean(first));
        case SET_ISOLATION -> session.setIsolation(IsolationLevel.valueOf(first));
        case SET_READ_ONLY -> session.setReadOnly(Boolean.parseBoolean(first));
        case SET_SCHEMA -> session.setSchema(first);
        case SET_ROLE -> session.setRole(arguments.isEmpty() ? null : first);
        case SET_OPTION -> session.setOption(first, arguments.getLast());
        case OPTION -> {
          return session.option(first);
        }
      }
      return "";
    }
  }
}

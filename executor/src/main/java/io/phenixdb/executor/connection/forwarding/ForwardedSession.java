package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.connection.EmbeddedSession;
import io.phenixdb.executor.connection.LeaderNeed;
import io.phenixdb.executor.connection.SessionState;
import io.phenixdb.executor.expression.notification.Notification;
import io.phenixdb.executor.session.BatchFailure;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of a session that a client has on a follower. A thread of its own runs the
 * follower's requests in an ordinary session of the same user, so privileges and row security apply
 * as they do to any other. When the channel ends, the session is closed and its transaction rolled
 * back.
 */
public final class ForwardedSession implements NodeChannel.Receiver {
  /** Rows are sent in parts of about this size. */
  private static final int PAGE_BYTES = 1 << 20;

  private final Database database;
  private final NodeChannel channel;
  private final ReportingFollowers followers;
  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private volatile @Nullable EmbeddedSession session;

  // Confined to the thread.
  private final Map<Long, PreparedStatement> statements = new HashMap<>();
  private final Map<Long, Result> results = new HashMap<>();
  private @Nullable SessionState knownToFollower;
  private boolean sendsNotifications;

  private sealed interface Event {}

  private record Asked(Message<Request> message) implements Event {}

  private enum Signal implements Event {
    NOTIFIED,
    ENDED
  }

  /**
   * Begins to answer a channel.
   *
   * @param followers take the channel if it is one for reports
   */
  public ForwardedSession(Database database, NodeChannel channel, ReportingFollowers followers) {
    this.database = database;
    this.followers = followers;
    this.channel = channel;
    Thread.ofPlatform().daemon().name("phenix-forwarded").start(this::run);
  }

  @Override
  public void receive(byte[] bytes) {
    Message<Request> message = Message.decode(bytes, Request.class);
    Request.Call call = message.head().call();
    if (call instanceof Request.Drained drained) {
      followers.take(channel, drained);
      return;
    }
    EmbeddedSession open = session;
    if (open != null && call instanceof Request.Cancel) {
      open.cancelRequest();
    } else if (open != null && !(call instanceof Request.CopyRows)) {
      open.beginRequest(); // Here, so that it keeps its order with the cancels.
    }
    if (!(call instanceof Request.Cancel)) {
      events.add(new Asked(message));
    }
  }

  @Override
  public void end(String reason) {
    events.add(Signal.ENDED);
    if (session instanceof EmbeddedSession open) {
      open.cancelRequest();
    }
  }

  private void run() {
    try {
      for (Event event = take(); event != Signal.ENDED; event = take()) {
        if (event instanceof Asked asked) {
          answer(asked.message());
        }
        sendNotifications();
      }
    } finally {
      followers.remove(channel);
      results.values().forEach(Result::close);
      if (session instanceof EmbeddedSession open) {
        open.close();
      }
      channel.close();
    }
  }

  private Event take() {
    try {
      return events.take();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Signal.ENDED;
    }
  }

  private void sendNotifications() {
    if (sendsNotifications && !session().inTransaction()) {
      List<Notification> arrived = session().inbox().take();
      if (!arrived.isEmpty()) {
        channel.send(Message.encode(new Reply(new Reply.Notified(arrived), null, null)));
      }
    }
  }

  private EmbeddedSession session() {
    return Objects.requireNonNull(session, "the first call opens the session");
  }

  private void answer(Message<Request> message) {
    ByteWriter rows = new ByteWriter(0);
    Reply.Answer answer;
    try {
      message.head().closed().forEach(this::forget);
      answer = mayRun(message.head().call()) ? run(message, rows) : new Reply.NotLeader();
    } catch (DatabaseException e) {
      rows.clear();
      answer = Reply.Failed.of(e);
    }
    channel.send(Message.encode(reply(answer), rows));
  }

  /** What has begun here is ended here. */
  private boolean mayRun(Request.Call call) {
    return database.engine().mayWrite()
        || call instanceof Request.Fetch
        || (session != null && session().inTransaction());
  }

  private Reply reply(Reply.Answer answer) {
    EmbeddedSession open = session;
    if (open == null) {
      return new Reply(answer, null, null);
    }
    Reply.Status status =
        new Reply.Status(
            open.isOpen(),
            open.inTransaction(),
            LeaderNeed.isBoundToNode(open),
            open.isolation(),
            open.readOnly(),
            open.schema(),
            open.zone().getId(),
            database.engine().catalog().version());
    // Without the follower's state this session has run nothing, and has nothing to tell.
    SessionState state = knownToFollower == null ? null : SessionState.of(open);
    boolean changed = !Objects.equals(state, knownToFollower);
    knownToFollower = state;
    return new Reply(answer, status, changed ? state : null);
  }

  private void forget(long id) {
    if (statements.remove(id) instanceof PreparedStatement statement) {
      statement.close();
    } else if (results.remove(id) instanceof Result result) {
      result.close();
    }
  }

  private Reply.Answer run(Message<Request> message, ByteWriter rows) {
    if (message.head().state() instanceof SessionState state) {
      adopt(state);
    }
    return switch (message.head().call()) {
      case Request.Open open ->
          open.version() == Request.REPORT_VERSION ? followers.add(channel) : open(open);
      case Request.Report report -> followers.take(report);
      case Request.Prepare prepare -> {
        PreparedStatement statement = statement(prepare);
        statement.refresh();
        yield Reply.Described.of(statement);
      }
      case Request.Execute execute -> {
        List<@Nullable Object> values = ParameterCodec.read(message.attached());
        Result result =
            statement(execute.statement())
                .execute(values, execute.maxRows(), execute.timeoutMillis());
        results.put(execute.resultId(), result);
        yield page(execute.resultId(), rows);
      }
      case Request.ExecuteBatch batch -> batch(statement(batch.statement()), message.attached());
      case Request.Fetch fetch -> page(fetch.resultId(), rows);
      case Request.Control control ->
          new Reply.Done(control.operation().on(session(), control.arguments()));
      case Request.Cancel _, Request.CopyRows _, Request.Drained _ ->
          throw new IllegalStateException("no statement runs");
    };
  }

  /** A session with a part of the state, such as the role but no setting, must run nothing. */
  private void adopt(SessionState state) {
    knownToFollower = null;
    try {
      state.applyTo(session());
      knownToFollower = state;
    } catch (DatabaseException e) {
      session().close();
      throw e;
    }
  }

  private Reply.Answer open(Request.Open call) {
    if (call.version() != Request.VERSION && call.version() != Request.TOKEN_VERSION) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the leader forwards writes by version "
              + Request.VERSION
              + " of the protocol, this node by "
              + call.version());
    }
    EmbeddedSession opened =
        (EmbeddedSession) database.connect(new Identity(call.user(), call.token(), call.trusted()));
    session = opened;
    if (call.sendsCopyRows()) {
      opened.setCopySource(new ForwardedCopy(this::askForRows));
    }
    sendsNotifications = call.takesNotifications();
    opened.inbox().onArrival(() -> events.add(Signal.NOTIFIED));
    return new Reply.Done("");
  }

  private PreparedStatement statement(Request.Prepare call) {
    return statements.computeIfAbsent(call.id(), id -> call.in(session()));
  }

  private Reply.Answer page(long resultId, ByteWriter rows) {
    Result result = Objects.requireNonNull(results.get(resultId));
    boolean more = false;
    try {
      for (Batch batch = result.next(); batch != null; batch = result.next()) {
        Message.write(batch, rows);
        if (rows.size() >= PAGE_BYTES) {
          more = true;
          break;
        }
      }
      return new Reply.Rows(result.updateCount(), result.columns(), result.warnings(), more);
    } finally {
      if (!more) {
        forget(resultId);
      }
    }
  }

  private static Reply.Answer batch(PreparedStatement statement, ByteReader attached) {
    List<List<@Nullable Object>> lists = new ArrayList<>();
    while (attached.remaining() > 0) {
      lists.add(ParameterCodec.read(attached));
    }
    try {
      return new Reply.Counts(LongStream.of(statement.executeBatch(lists)).boxed().toList(), null);
    } catch (BatchFailure e) {
      return new Reply.Counts(
          LongStream.of(e.counts()).boxed().toList(), Reply.Failed.of(e.failure()));
    }
  }

  private Message<Request> askForRows(Reply.CopyWanted wanted) {
    channel.send(Message.encode(new Reply(wanted, null, null)));
    for (Event event = take(); event != Signal.ENDED; event = take()) {
      if (event instanceof Asked asked) {
        return asked.message();
      }
    }
    events.add(Signal.ENDED);
    throw new DatabaseException(
        SqlState.CONNECTION_FAILURE, "the node that sent the rows has gone");
  }
}

package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.connection.EmbeddedSession;
import io.phenixdb.executor.connection.SessionState;
import io.phenixdb.executor.session.CopySource;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the node on which a {@link ForwardingSession} runs, and transfers its state when that
 * changes.
 *
 * <ul>
 *   <li>To the leader: the {@link SessionState} goes with the first call.
 *   <li>On the leader the session stays while it has a transaction there, or is bound to that node.
 *   <li>Back: the follower catches up with the leader before it reads, so that the session sees its
 *       own writes, and takes the state over.
 * </ul>
 *
 * <p>Confined to the session, except for {@link #cancel}, {@link #isLost} and {@link #close}.
 */
final class Route implements AutoCloseable {
  /** How long a write waits for a leader. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final StorageEngine engine;
  private final EmbeddedSession local;
  private volatile @Nullable LeaderLink link;
  private volatile Reply.@Nullable Status status;
  private volatile boolean cancelled;

  /** The state that the session on the leader has. */
  private @Nullable SessionState leaderState;

  /** The state of the session while the local one does not have it yet. */
  private volatile @Nullable SessionState pendingState;

  /** Whether the leader has run something since this node last caught up. */
  private boolean behind;

  private long catalogVersion;
  private @Nullable CopySource copySource;
  private boolean takesNotifications;

  /** The leader was not reached, and nothing was sent. */
  static final class NoLeader extends Exception {
    private static final long serialVersionUID = 1;

    NoLeader(String reason) {
      super(reason);
    }

    DatabaseException refusal() {
      return new DatabaseException(
          SqlState.READ_ONLY_TRANSACTION,
          "this node cannot pass the statement on to a leader: " + getMessage() + "; try again");
    }
  }

  Route(StorageEngine engine, EmbeddedSession local) {
    this.engine = engine;
    this.local = local;
  }

  void setCopySource(@Nullable CopySource source) {
    copySource = source;
  }

  /** Has the leader send notifications as they arrive. */
  void takeNotifications() {
    takesNotifications = true;
  }

  /** The session on the leader while the next statement must run there; else null. */
  Reply.@Nullable Status held() {
    Reply.Status known = status;
    return known != null && known.holdsSession() ? known : null;
  }

  /** The state that counts where the local session has another one; else null. */
  @Nullable SessionState pendingState() {
    return pendingState;
  }

  /**
   * Whether the local session may hand a statement over: it has no transaction, and cannot write.
   */
  boolean mayForward() {
    return !local.inTransaction() && !engine.mayWrite();
  }

  /**
   * Makes the local session ready to plan statements, if it may.
   *
   * @return false when the next statement must go to the leader
   */
  boolean returnToLocal() {
    if (held() != null) {
      return false;
    }
    if (behind && engine.catalog().version() < catalogVersion) {
      catchUp();
    }
    if (pendingState instanceof SessionState state) {
      try {
        state.applyTo(local);
      } catch (DatabaseException e) {
        return false; // Such as a role that was dropped after SET ROLE; the leader has it still.
      }
      pendingState = null;
    }
    return true;
  }

  /** Waits until this node has what the session has written or read on the leader. */
  void readOwnWrites() {
    if (behind) {
      catchUp();
    }
  }

  /** Whether the local session can read as it is. */
  boolean isSettled() {
    return !behind && pendingState == null && held() == null;
  }

  /** Waits until this node has every commit; false without a quorum. */
  boolean tryCatchUp() {
    try {
      catchUp();
      return true;
    } catch (DatabaseException e) {
      return false;
    }
  }

  private void catchUp() {
    engine.catchUp(0);
    behind = false;
  }

  /**
   * Runs a call on the leader.
   *
   * @param mayCommit whether its success commits something
   * @throws DatabaseException what the call has failed with; 08007, 40001 or 57P01 when the leader
   *     was lost meanwhile
   */
  Answered call(Request.Call call, ByteWriter attached, boolean mayCommit) throws NoLeader {
    long end = System.nanoTime() + PATIENCE_NANOS;
    cancelled = false;
    while (true) {
      boolean held = held() != null;
      LeaderLink to = held ? Objects.requireNonNull(link) : connect(end);
      boolean hadEnded = to.hasEnded();
      SessionState own =
          held ? leaderState : pendingState != null ? pendingState : SessionState.of(local);
      Message<Reply> reply;
      try {
        reply = to.call(call, attached, Objects.equals(own, leaderState) ? null : own, copySource);
      } catch (LeaderLink.Lost e) {
        throw lost(String.valueOf(e.getMessage()), mayCommit && !hadEnded);
      }
      if (!(reply.head().answer() instanceof Reply.NotLeader)) {
        leaderState = own;
        return new Answered(to, note(reply));
      } else if (held) {
        throw lost("another node leads", false);
      }
      disconnect();
    }
  }

  /** A reply, and the link on which its result is open. */
  record Answered(LeaderLink link, Message<Reply> reply) {
    Reply.Answer answer() {
      return reply.head().answer();
    }
  }

  /** Has the leader close a statement with the next call. */
  void forget(long id) {
    if (link instanceof LeaderLink open) {
      open.forget(id);
    }
  }

  /** The next rows of a result that is open on a link. */
  Message<Reply> fetch(LeaderLink from, long resultId) {
    try {
      return note(from.call(new Request.Fetch(resultId), new ByteWriter(0), null, null));
    } catch (LeaderLink.Lost e) {
      throw new DatabaseException(
          SqlState.SHUTTING_DOWN,
          "the rest of the result was lost with the leader: " + e.getMessage(),
          e);
    }
  }

  private Message<Reply> note(Message<Reply> message) {
    Reply reply = message.head();
    Reply.Status now = Objects.requireNonNull(reply.status());
    behind = true;
    catalogVersion = now.catalogVersion();
    if (reply.state() instanceof SessionState changed) {
      leaderState = changed;
      pendingState = changed;
    }
    if (now.open()) {
      status = now;
    } else {
      disconnect();
    }
    if (reply.answer() instanceof Reply.Failed failed) {
      throw failed.exception();
    }
    return message;
  }

  private LeaderLink connect(long endNanos) throws NoLeader {
    if (link instanceof LeaderLink open && open.isCurrent()) {
      return open;
    }
    disconnect();
    if (!local.isOpen()) {
      throw new DatabaseException(
          SqlState.CONNECTION_DOES_NOT_EXIST, "the session has ended; connect again");
    }
    String reason = "the cluster has none at the moment";
    for (;
        System.nanoTime() - endNanos < 0 && !engine.mayWrite() && local.isOpen();
        LockSupport.parkNanos(PAUSE_NANOS)) {
      if (cancelled) {
        throw new DatabaseException(
            SqlState.QUERY_CANCELED, "the statement was cancelled as it waited for a leader");
      }
      try {
        if (open() instanceof LeaderLink opened) {
          return opened;
        }
      } catch (LeaderLink.Lost e) {
        reason = "the leader does not answer (" + e.getMessage() + ")";
      }
      disconnect();
    }
    throw new NoLeader(reason);
  }

  private @Nullable LeaderLink open() throws LeaderLink.Lost {
    LeaderLink opened = LeaderLink.open(engine, local.inbox());
    link = opened;
    if (opened == null) {
      return null;
    }
    Identity.Token token = local.identity().token();
    Request.Open call =
        new Request.Open(
            token == null ? Request.VERSION : Request.TOKEN_VERSION,
            local.user(),
            takesNotifications,
            copySource != null,
            true,
            token,
            local.identity().trusted());
    Reply.Answer answer = opened.call(call, new ByteWriter(0), null, null).head().answer();
    if (answer instanceof Reply.Failed failed) {
      disconnect();
      throw failed.exception();
    }
    return answer instanceof Reply.Done ? opened : null;
  }

  private DatabaseException lost(String reason, boolean mayHaveCommitted) {
    boolean held = held() != null;
    disconnect();
    behind |= mayHaveCommitted;
    String what = "this node has lost its leader (" + reason + ")";
    if (mayHaveCommitted) {
      return new DatabaseException(
          SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
          "it is not known yet whether the transaction was committed: "
              + what
              + "; look for its rows before you run it again");
    }
    return held
        ? new DatabaseException(
            SqlState.SHUTTING_DOWN, what + ", and with it the session; connect again")
        : new DatabaseException(
            SqlState.SERIALIZATION_FAILURE,
            "nothing was committed: " + what + "; run the transaction again");
  }

  /** A session whose transaction is gone must not go on as if it had none. */
  private void disconnect() {
    if (held() != null) {
      local.end("the session has ended on the leader");
    }
    close();
    link = null;
    status = null;
    leaderState = null;
  }

  /** Whether the leader is gone with something that the session needs. */
  boolean isLost() {
    return held() != null && link instanceof LeaderLink open && open.hasEnded();
  }

  void cancel() {
    cancelled = true;
    if (link instanceof LeaderLink open) {
      open.cancel();
    }
  }

  @Override
  public void close() {
    if (link instanceof LeaderLink open) {
      open.close();
    }
  }
}

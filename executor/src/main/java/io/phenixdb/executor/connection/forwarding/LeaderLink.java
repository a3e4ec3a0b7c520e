package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.connection.SessionState;
import io.phenixdb.executor.expression.notification.Inbox;
import io.phenixdb.executor.session.CopySource;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.runtime.schedule.Waiting;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One channel from a follower's session to the leader. One call at a time; {@link #cancel} and
 * {@link #close} may come from any thread.
 */
final class LeaderLink implements NodeChannel.Receiver, AutoCloseable {
  private static final long BRIEF_MILLIS = 100;

  private final Inbox inbox;

  /** Replies, and an empty one at the end of the channel. */
  private final BlockingQueue<Optional<Message<Reply>>> replies = new LinkedBlockingQueue<>();

  /** Statements and results that the leader is told to close with the next call. */
  private final Queue<Long> closed = new ConcurrentLinkedQueue<>();

  private volatile @Nullable NodeChannel channel;
  private volatile @Nullable String endReason;

  /** The channel has ended; whether the leader ran the call is unknown. */
  static final class Lost extends Exception {
    private static final long serialVersionUID = 1;

    Lost(@Nullable String reason) {
      super(reason);
    }
  }

  private LeaderLink(Inbox inbox) {
    this.inbox = inbox;
  }

  /**
   * Opens a channel; null while no other node is known to lead.
   *
   * @param inbox is given the notifications that the leader sends
   */
  static @Nullable LeaderLink open(StorageEngine engine, Inbox inbox) {
    LeaderLink link = new LeaderLink(inbox);
    link.channel = engine.callLeader(link);
    return link.channel == null ? null : link;
  }

  private NodeChannel channel() {
    return Objects.requireNonNull(channel);
  }

  /** Whether it is open and connected to the current leader. */
  boolean isCurrent() {
    return channel().isCurrent();
  }

  boolean hasEnded() {
    return endReason != null;
  }

  /**
   * Sends a call and waits for its answer.
   *
   * @param state for the leader to take over first, or null
   * @param client sends the rows if the call is a COPY FROM STDIN
   */
  Message<Reply> call(
      Request.Call call,
      ByteWriter attached,
      @Nullable SessionState state,
      @Nullable CopySource client)
      throws Lost {
    List<Long> ids = Stream.generate(closed::poll).takeWhile(Objects::nonNull).toList();
    channel().send(Message.encode(new Request(call, state, ids), attached));
    boolean answered = false;
    try (CopyRelay copy = new CopyRelay(client)) {
      Message<Reply> reply = take();
      while (reply.head().answer() instanceof Reply.CopyWanted wanted) {
        channel().send(copy.next(wanted));
        reply = take();
      }
      answered = true;
      return reply;
    } finally {
      if (!answered) {
        close(); // A late answer would be taken for that of the next call.
      }
    }
  }

  private Message<Reply> take() throws Lost {
    try {
      Optional<Message<Reply>> reply = nextReply();
      if (reply.isEmpty()) {
        replies.add(reply);
        throw new Lost(endReason);
      }
      return reply.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Lost("the thread was interrupted");
    }
  }

  /** A call that takes long may be waiting for a lock at the leader. */
  private Optional<Message<Reply>> nextReply() throws InterruptedException {
    if (replies.poll(BRIEF_MILLIS, TimeUnit.MILLISECONDS)
        instanceof Optional<Message<Reply>> reply) {
      return reply;
    }
    try (Waiting _ = Waiting.begin()) {
      return replies.take();
    }
  }

  /** Has the leader close a statement or a result with the next call. */
  void forget(long id) {
    closed.add(id);
  }

  void cancel() {
    channel().send(Message.encode(new Request(new Request.Cancel())));
  }

  @Override
  public void receive(byte[] bytes) {
    Message<Reply> message = Message.decode(bytes, Reply.class);
    if (message.head().answer() instanceof Reply.Notified notified) {
      inbox.deliver(notified.notifications());
    } else {
      replies.add(Optional.of(message));
    }
  }

  @Override
  public void end(String reason) {
    endReason = reason;
    replies.add(Optional.empty());
  }

  @Override
  public void close() {
    channel().close();
  }
}

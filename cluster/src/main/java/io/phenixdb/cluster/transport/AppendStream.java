package io.phenixdb.cluster.transport;

import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's end of the shared stream to one node. It is used once that node has answered, and
 * given up when a heartbeat stays unanswered until the next. Confined to the {@link Replicator}'s
 * thread, except for the receiver's methods and {@link #isReady}.
 */
final class AppendStream implements NodeChannel.Receiver {
  private static final Logger LOGGER = LoggerFactory.getLogger(AppendStream.class);

  private final Executor thread;
  private final List<SharedAppender.Attachment> attached = new ArrayList<>();
  private final Map<Long, Flight> flights = new HashMap<>();
  private @Nullable NodeChannel channel;
  private long lastId;
  private long heartbeatId;
  private volatile boolean answered;
  private volatile boolean ended;

  /** A batch without its reply. */
  private record Flight(List<SharedAppender.Attachment> senders, Timestamp sent) {}

  AppendStream(Executor thread) {
    this.thread = thread;
  }

  /**
   * Starts with an empty batch, whose answer shows that the other node is ready. Null ends the
   * stream.
   */
  void connect(@Nullable NodeChannel opened) {
    channel = opened;
    ended |= opened == null;
    send(List.of(), List.of());
  }

  boolean isReady() {
    return answered && !ended;
  }

  boolean hasEnded() {
    return ended;
  }

  void attach(SharedAppender.Attachment appender) {
    if (ended) {
      appender.end();
    } else {
      attached.add(appender);
    }
  }

  /** Sends the requests that are due in one batch. */
  void flush() {
    sendAll(SharedAppender.Attachment::nextRequest);
  }

  /** Sends the heartbeats of all groups in one batch, whose reply waits for no disk. */
  void beat() {
    if (flights.containsKey(heartbeatId)) {
      close();
    } else if (sendAll(SharedAppender.Attachment::heartbeat)) {
      heartbeatId = lastId;
    }
  }

  /** Returns whether there was any request. */
  private boolean sendAll(
      Function<SharedAppender.Attachment, @Nullable AppendEntriesRequestProto> next) {
    attached.removeIf(SharedAppender.Attachment::hasEnded);
    List<SharedAppender.Attachment> senders = new ArrayList<>();
    List<byte[]> requests = new ArrayList<>();
    for (SharedAppender.Attachment appender : attached) {
      try {
        if (next.apply(appender) instanceof AppendEntriesRequestProto request) {
          requests.add(request.toByteArray());
          senders.add(appender);
        }
      } catch (IllegalStateException logIsClosing) {
        appender.fail();
      }
    }
    if (!senders.isEmpty()) {
      send(senders, requests);
    }
    return !senders.isEmpty();
  }

  private void send(List<SharedAppender.Attachment> senders, List<byte[]> requests) {
    flights.put(++lastId, new Flight(senders, Timestamp.currentTime()));
    if (channel != null) {
      channel.send(new AppendBatch(lastId, requests).encode());
    }
  }

  @Override
  public void receive(byte[] message) {
    thread.execute(() -> {
      try {
        accept(AppendBatch.decode(message));
      } catch (IOException | DatabaseException e) {
        LOGGER.warn("a node has sent invalid Raft replies: {}", e.getMessage());
        close();
      }
    });
  }

  private void accept(AppendBatch replies) throws IOException {
    Flight flight = flights.remove(replies.id());
    if (flight == null || flight.senders.size() != replies.parts().size()) {
      throw new IOException("they match no request");
    }
    answered = true;
    for (int i = 0; i < flight.senders.size(); i++) {
      SharedAppender.Attachment sender = flight.senders.get(i);
      byte[] reply = replies.parts().get(i);
      if (!sender.hasEnded()) {
        sender.accept(
            reply.length == 0 ? null : AppendEntriesReplyProto.parseFrom(reply), flight.sent);
      }
    }
  }

  @Override
  public void end(String reason) {
    thread.execute(this::close);
  }

  /** Gives all its followers back to Ratis. */
  void close() {
    ended = true;
    attached.forEach(SharedAppender.Attachment::end);
    attached.clear();
    if (channel != null) {
      channel.close();
    }
  }
}

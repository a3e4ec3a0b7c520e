package io.phenixdb.cluster.rpc;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.protocol.Since;
import io.phenixdb.storage.runtime.protocol.WireNames;
import io.phenixdb.storage.shard.wire.Codec;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One side of a channel between two nodes, which carries the conversations that one of them opens.
 * Every message carries its sender's clock. Thread-safe.
 */
final class Link implements NodeChannel.Receiver {
  private static final Logger LOGGER = LoggerFactory.getLogger(Link.class);
  private static final int VERSION = 1;

  /** For values that contain no table. */
  static final Catalog NO_CATALOG = CatalogVersion.empty();

  /** The heartbeat intervals without a message after which the other node counts as failed. */
  private static final int MAX_SILENT_BEATS = 8;

  /** The kinds of messages. */
  enum Kind {
    HEARTBEAT(0),
    OPEN(1),
    FRAMES(2),
    SIGNAL(3),
    CLOSE(4);

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    static Kind read(ByteReader in) {
      int code = in.getByte();
      for (Kind kind : values()) {
        if (kind.code == code) {
          return kind;
        }
      }
      throw in.corrupt("a message of the unknown kind " + code);
    }
  }

  private final RpcNode node;
  private final String peer;
  private final Map<Long, RpcConversation> conversations = new ConcurrentHashMap<>();
  private final DatabaseException closedError = lost(Mailbox.ENDED);
  private final AtomicLong lastId = new AtomicLong();
  private final AtomicInteger silentBeats = new AtomicInteger();
  private volatile @Nullable NodeChannel channel;
  private volatile @Nullable String endReason;
  private volatile int peerRevision;
  private volatile long heardNanos = System.nanoTime();

  /**
   * A link that must be connected before it is used; {@code peer} names the other side in errors.
   */
  Link(RpcNode node, String peer) {
    this.node = node;
    this.peer = peer;
  }

  static DatabaseException lost(String reason) {
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE, reason + "; run the transaction again");
  }

  void connect(NodeChannel to) {
    channel = to;
  }

  /** Whether the other node has missed a heartbeat. */
  boolean isSilent() {
    return silentBeats.get() > 2;
  }

  /**
   * The protocol revision of the other node; the oldest one until it has sent a call or a reply.
   */
  int peerRevision() {
    return Math.max(peerRevision, Since.OLDEST);
  }

  /** Raises 0A000 for a node that is too old. */
  void setPeerRevision(int revision) {
    RpcNode.requireSupported(peer, revision);
    if (peerRevision != revision) {
      peerRevision = revision;
      requireNonNull(channel).allowBatches();
    }
  }

  boolean hasHeardWithin(long millis) {
    return System.nanoTime() - heardNanos < TimeUnit.MILLISECONDS.toNanos(millis);
  }

  boolean hasEnded() {
    return endReason != null;
  }

  RpcConversation open(Class<?> service) {
    return register(lastId.incrementAndGet(), WireNames.of(service));
  }

  private RpcConversation register(long id, @Nullable String service) {
    RpcConversation conversation =
        new RpcConversation(node.protocol(), new Mailbox(this, id, service));
    conversations.put(id, conversation);
    if (endReason instanceof String reason) {
      conversation.mailbox().end(lost(reason));
    }
    return conversation;
  }

  void forget(long id) {
    conversations.remove(id);
  }

  void send(Kind kind, long id, Consumer<ByteWriter> body) {
    requireNonNull(channel).send(message(kind, id, body));
  }

  /** Closes a conversation with the next message, which is a heartbeat at the latest. */
  void closeLater(long id) {
    requireNonNull(channel).sendLater(message(Kind.CLOSE, id, out -> writeError(null, out)));
  }

  /** What the futures of a conversation fail with that is closed in order, as nearly all are. */
  DatabaseException closedError() {
    return closedError;
  }

  private byte[] message(Kind kind, long id, Consumer<ByteWriter> body) {
    ByteWriter out = new ByteWriter(256);
    out.putByte(VERSION);
    out.putByte(kind.code);
    out.putLong(node.clock().now());
    out.putVarLong(id);
    body.accept(out);
    return out.toByteArray();
  }

  /** Writes an error, or its absence. */
  void writeError(@Nullable Throwable failure, ByteWriter out) {
    errors().write(failure == null ? null : RemoteError.of(failure), out, NO_CATALOG);
  }

  @Nullable DatabaseException readError(ByteReader in) {
    return errors().read(in, NO_CATALOG) instanceof RemoteError error ? error.exception() : null;
  }

  private Codec errors() {
    return node.protocol().codecs().of(RemoteError.class);
  }

  /** Silence is counted in beats, so that a pause of this process is not blamed on the other. */
  void beat() {
    if (silentBeats.incrementAndGet() > MAX_SILENT_BEATS) {
      LOGGER.warn(
          "closing the connection to {}, which has missed {} heartbeats", peer, MAX_SILENT_BEATS);
      end("it does not respond");
    } else {
      send(Kind.HEARTBEAT, 0, _ -> {});
    }
  }

  @Override
  public void receive(byte[] message) {
    silentBeats.set(0);
    heardNanos = System.nanoTime();
    try {
      ByteReader in = new ByteReader(message, "a message of another node");
      if (in.getByte() != VERSION) {
        throw in.corrupt("an unknown protocol version");
      }
      Kind kind = Kind.read(in);
      node.clock().observe(in.getLong());
      dispatch(kind, in.getVarLong(), in);
    } catch (RuntimeException e) {
      if (!node.isClosed()) {
        LOGGER.warn("closing the connection to {}, whose message cannot be processed", peer, e);
      }
      end(String.valueOf(e.getMessage()));
    }
  }

  private void dispatch(Kind kind, long id, ByteReader in) {
    if (kind == Kind.OPEN) {
      node.serve(in.getString(), register(id, null));
    }
    if (conversations.get(id) instanceof RpcConversation conversation) {
      Mailbox mailbox = conversation.mailbox();
      switch (kind) {
        case HEARTBEAT -> {}
        case OPEN, FRAMES -> mailbox.deliver(in);
        case SIGNAL -> mailbox.signalled(in.getVarLong(), readError(in));
        case CLOSE -> mailbox.closedByPeer(readError(in));
      }
    }
  }

  @Override
  public void end(String reason) {
    if (endReason == null) {
      String message = "the connection to %s was lost (%s)".formatted(peer, reason);
      endReason = message;
      conversations.values().forEach(each -> each.mailbox().end(lost(message)));
      if (channel instanceof NodeChannel open) {
        open.close();
      }
    }
  }
}

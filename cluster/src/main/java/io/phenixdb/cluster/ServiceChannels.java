package io.phenixdb.cluster;

import io.phenixdb.storage.engine.NodeChannel;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Channels to named services of other nodes. The first message of a channel names the caller and
 * the service. Thread-safe.
 */
final class ServiceChannels {
  private static final Logger LOGGER = LoggerFactory.getLogger(ServiceChannels.class);

  private final String self;
  private final Map<String, Function<NodeChannel, NodeChannel.Receiver>> services =
      new ConcurrentHashMap<>();

  /** The open channels in both directions, each with the node at its other end. */
  private final Map<StreamChannel, String> open = new ConcurrentHashMap<>();

  private volatile boolean closed;

  ServiceChannels(String self) {
    this.self = self;
  }

  void answer(String service, Function<NodeChannel, NodeChannel.Receiver> answerer) {
    services.put(service, answerer);
  }

  /** Opens a channel. Without a connection it ends at once, on another thread. */
  NodeChannel call(
      String node, @Nullable PeerClient connection, String service, NodeChannel.Receiver receiver) {
    StreamChannel channel = new StreamChannel(() -> true);
    channel.receiveWith(new Endpoint(channel, receiver));
    open.put(channel, node);
    if (connection == null || closed) {
      Thread.startVirtualThread(() -> channel.end("there is no connection to node " + node));
    } else {
      connection.connect(channel, NodeService.SERVICE);
      channel.send((self + " " + service).getBytes(StandardCharsets.UTF_8));
    }
    return channel;
  }

  /** The receiver of a channel that another node has opened. */
  NodeChannel.Receiver accept(StreamChannel channel) {
    return new Endpoint(channel, null);
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  /** Ends the channels from and to a node that does not respond. */
  void endAll(String node) {
    if (open.containsValue(node)) {
      LOGGER.warn("closing the connections to node {}, which does not respond", node);
    }
    open.forEach((channel, other) -> {
      if (other.equals(node)) {
        channel.end("node " + node + " does not respond");
      }
    });
  }

  void close() {
    closed = true;
    open.keySet().forEach(channel -> channel.end("this node is closing its database"));
  }

  private final class Endpoint implements NodeChannel.Receiver {
    private final StreamChannel channel;

    /** Null until the caller has named the service. */
    private volatile NodeChannel.@Nullable Receiver target;

    Endpoint(StreamChannel channel, NodeChannel.@Nullable Receiver target) {
      this.channel = channel;
      this.target = target;
    }

    @Override
    public void receive(byte[] message) {
      if (target != null) {
        target.receive(message);
        return;
      }
      String[] words = new String(message, StandardCharsets.UTF_8).split(" ", 2);
      var answerer = words.length == 2 && !closed ? services.get(words[1]) : null;
      if (answerer == null) {
        channel.close();
      } else {
        target = answerer.apply(channel);
        open.put(channel, words[0]);
      }
    }

    @Override
    public void end(String reason) {
      open.remove(channel);
      if (target != null) {
        target.end(reason);
      }
    }
  }
}

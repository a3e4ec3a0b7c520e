package io.phenixdb.storage.rpc;

import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.engine.ShardNodes;
import io.phenixdb.storage.protocol.WireNames;
import io.phenixdb.storage.state.HybridClock;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Opens conversations with other nodes, and answers theirs with one thread each. Thread-safe. */
public final class RpcNode implements AutoCloseable {
  /** The interval at which {@link #beat} must be called. */
  public static final long HEARTBEAT_MILLIS = 500;

  private static final String CHANNEL = "rpc";

  private final ShardNodes nodes;
  private final Protocol protocol;
  private final HybridClock clock;
  private final Executor threads;
  private final Map<String, Function<Conversation, ?>> services = new ConcurrentHashMap<>();
  private final Map<String, Link> outgoing = new ConcurrentHashMap<>();
  private final Set<Link> links = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** A node that answers nobody until it {@link #listen}s. */
  public RpcNode(ShardNodes nodes, Protocol protocol, HybridClock clock, Executor threads) {
    this.nodes = nodes;
    this.protocol = protocol;
    this.clock = clock;
    this.threads = threads;
  }

  Protocol protocol() {
    return protocol;
  }

  HybridClock clock() {
    return clock;
  }

  /** Offers a service; the factory makes the object that answers one conversation. */
  public <T> void offer(Class<T> service, Function<Conversation, T> factory) {
    services.put(WireNames.of(service), factory);
  }

  /** Starts to answer other nodes. */
  public void listen() {
    nodes.answer(CHANNEL, channel -> link("the coordinator", _ -> channel));
  }

  private Link link(String peer, Function<Link, NodeChannel> channel) {
    Link link = new Link(this, peer);
    link.connect(channel.apply(link));
    links.add(link);
    return link;
  }

  /**
   * Begins a conversation with a service of another node, without waiting. The caller closes it.
   */
  public Conversation open(String node, Class<?> service) {
    Link link =
        outgoing.compute(
            node,
            (_, known) ->
                known != null && !known.hasEnded()
                    ? known
                    : link("node " + node, fresh -> nodes.call(node, CHANNEL, fresh)));
    if (closed) {
      link.end("this node has stopped");
    }
    return link.open(service);
  }

  /** Does some calls in a conversation of their own. */
  public <S, T extends @Nullable Object> T ask(
      String node, Class<S> service, Function<S, T> calls) {
    try (Conversation conversation = open(node, service)) {
      return calls.apply(conversation.service(service));
    }
  }

  void serve(String service, Conversation conversation) {
    Function<Conversation, ?> factory = services.get(service);
    if (factory == null || closed) {
      throw new IllegalStateException("the service " + service + " is not available");
    }
    threads.execute(() -> conversation.serve(factory.apply(conversation)));
  }

  /** Sends heartbeats, and ends the conversations with nodes that send none. */
  public void beat() {
    links.removeIf(Link::hasEnded);
    links.forEach(Link::beat);
  }

  /** Whether it has stopped calling and answering. */
  public boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    links.forEach(link -> link.end("this node has stopped"));
  }
}

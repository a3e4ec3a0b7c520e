package io.phenixdb.cluster.rpc;

import io.phenixdb.storage.engine.Conversation;
import io.phenixdb.storage.engine.NodeCalls;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.engine.ShardNodes;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.protocol.Since;
import io.phenixdb.storage.runtime.protocol.WireNames;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Opens conversations with other nodes, and answers theirs. Thread-safe. */
public final class RpcNode implements NodeCalls {

  private static final String CHANNEL = "rpc";

  private final ShardNodes nodes;
  private final Protocol protocol;
  private final MessageClock clock;
  private final Executor threads;
  private final Map<String, Function<Conversation, ?>> services = new ConcurrentHashMap<>();
  private final Map<String, Link> outgoing = new ConcurrentHashMap<>();
  private final Set<Link> links = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** A node that answers no request until it {@link #listen}s. */
  public RpcNode(ShardNodes nodes, Protocol protocol, MessageClock clock, Executor threads) {
    this.nodes = nodes;
    this.protocol = protocol;
    this.clock = clock;
    this.threads = threads;
  }

  Protocol protocol() {
    return protocol;
  }

  MessageClock clock() {
    return clock;
  }

  @Override
  public <T> void offer(Class<T> service, Function<Conversation, T> factory) {
    services.put(WireNames.of(service), factory);
  }

  @Override
  public void listen() {
    nodes.answer(CHANNEL, channel -> link("the coordinator", _ -> channel));
  }

  private Link link(String peer, Function<Link, NodeChannel> channel) {
    Link link = new Link(this, peer);
    link.connect(channel.apply(link));
    links.add(link);
    return link;
  }

  @Override
  public RpcConversation open(String node, Class<?> service) {
    Link link =
        outgoing.get(node) instanceof Link open && !open.hasEnded()
            ? open
            : outgoing.compute(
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

  @Override
  public <S, T extends @Nullable Object> T ask(
      String node, Class<S> service, Function<S, T> calls) {
    try (RpcConversation conversation = open(node, service)) {
      return calls.apply(conversation.service(service));
    }
  }

  /** Raises 0A000 if a node speaks a revision of the protocol that this release has dropped. */
  public static void requireSupported(String node, int revision) {
    if (revision < Since.OLDEST) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          node
              + " runs a release before 0.5.0; upgrade every node to 0.5.0 first, and then to this release");
    }
  }

  void serve(String service, RpcConversation conversation) {
    Function<Conversation, ?> factory = services.get(service);
    if (factory == null || closed) {
      throw new IllegalStateException("the service " + service + " is not available");
    }
    conversation.serve(() -> factory.apply(conversation), threads);
  }

  @Override
  public void beat() {
    links.removeIf(Link::hasEnded);
    links.forEach(Link::beat);
  }

  @Override
  public boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    links.forEach(link -> link.end("this node has stopped"));
  }
}

package io.phenixdb.cluster;

import io.phenixdb.storage.engine.report.ShardReplica;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Where the shards are, gathered from the reports of all nodes, this one included. The Raft
 * configuration of each group is the truth; this is a cache of it, and the failure detector.
 * Thread-safe.
 */
final class ShardDirectory {
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(3);
  private static final long REFRESH_PAUSE_NANOS = 25_000_000;
  private static final long WAIT_MILLIS = 100;

  /** A node is silent once all polls that were sent during this time have failed. */
  private static final long SILENCE_NANOS = 900_000_000;

  private final RaftLog first;
  private final Consumer<String> onSilence;
  private final Map<String, Contact> contacts = new ConcurrentHashMap<>();
  private volatile Map<Integer, GroupState> groups = Map.of();
  private volatile long refreshedNanos = System.nanoTime() - REFRESH_PAUSE_NANOS;

  /**
   * The outcome of the latest request to a node.
   *
   * @param report the last one that it gave
   * @param sinceNanos when the first request of the current run of successes or failures was sent
   */
  private record Contact(NodeReport report, boolean up, long askedNanos, long sinceNanos) {
    boolean isSilent() {
      return !up && askedNanos - sinceNanos >= SILENCE_NANOS;
    }
  }

  /** A directory that tells a listener, repeatedly, of each node that does not respond. */
  ShardDirectory(RaftLog first, Consumer<String> onSilence) {
    this.first = first;
    this.onSilence = onSilence;
  }

  List<String> nodes() {
    return first.knownNodes().all().stream().map(Node::id).sorted().toList();
  }

  /** The best known state of a shard's group, which is its leader's if that responds. */
  @Nullable GroupState group(int shard) {
    return groups.get(shard);
  }

  @Nullable String leader(int shard) {
    return group(shard) instanceof GroupState group && group.leads() && isUp(group.node())
        ? group.node()
        : null;
  }

  NodeReport report(String node) {
    return contacts.get(node) instanceof Contact contact ? contact.report() : NodeReport.NONE;
  }

  boolean isUp(String node) {
    return contacts.get(node) instanceof Contact contact && contact.up();
  }

  boolean isSilent(String node) {
    return contacts.get(node) instanceof Contact contact && contact.isSilent();
  }

  /** The other members of a shard's group that respond, the leader first. */
  List<Node> otherHolders(int shard) {
    GroupState group = group(shard);
    String self = first.membership().options().nodeId();
    return group == null
        ? List.of()
        : first.knownNodes().all().stream()
            .filter(node -> !node.id().equals(self) && isUp(node.id()) && group.has(node.id()))
            .sorted(Comparator.comparing(node -> !node.id().equals(group.node())))
            .toList();
  }

  /** Takes a node for silent without waiting for its polls to time out. */
  void noteFailure(String node) {
    note(node, null, System.nanoTime());
    onSilence.accept(node);
  }

  /** Polls all nodes without waiting, unless that was done a moment ago. */
  void refresh() {
    long now = System.nanoTime();
    if (now - refreshedNanos >= REFRESH_PAUSE_NANOS) {
      refreshedNanos = now;
      tellAll(new ShardRequest.Poll(false));
    }
  }

  void tellAll(ShardRequest request) {
    nodes().forEach(node -> tell(node, request));
  }

  /** Sends a quick request without waiting. */
  void tell(String node, ShardRequest request) {
    var unused = send(node, request, POLL_TIMEOUT);
  }

  /** Gets current reports from all nodes that are not silent. */
  void survey() {
    askAll(new ShardRequest.Poll(true));
  }

  /**
   * Sends a quick request to all nodes that are not silent, and waits until each has replied or
   * failed.
   */
  void askAll(ShardRequest request) {
    nodes().stream()
        .filter(node -> !isSilent(node))
        .map(node -> send(node, request, POLL_TIMEOUT).exceptionally(_ -> NodeReport.NONE))
        .toList()
        .forEach(CompletableFuture::join);
  }

  /**
   * Sends a request and waits for the reply.
   *
   * @param alive called while waiting; what it throws ends the wait
   * @throws DatabaseException what the node raised, or 08006 if it does not respond
   */
  NodeReport ask(String node, ShardRequest request, Duration timeout, Runnable alive) {
    return await(node, send(node, request, timeout), alive);
  }

  /** Waits for a reply as {@link #ask} does. */
  NodeReport await(String node, CompletableFuture<NodeReport> reply, Runnable alive) {
    try {
      while (true) {
        try {
          return reply.get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          alive.run();
          if (isSilent(node)) {
            throw unreachable(node, e);
          }
        }
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof DatabaseException known ? known : unreachable(node, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DatabaseException(SqlState.SHUTTING_DOWN, "the node was stopped as it waited", e);
    }
  }

  CompletableFuture<NodeReport> send(String node, ShardRequest request, Duration timeout) {
    Node address = first.knownNodes().find(node);
    PeerClient client = address == null ? null : first.client().server().peers().to(address);
    if (client == null) {
      return CompletableFuture.failedFuture(unreachable(node, new IOException("no connection")));
    }
    if (!isUp(node)) {
      client.reconnect();
    }
    long asked = System.nanoTime();
    return client
        .send(ShardWire.encode(ShardRequest.class, request), timeout)
        .handle((bytes, failure) -> {
          if (failure != null) {
            note(node, null, asked);
            if (isSilent(node)) {
              onSilence.accept(node);
            }
            throw unreachable(node, failure);
          }
          ShardRequest.Reply reply = ShardWire.decode(ShardRequest.Reply.class, bytes);
          note(node, reply.report(), asked);
          if (reply.state() != null) {
            throw new DatabaseException(SqlState.valueOf(reply.state()), reply.message());
          }
          return reply.report();
        });
  }

  private static DatabaseException unreachable(String node, Throwable cause) {
    return new DatabaseException(
        SqlState.CONNECTION_FAILURE, "node " + node + " does not respond", cause);
  }

  private synchronized void note(String node, @Nullable NodeReport report, long askedNanos) {
    Contact before = contacts.get(node);
    if (before != null && askedNanos - before.askedNanos() < 0) {
      return;
    }
    boolean up = report != null;
    contacts.put(
        node,
        new Contact(
            report == null ? report(node) : report,
            up,
            askedNanos,
            before != null && before.up() == up ? before.sinceNanos() : askedNanos));
    contacts.keySet().retainAll(Set.copyOf(nodes()));
    BinaryOperator<GroupState> better =
        BinaryOperator.maxBy(
            Comparator.comparingLong(GroupState::generation)
                .thenComparing(group -> isUp(group.node()))
                .thenComparing(GroupState::leads)
                .thenComparingLong(GroupState::term)
                .thenComparingLong(GroupState::configurationIndex));
    Map<Integer, GroupState> best = new HashMap<>();
    for (Contact contact : contacts.values()) {
      contact
          .report()
          .replicas()
          .forEach((shard, replica) -> {
            if (replica.group() != null) {
              best.merge(shard, replica.group(), better);
            }
          });
    }
    boolean changed = !up || before == null || !before.up() || !best.equals(groups);
    groups = best;
    if (changed) {
      first.changes().touch();
    }
  }

  /** The members of a shard's group and the node that joins it, as last reported. */
  List<ShardReplica> replicas(int shard) {
    GroupState group = group(shard);
    if (group == null) {
      return List.of();
    }
    Map<String, String> roles = new TreeMap<>();
    if (group.invitation() != null) {
      roles.put(group.invitation().node(), "joining");
    }
    group.listeners().forEach(node -> roles.put(node, "listener"));
    group
        .voters()
        .forEach(node -> roles.put(node, node.equals(leader(shard)) ? "leader" : "follower"));
    List<ShardReplica> replicas = new ArrayList<>();
    roles.forEach((node, role) -> {
      NodeReport.Replica replica = report(node).replica(shard);
      replicas.add(
          new ShardReplica(
              shard,
              node,
              report(node).zone(),
              role,
              problem(shard, node),
              replica.appliedIndex(),
              replica.usage()));
    });
    return replicas;
  }

  /** Why a node has no open replica of a shard; null if it has. */
  @Nullable String problem(int shard, String node) {
    if (!isUp(node)) {
      return "the node does not respond";
    }
    NodeReport.Replica replica = report(node).replica(shard);
    return replica.group() != null
        ? null
        : Objects.requireNonNullElse(replica.problem(), "it is being copied or opened");
  }
}

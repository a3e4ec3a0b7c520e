package io.phenixdb.cluster;

import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Confirms that a quorum of nodes has not left a term, so that no later leader can have committed
 * anything. This is the leadership check of a linearizable read (Ongaro, "Consensus: Bridging
 * Theory and Practice", section 6.4). Ratis skips its own check once any read was confirmed at the
 * same commit index, which lets a deposed leader answer. Thread-safe.
 */
final class TermQuorum {
  private final String self;
  private final String clusterId;
  private final int shard;
  private final PeerConnections peers;

  TermQuorum(String self, String clusterId, int shard, PeerConnections peers) {
    this.shard = shard;
    this.self = self;
    this.clusterId = clusterId;
    this.peers = peers;
  }

  /**
   * Asks the voters for their terms.
   *
   * @param term the term of this node when the read began
   * @param lists the voters; two lists while the membership changes, and each needs a majority
   * @return completes with true as soon as enough have answered with no later term
   */
  CompletableFuture<Boolean> confirm(long term, List<NodeList> lists) {
    List<Node> others =
        lists.stream()
            .flatMap(list -> list.nodes().stream())
            .filter(node -> !node.id().equals(self))
            .distinct()
            .toList();
    Set<String> confirmed = ConcurrentHashMap.newKeySet();
    confirmed.add(self);
    if (others.isEmpty()) {
      return CompletableFuture.completedFuture(isQuorum(confirmed, lists));
    }
    CompletableFuture<Boolean> outcome = new CompletableFuture<>();
    AtomicInteger awaited = new AtomicInteger(others.size());
    for (Node node : others) {
      ask(
          node,
          status -> {
            if (status != null && status.clusterId().equals(clusterId) && status.isNotPast(term)) {
              confirmed.add(node.id());
            }
            boolean last = awaited.decrementAndGet() == 0;
            if (isQuorum(confirmed, lists)) {
              outcome.complete(true);
            } else if (last) {
              peers.reconnect();
              outcome.complete(false);
            }
          });
    }
    return outcome;
  }

  private static boolean isQuorum(Set<String> ids, List<NodeList> lists) {
    return lists.stream()
        .allMatch(list ->
            list.nodes().stream().filter(node -> ids.contains(node.id())).count()
                >= list.majority());
  }

  private void ask(Node node, Consumer<@Nullable NodeStatus> answer) {
    PeerClient client = peers.to(node);
    if (client == null) {
      answer.accept(null);
    } else {
      client.about(shard).askStatus(answer);
    }
  }
}

package io.phenixdb.cluster;

import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Has the other nodes keep their log for this one, from when it begins to copy the database until
 * it follows: however long that takes, and however much is written meanwhile. Thread-safe.
 */
final class LogReservation implements AutoCloseable {
  private static final int PAUSE_SECONDS = 5;

  private final String self;
  private final ReplicaSite site;
  private final long firstIndex;
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile boolean needless;

  /** Those to ask; confined to the thread. */
  private Set<Node> others;

  /** Begins to ask for the entries from one on. */
  LogReservation(ReplicaSite site, NodeList nodes, long firstIndex) {
    this.self = site.options().nodeId();
    this.others = Set.copyOf(nodes.nodes());
    this.site = site;
    this.firstIndex = firstIndex;
    Thread.ofPlatform().daemon().name("phenix-reserve-log").start(this::run);
  }

  private void run() {
    try {
      do {
        ask(firstIndex);
      } while (!ended.await(PAUSE_SECONDS, TimeUnit.SECONDS));
      if (needless) {
        ask(Long.MAX_VALUE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Repeats the request to nodes that did not answer, and to new members. */
  private void ask(long from) {
    Set<Node> known = new HashSet<>(others);
    for (Node node : others) {
      try (PeerClient client = site.connect(node)) {
        NodeStatus status = client.status(NodeService.keep(self, from));
        if (status != null) {
          known.addAll(status.nodes().nodes());
        }
      }
    }
    known.removeIf(node -> node.id().equals(self));
    others = known;
  }

  /** This node has caught up, so the others may discard the entries that they kept for it. */
  void release() {
    needless = true;
    ended.countDown();
  }

  /** Asks no more; the others keep their log a moment longer, should this node come back. */
  @Override
  public void close() {
    ended.countDown();
  }
}

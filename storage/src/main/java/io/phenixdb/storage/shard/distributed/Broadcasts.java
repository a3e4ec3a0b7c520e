package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.state.QuorumWait;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages to all other nodes, in order and once. Each node has a queue in memory that is
 * retried until the node acknowledges it or leaves the cluster. Thread-safe.
 */
final class Broadcasts {
  private static final Logger LOGGER = LoggerFactory.getLogger(Broadcasts.class);
  private static final long MAX_QUEUED_BYTES = 32L << 20;
  private static final int OVERHEAD_BYTES = 100;
  private static final int BATCH = 256;
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final ClusterNode node;
  private final Map<String, Outbox> outboxes = new ConcurrentHashMap<>();

  /** The number of the next message of each stream. Guarded by itself. */
  private final Map<String, Long> expected = new HashMap<>();

  private volatile Consumer<byte[]> receiver = _ -> {};

  private record Queued(long number, byte[] message, CompletableFuture<Void> delivered) {}

  Broadcasts(ClusterNode node) {
    this.node = node;
  }

  void receiveWith(Consumer<byte[]> consumer) {
    receiver = consumer;
  }

  /** Queues a message, and waits briefly until the nodes that respond have it. */
  void send(byte[] message) {
    Map<Outbox, CompletableFuture<Void>> awaited = new HashMap<>();
    for (String peer : node.nodes().nodes()) {
      if (!peer.equals(node.nodes().self())) {
        Outbox outbox = outboxes.computeIfAbsent(peer, Outbox::new);
        CompletableFuture<Void> delivered = outbox.add(message);
        if (!outbox.lagging) {
          awaited.put(outbox, delivered);
        }
      }
    }
    QuorumWait.completes(
        CompletableFuture.allOf(awaited.values().toArray(CompletableFuture[]::new)),
        Peers.BRIEF_MILLIS);
    awaited.forEach((outbox, delivered) -> outbox.lagging = !delivered.isDone());
  }

  /** Takes a message of release 7e9813f1, which has no number. */
  void receive(byte[] message) {
    receiver.accept(message);
  }

  /**
   * Takes consecutive messages, except those that it has got before. An empty message tells the
   * receiver that the sender has dropped some.
   */
  void receive(String stream, long firstNumber, List<byte[]> messages) {
    synchronized (expected) {
      if (firstNumber > expected.getOrDefault(stream, firstNumber)) {
        receive(new byte[0]);
      }
      for (int i = 0; i < messages.size(); i++) {
        if (firstNumber + i >= expected.getOrDefault(stream, 0L)) {
          expected.put(stream, firstNumber + i + 1);
          receive(messages.get(i));
        }
      }
    }
  }

  private final class Outbox {
    private final String peer;
    private final String stream = UUID.randomUUID().toString();
    private final Deque<Queued> queue = new ArrayDeque<>();
    private long nextNumber;
    private long bytes;
    private boolean sending;
    private boolean overflowed;

    /** Senders do not wait for the node until it has caught up. */
    private volatile boolean lagging;

    Outbox(String peer) {
      this.peer = peer;
    }

    synchronized CompletableFuture<Void> add(byte[] message) {
      while (bytes > MAX_QUEUED_BYTES) {
        if (!overflowed) {
          LOGGER.warn("node {} does not respond; its oldest notifications are dropped", peer);
        }
        overflowed = true;
        removeThrough(queue.element().number);
      }
      Queued queued = new Queued(nextNumber++, message, new CompletableFuture<>());
      queue.add(queued);
      bytes += OVERHEAD_BYTES + message.length;
      if (!sending) {
        node.threads().execute(this::sendAll);
        sending = true;
      }
      return queued.delivered;
    }

    private synchronized void removeThrough(long number) {
      while (queue.peek() instanceof Queued first && first.number <= number) {
        bytes -= OVERHEAD_BYTES + queue.remove().message.length;
        first.delivered.complete(null);
      }
    }

    private synchronized List<Queued> nextBatch() {
      if (queue.isEmpty()) {
        sending = false;
        lagging = false;
        overflowed = false;
      }
      return queue.stream().limit(BATCH).toList();
    }

    private void sendAll() {
      for (List<Queued> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
        try {
          if (!node.rpc().isClosed() && node.nodes().nodes().contains(peer)) {
            deliver(batch);
          }
          removeThrough(batch.getLast().number);
        } catch (RuntimeException unreachable) {
          LockSupport.parkNanos(RETRY_NANOS);
        }
      }
    }

    private void deliver(List<Queued> batch) {
      try {
        var _ =
            node.peers()
                .ask(
                    peer,
                    service ->
                        service.deliverInOrder(
                            stream,
                            batch.getFirst().number,
                            batch.stream().map(Queued::message).toList()));
      } catch (DatabaseException e) {
        if (e.state() != SqlState.FEATURE_NOT_SUPPORTED) {
          throw e;
        }
        for (Queued queued : batch) {
          var _ = node.peers().ask(peer, service -> service.deliver(queued.message));
          removeThrough(queued.number);
        }
      }
    }
  }
}

package io.phenixdb.cluster.transport;

import io.phenixdb.storage.engine.NodeChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that sends the entries and heartbeats of all groups that a node leads. Thread-safe.
 */
public final class Replicator implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(Replicator.class);

  /** A stream that has ended is opened again within this many heartbeats. */
  private static final int RETRY_BEATS = 4;

  private final Dialer dialer;
  private final long beatNanos;
  private final Map<String, AppendStream> streams = new ConcurrentHashMap<>();
  private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean woken = new AtomicBoolean();
  private final Thread thread =
      Thread.ofPlatform().daemon().name("phenix-replicator").unstarted(this::run);
  private volatile boolean closed;
  private volatile Runnable onFailure = () -> {};

  // Confined to the thread.
  private long nextBeatNanos = System.nanoTime();
  private long beats;

  /** Opens the channels to the {@link AppendReceiver}s of other nodes. */
  public interface Dialer {
    /** Whether the last attempt to connect to a node has failed. */
    boolean isUnreachable(RaftPeer node);

    /** Null if this node is closing. */
    @Nullable NodeChannel call(RaftPeer node, NodeChannel.Receiver receiver);
  }

  /** A replicator that sends nothing until it is started. */
  public Replicator(Dialer dialer, Duration heartbeat) {
    this.dialer = dialer;
    this.beatNanos = heartbeat.toNanos();
  }

  /** Names what counts the failures of its thread, for {@code phenix.background.failures}. */
  public void onFailure(Runnable counter) {
    onFailure = counter;
  }

  /** Starts its thread. */
  public void start() {
    thread.start();
  }

  boolean isUnreachable(RaftPeer node) {
    return dialer.isUnreachable(node);
  }

  /** The stream to a node if it is ready. The first call opens it. */
  @Nullable AppendStream streamTo(RaftPeer node) {
    AppendStream stream =
        streams.computeIfAbsent(
            node.getAddress(),
            _ -> {
              AppendStream fresh = new AppendStream(this::execute);
              execute(() -> fresh.connect(dialer.call(node, fresh)));
              return fresh;
            });
    return stream.isReady() ? stream : null;
  }

  void attach(SharedAppender.Attachment appender, AppendStream stream) {
    execute(() -> stream.attach(appender));
  }

  private void execute(Runnable event) {
    events.add(event);
    wake();
  }

  /** Has the thread look for requests to send. */
  void wake() {
    if (!woken.getAndSet(true)) {
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    while (!closed) {
      try {
        woken.set(false);
        work();
      } catch (RuntimeException | OutOfMemoryError e) {
        onFailure.run();
        LOGGER.warn("the shared Raft streams are opened again", e);
        streams.values().forEach(AppendStream::close);
      }
      if (!woken.get()) {
        LockSupport.parkNanos(nextBeatNanos - System.nanoTime());
      }
    }
    streams.values().forEach(AppendStream::close);
  }

  private void work() {
    while (events.poll() instanceof Runnable event) {
      event.run();
    }
    if (System.nanoTime() - nextBeatNanos >= 0) {
      nextBeatNanos = System.nanoTime() + beatNanos;
      if (++beats % RETRY_BEATS == 0) {
        streams.values().removeIf(AppendStream::hasEnded);
      }
      streams.values().forEach(AppendStream::beat);
    }
    streams.values().forEach(AppendStream::flush);
  }

  @Override
  public void close() {
    closed = true;
    wake();
  }
}

package io.phenixdb.cluster.rpc;

import static java.util.Objects.requireNonNullElse;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.RemoteWait;
import io.phenixdb.storage.error.DatabaseException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one side of a conversation, and the futures that the other completes.
 * Thread-safe.
 */
final class Mailbox {
  static final String ENDED = "the work on another node has ended";

  private static final long POLL_MILLIS = 100;

  private final Link link;
  private final long id;
  private final boolean opener;
  private final BlockingQueue<Optional<ByteReader>> inbox = new LinkedBlockingQueue<>();
  private final Map<Long, CompletableFuture<Void>> signals = new ConcurrentHashMap<>();
  private final AtomicBoolean ended = new AtomicBoolean();
  private volatile @Nullable DatabaseException endCause;
  private volatile boolean closedByPeer;
  private volatile Runnable whileWaiting = () -> {};

  /** Starts a reader at the next message or at the end; null while there is one. */
  private final AtomicReference<@Nullable Runnable> wakeUp = new AtomicReference<>();

  /** The service that the first message asks for; null afterwards. */
  private volatile @Nullable String unopened;

  /** A mailbox; {@code service} is null on the side that answers. */
  Mailbox(Link link, long id, @Nullable String service) {
    this.link = link;
    this.id = id;
    this.opener = service != null;
    this.unopened = service;
  }

  Link link() {
    return link;
  }

  boolean isOpener() {
    return opener;
  }

  void send(ByteWriter frames) {
    String service = unopened;
    unopened = null;
    link.send(
        service == null ? Link.Kind.FRAMES : Link.Kind.OPEN,
        id,
        out -> {
          if (service != null) {
            out.putString(service);
          }
          out.putBytes(frames.array(), 0, frames.size());
        });
  }

  void deliver(ByteReader frames) {
    enqueue(Optional.of(frames));
  }

  private void enqueue(Optional<ByteReader> message) {
    inbox.add(message);
    wake();
  }

  private void wake() {
    if (wakeUp.getAndSet(null) instanceof Runnable reader) {
      reader.run();
    }
  }

  /** Whether {@link #take} would return at once. */
  boolean isReady() {
    return !inbox.isEmpty() || hasEnded();
  }

  /** Whether a message waits, other than the end. */
  boolean hasMessages() {
    return inbox.peek() instanceof Optional<ByteReader> next && next.isPresent();
  }

  /** Runs an action once, as soon as the mailbox is ready. The action must not wait. */
  void whenReady(Runnable action) {
    wakeUp.set(action);
    if (isReady()) {
      wake();
    }
  }

  void whileWaiting(Runnable check) {
    whileWaiting = check;
  }

  /**
   * The next message, or null after the end. A call cannot be left half done, so it defers
   * interrupts.
   */
  @Nullable ByteReader take() {
    boolean interrupted = false;
    try {
      while (!(hasEnded() && inbox.isEmpty())) {
        try {
          if (inbox.poll(POLL_MILLIS, TimeUnit.MILLISECONDS) instanceof Optional<ByteReader> next) {
            return next.orElse(null);
          }
          whileWaiting.run();
          if (link.isSilent()) {
            RemoteWait.check(); // Ends the conversation, which a node that responds is spared.
          }
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
      return null;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Tells the other side when a future completes. */
  void forward(long signal, CompletableFuture<?> future) {
    var unused = future.whenComplete((_, failure) -> signal(signal, failure));
  }

  private void signal(long signal, @Nullable Throwable failure) {
    if (unopened != null) {
      // The other side drops the signals of conversations that it does not know.
      send(new ByteWriter(0));
    }
    link.send(
        Link.Kind.SIGNAL,
        id,
        out -> {
          out.putVarLong(signal);
          link.writeError(failure, out);
        });
  }

  /** The future that the other side forwards. It fails if the conversation ends first. */
  CompletableFuture<Void> expect(long signal) {
    CompletableFuture<Void> future = meet(signal);
    if (hasEnded()) {
      future.completeExceptionally(failure());
    }
    return future;
  }

  void signalled(long signal, @Nullable DatabaseException failure) {
    CompletableFuture<Void> future = meet(signal);
    boolean unused =
        failure == null ? future.complete(null) : future.completeExceptionally(failure);
  }

  /** A signal may arrive before it is expected. The second of the two removes the entry. */
  private CompletableFuture<Void> meet(long signal) {
    CompletableFuture<Void> fresh = new CompletableFuture<>();
    return signals.putIfAbsent(signal, fresh) == null
        ? fresh
        : requireNonNullElse(signals.remove(signal), fresh);
  }

  boolean hasEnded() {
    return ended.get();
  }

  /** The error of calls after the end. */
  DatabaseException failure() {
    return endCause instanceof DatabaseException cause
        ? new DatabaseException(cause.state(), String.valueOf(cause.getMessage()), cause)
        : Link.lost(ENDED);
  }

  /** Ends both sides. */
  void close(@Nullable DatabaseException cause) {
    if (!hasEnded() && unopened == null) {
      link.send(Link.Kind.CLOSE, id, out -> link.writeError(cause, out));
    }
    end(cause);
  }

  /** Ends this side now, and the other without a message of its own. */
  void closeLater() {
    if (!hasEnded() && unopened == null) {
      link.closeLater(id);
    }
    end(null);
  }

  void closedByPeer(@Nullable DatabaseException cause) {
    closedByPeer = true;
    end(cause);
  }

  boolean wasClosedByPeer() {
    return closedByPeer;
  }

  /** Ends this side. */
  void end(@Nullable DatabaseException cause) {
    if (!hasEnded()) {
      endCause = cause;
      ended.set(true);
      link.forget(id);
      enqueue(Optional.empty());
      signals
          .values()
          .forEach(future ->
              future.completeExceptionally(
                  cause == null && !opener ? link.closedError() : failure()));
    }
  }
}

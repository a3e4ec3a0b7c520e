package io.phenixdb.server.http;

import io.phenixdb.executor.connection.avatica.FrameService;
import io.phenixdb.executor.session.Caller;
import io.phenixdb.jdbc.wire.PlainHttp;
import io.phenixdb.server.limit.RequestSlots;
import io.phenixdb.server.monitoring.RequestObserver;
import io.phenixdb.storage.runtime.schedule.Waiting;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.AbstractHandler;
import org.eclipse.jetty.util.component.Graceful;

/**
 * Answers the driver's short requests of the {@linkplain PlainHttp usual form} without Jetty's
 * parser and handlers, which take longer than a lookup by key. Thread-safe.
 *
 * <p>These requests are admitted, timed and paced like all others. Nothing is refused here: a
 * request that is not admitted goes to the handlers, which refuse it. This class is a handler only
 * so that a server that stops waits for it.
 *
 * <p>A new rule for HTTP requests must be added here as well as to a handler.
 */
final class PlainRequests extends AbstractHandler implements Graceful {
  private final FrameService frames;
  private final AdmissionHandler admission;
  private final StalledClientHandler stalled;
  private final RequestObserver observer;
  private final IntPredicate allowsLength;
  private final AtomicInteger running = new AtomicInteger();
  private final CompletableFuture<Void> drained = new CompletableFuture<>();
  private volatile boolean stopping;

  /** The handlers whose rules apply. */
  record Rules(
      AdmissionHandler admission, StalledClientHandler stalled, RequestObserver observer) {}

  /**
   * Answers for a server.
   *
   * @param allowsLength whether a message of this many bytes may be answered here
   */
  PlainRequests(FrameService frames, Rules rules, IntPredicate allowsLength) {
    this.frames = frames;
    this.admission = rules.admission();
    this.stalled = rules.stalled();
    this.observer = rules.observer();
    this.allowsLength = allowsLength;
  }

  /** Answers a request; false when nothing was done and it has to go to the handlers. */
  boolean answer(SteadyConnection link, PlainHttp.Request request) throws IOException {
    running.incrementAndGet();
    try {
      RequestSlots.Slot slot =
          stopping || !allowsLength.test(request.message().length)
              ? null
              : admission.tryEnter(link.clientAddress());
      if (slot == null) {
        return false;
      }
      try (slot) {
        observer.observeFrame(requestId -> respond(link, request, requestId, slot));
      }
      return true;
    } finally {
      if (running.decrementAndGet() == 0 && stopping) {
        drained.complete(null);
      }
    }
  }

  private void respond(
      SteadyConnection link, PlainHttp.Request request, String requestId, RequestSlots.Slot slot)
      throws IOException {
    byte[] answer =
        Caller.callAs(
            request.caller(),
            () ->
                link.whileWatched(
                    () -> Waiting.holding(slot, () -> frames.answer(request.message()))));
    stalled.write(
        link,
        ByteBuffer.wrap(PlainHttp.responseHead(answer.length, requestId)),
        ByteBuffer.wrap(answer));
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response) {
    // What Jetty has parsed is for the other handlers.
  }

  @Override
  public Future<Void> shutdown() {
    stopping = true;
    if (running.get() == 0) {
      drained.complete(null);
    }
    return drained;
  }

  @Override
  public boolean isShutdown() {
    return stopping;
  }
}

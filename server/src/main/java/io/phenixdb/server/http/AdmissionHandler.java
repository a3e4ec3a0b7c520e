package io.phenixdb.server.http;

import io.phenixdb.server.limit.ClientRates;
import io.phenixdb.server.limit.RequestMemory;
import io.phenixdb.server.limit.RequestSlots;
import io.phenixdb.server.telemetry.TelemetryPaths;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.schedule.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Supplier;
import javax.servlet.ServletException;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.HandlerWrapper;
import org.jspecify.annotations.Nullable;

/**
 * Lets as many requests in as the limits say, and queues the others. It refuses with a hint when to
 * come again: 503 when the queue is full or stands still, 429 when one client asks too often. A
 * full server still takes some short requests, so that clients can cancel, fetch and close.
 */
final class AdmissionHandler extends HandlerWrapper {
  private static final int SHORT_BYTES = 128;
  private static final int TOO_MANY_REQUESTS = 429;

  /** A burst of requests that all go on to wait for a lock frees a slot well within this time. */
  private static final Duration QUEUE_PATIENCE = Duration.ofSeconds(5);

  private final RequestSlots slots;
  private final Supplier<ServerLimits> limits;
  private final ClientRates rates;

  /** A handler that asks for the limits at each request. */
  AdmissionHandler(Supplier<ServerLimits> limits, ClientRates rates, RequestSlots slots) {
    this.slots = slots;
    this.limits = limits;
    this.rates = rates;
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException, ServletException {
    if (!rates.take(request.getRemoteAddr(), limits.get().clientRequestsPerSecond())) {
      // By default Prometheus drops the samples of a request that gets 429.
      int status =
          target.equals(TelemetryPaths.REMOTE_WRITE)
              ? HttpServletResponse.SC_SERVICE_UNAVAILABLE
              : TOO_MANY_REQUESTS;
      refuse(base, response, status, "too many requests from this client");
      return;
    }
    // Telemetry never takes the slots that are kept for cancelling and closing.
    boolean telemetry = TelemetryPaths.writes().contains(target);
    RequestSlots.Slot slot =
        enterOrQueue(telemetry ? Long.MAX_VALUE : request.getContentLengthLong());
    if (slot == null) {
      refuse(base, response, HttpServletResponse.SC_SERVICE_UNAVAILABLE, "the server is busy");
      return;
    }
    try (slot) {
      Waiting.holding(
          slot,
          () -> {
            if (telemetry) { // Its endpoint takes memory by the decompressed length.
              super.handle(target, base, request, response);
            } else {
              handleWithMemory(target, base, request, response);
            }
            return null;
          });
    } catch (IOException | ServletException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new ServletException(e);
    }
  }

  private void handleWithMemory(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException, ServletException {
    RequestMemory.Share memory;
    try {
      memory = RequestMemory.OF_JVM.take(request.getContentLengthLong());
    } catch (DatabaseException busy) {
      refuse(
          base,
          response,
          HttpServletResponse.SC_SERVICE_UNAVAILABLE,
          String.valueOf(busy.getMessage()));
      return;
    }
    try (memory) {
      super.handle(target, base, request, response);
    }
  }

  /**
   * Admits a short request if the limits allow it without the reserve. After null, the request has
   * not been counted.
   */
  RequestSlots.@Nullable Slot tryEnter(String clientAddress) {
    RequestSlots.Slot slot = slots.tryTake();
    if (slot != null && !rates.take(clientAddress, limits.get().clientRequestsPerSecond())) {
      slot.close();
      return null;
    }
    return slot;
  }

  /**
   * Admits a request of another port.
   *
   * @param control whether it may use the reserve
   * @throws DatabaseException 53400 when the client asks too often, 53300 when the queue is full or
   *     stands still
   */
  RequestSlots.Slot admit(String clientAddress, boolean control) {
    if (!rates.take(clientAddress, limits.get().clientRequestsPerSecond())) {
      throw new DatabaseException(
          SqlState.CONFIGURATION_LIMIT_EXCEEDED,
          "too many requests from this client; try again in a second");
    }
    RequestSlots.Slot slot = enterOrQueue(control ? 0 : Long.MAX_VALUE);
    if (slot == null) {
      throw new DatabaseException(
          SqlState.TOO_MANY_CONNECTIONS, "the server is busy; try again in a second");
    }
    return slot;
  }

  private RequestSlots.@Nullable Slot enterOrQueue(long lengthBytes) {
    try {
      RequestSlots.Slot slot = slots.tryTake();
      if (slot == null && lengthBytes <= SHORT_BYTES) {
        slot = slots.tryTakeReserved();
      }
      return slot == null ? slots.take(QUEUE_PATIENCE) : slot;
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      return null;
    }
  }

  /** The body is not read, so the connection cannot be used again. */
  private static void refuse(Request base, HttpServletResponse response, int status, String message)
      throws IOException {
    base.setHandled(true);
    response.setStatus(status);
    response.setHeader("Retry-After", "1");
    response.setHeader("Connection", "close");
    response.setContentType("text/plain; charset=utf-8");
    response
        .getOutputStream()
        .write((message + "; try again in a second\n").getBytes(StandardCharsets.UTF_8));
  }
}

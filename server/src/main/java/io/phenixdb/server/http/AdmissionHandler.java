package io.phenixdb.server.http;

import io.phenixdb.server.limit.ClientRates;
import io.phenixdb.server.limit.RequestMemory;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.servlet.ServletException;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.HandlerWrapper;
import org.jspecify.annotations.Nullable;

/**
 * Lets as many requests in as the limits say and refuses the others at once, with a hint when to
 * come again: 503 when the server is full, 429 when one client asks too often. A full server still
 * takes some short requests, so that clients can cancel, fetch and close.
 */
final class AdmissionHandler extends HandlerWrapper {
  /** Places for short requests beside those of the limit. */
  static final int RESERVED = 16;

  private static final int SHORT_BYTES = 128;
  private static final int TOO_MANY_REQUESTS = 429;

  private final AtomicInteger running = new AtomicInteger();
  private final Semaphore reserve = new Semaphore(RESERVED);
  private final Supplier<ServerLimits> limits;
  private final ClientRates rates;

  /** A handler that asks for the limits at each request. */
  AdmissionHandler(Supplier<ServerLimits> limits, ClientRates rates) {
    this.limits = limits;
    this.rates = rates;
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException, ServletException {
    if (!rates.take(request.getRemoteAddr(), limits.get().clientRequestsPerSecond())) {
      refuse(base, response, TOO_MANY_REQUESTS, "too many requests from this client");
      return;
    }
    Runnable leave = enter(request.getContentLengthLong());
    if (leave == null) {
      refuse(base, response, HttpServletResponse.SC_SERVICE_UNAVAILABLE, "the server is busy");
      return;
    }
    try {
      handleWithMemory(target, base, request, response);
    } finally {
      leave.run();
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
   * Admits a short request if the limits allow it without the reserve. After true, {@link #leave}
   * must follow. After false, the request has not been counted.
   */
  boolean tryEnter(String clientAddress) {
    if (!takePlace()) {
      return false;
    }
    boolean inTime = rates.take(clientAddress, limits.get().clientRequestsPerSecond());
    if (!inTime) {
      leave();
    }
    return inTime;
  }

  /**
   * Admits a request of another port.
   *
   * @param control whether it may use the reserve
   * @return gives the place back
   * @throws DatabaseException 53400 when the client asks too often, 53300 when the server is full
   */
  Runnable admit(String clientAddress, boolean control) {
    if (!rates.take(clientAddress, limits.get().clientRequestsPerSecond())) {
      throw new DatabaseException(
          SqlState.CONFIGURATION_LIMIT_EXCEEDED,
          "too many requests from this client; try again in a second");
    }
    Runnable leave = enter(control ? 0 : Long.MAX_VALUE);
    if (leave == null) {
      throw new DatabaseException(
          SqlState.TOO_MANY_CONNECTIONS, "the server is busy; try again in a second");
    }
    return leave;
  }

  private boolean takePlace() {
    boolean free = running.incrementAndGet() <= limits.get().requests();
    if (!free) {
      leave();
    }
    return free;
  }

  /** Gives a place back. */
  void leave() {
    running.decrementAndGet();
  }

  /** Takes a place and returns how to leave it, or null when there is none. */
  private @Nullable Runnable enter(long lengthBytes) {
    if (takePlace()) {
      return this::leave;
    }
    return lengthBytes <= SHORT_BYTES && reserve.tryAcquire() ? reserve::release : null;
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

package io.phenixdb.server.monitoring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.phenixdb.server.telemetry.TelemetryPaths;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.servlet.ServletException;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.HandlerWrapper;

/**
 * Times requests and gives each an id, which the log shows and the client gets back. Thread-safe.
 *
 * <p>Meter: {@code phenix.http.requests}, tags {@code endpoint} ({@code frames} is the driver,
 * {@code avatica} other clients of its protocol, {@code console} browsers, {@code graphql}, {@code
 * telemetry}, {@code monitoring} the rest) and {@code status}. Refused requests are among them:
 * 429, 503.
 */
public final class RequestObserver extends HandlerWrapper {
  private static final Duration[] BOUNDS = {
    Duration.ofMillis(1),
    Duration.ofMillis(5),
    Duration.ofMillis(25),
    Duration.ofMillis(100),
    Duration.ofMillis(500),
    Duration.ofSeconds(2),
    Duration.ofSeconds(10)
  };

  private static final Kind ANSWERED_FRAME = new Kind("frames", HttpServletResponse.SC_OK);

  private final MeterRegistry registry;
  private final Map<Kind, Timer> timers = new ConcurrentHashMap<>();

  /** What requests have in common: few endpoints and few statuses, so few timers. */
  private record Kind(String endpoint, int status) {}

  /** An observer that counts in a registry. */
  public RequestObserver(MeterRegistry registry) {
    this.registry = registry;
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException, ServletException {
    long start = System.nanoTime();
    response.setHeader(RequestId.HEADER, RequestId.begin(request.getHeader(RequestId.HEADER)));
    try {
      super.handle(target, base, request, response);
    } finally {
      end(new Kind(endpoint(target, request), response.getStatus()), start);
    }
  }

  /** Answers a request that has an id. */
  @FunctionalInterface
  public interface Response {
    /** Writes the response. */
    void write(String requestId) throws IOException;
  }

  /** Observes a request of the driver that does not pass through the handlers. */
  public void observeFrame(Response response) throws IOException {
    long start = System.nanoTime();
    try {
      response.write(RequestId.begin(null));
    } finally {
      end(ANSWERED_FRAME, start);
    }
  }

  private void end(Kind kind, long startNanos) {
    RequestId.end();
    timers
        .computeIfAbsent(kind, this::timer)
        .record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
  }

  private static String endpoint(String target, HttpServletRequest request) {
    if (target.equals("/frames")) {
      return "frames";
    }
    if (target.equals("/graphql")) {
      return "graphql";
    }
    if (TelemetryPaths.writes().contains(target)) {
      return "telemetry";
    }
    if (target.startsWith("/console")) {
      return "console";
    }
    return request.getMethod().equals("POST") ? "avatica" : "monitoring";
  }

  private Timer timer(Kind kind) {
    return Timer.builder("phenix.http.requests")
        .description("Time to answer a request")
        .tag("endpoint", kind.endpoint())
        .tag("status", Integer.toString(kind.status()))
        .serviceLevelObjectives(BOUNDS)
        .register(registry);
  }
}

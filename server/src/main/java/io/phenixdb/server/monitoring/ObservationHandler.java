package io.phenixdb.server.monitoring;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.AbstractHandler;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code GET /metrics} in Prometheus' text format, and {@code /health}, {@code /health/live}
 * and {@code /health/ready} with status 200 or 503. HEAD gives the same without a body.
 */
public final class ObservationHandler extends AbstractHandler {
  private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry;
  private final HealthChecks checks;

  /** A handler of a server. */
  public ObservationHandler(PrometheusMeterRegistry registry, HealthChecks checks) {
    this.registry = registry;
    this.checks = checks;
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (!HttpMethod.GET.is(request.getMethod()) && !HttpMethod.HEAD.is(request.getMethod())) {
      return;
    }
    switch (target) {
      case "/metrics" -> answer(base, response, PROMETHEUS_TEXT, registry.scrape());
      case "/health/live" -> health(base, response, checks.notLive());
      case "/health/ready" -> health(base, response, checks.notReady());
      case "/health" -> health(base, response, checks.notHealthy());
      case "/graphql", "/ping" -> {} // Their endpoints come behind the admission of requests.
      default -> {
        response.setStatus(HttpServletResponse.SC_NOT_FOUND);
        answer(
            base,
            response,
            "text/plain; charset=utf-8",
            "PhenixDB: connect with jdbc:phenix://host:port; see /console, /health and /metrics\n");
      }
    }
  }

  /** A stopping server has closed its port, so a probe gets no answer. */
  private void health(Request base, HttpServletResponse response, @Nullable String reason)
      throws IOException {
    if (reason == null) {
      answer(base, response, "application/json", "{\"status\":\"UP\"}\n");
      return;
    }
    response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
    answer(
        base,
        response,
        "application/json",
        "{\"status\":\"DOWN\",\"reason\":\"" + reason + "\"}\n");
  }

  private static void answer(
      Request base, HttpServletResponse response, String contentType, String text)
      throws IOException {
    base.setHandled(true);
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    response.setContentType(contentType);
    response.setContentLength(bytes.length);
    response.getOutputStream().write(bytes);
  }
}

package io.phenixdb.server.monitoring;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.phenixdb.executor.session.PastStatement;
import io.phenixdb.server.telemetry.TelemetryPaths;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.servlet.ServletException;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.HandlerWrapper;
import org.jspecify.annotations.Nullable;

/**
 * Sends spans to an OpenTelemetry collector: one for each request, below the client's own when the
 * request has a {@code traceparent} header, and below it one for each statement that was slow or
 * has failed. Thread-safe.
 *
 * <p>Spans wait in a bounded queue and go in batches; when the collector is unavailable they are
 * lost, and requests do not notice.
 */
public final class Tracing extends HandlerWrapper implements AutoCloseable {
  private static final AttributeKey<String> METHOD = AttributeKey.stringKey("http.request.method");
  private static final AttributeKey<String> PATH = AttributeKey.stringKey("url.path");
  private static final AttributeKey<Long> STATUS =
      AttributeKey.longKey("http.response.status_code");
  private static final AttributeKey<String> SYSTEM = AttributeKey.stringKey("db.system.name");
  private static final AttributeKey<String> QUERY = AttributeKey.stringKey("db.query.text");
  private static final AttributeKey<String> SQLSTATE =
      AttributeKey.stringKey("db.response.status_code");
  private static final Pattern HEADER =
      Pattern.compile("([\\w.-]+)\\s*=\\s*((?:[ -$&-~]|%[2-7]\\p{XDigit})*+)");
  private static final int SERVER_ERROR = 500;
  private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST");
  private static final Set<String> ROUTES =
      Set.of("/", "/frames", "/metrics", "/health", "/health/live", "/health/ready");

  private static final TextMapGetter<HttpServletRequest> HEADERS =
      new TextMapGetter<>() {
        @Override
        public Iterable<String> keys(HttpServletRequest request) {
          return Collections.list(request.getHeaderNames());
        }

        @Override
        public @Nullable String get(@Nullable HttpServletRequest request, String key) {
          return request == null ? null : request.getHeader(key);
        }
      };

  private final SdkTracerProvider provider;
  private final Tracer tracer;

  /**
   * Sends to an endpoint that takes OTLP over HTTP, such as {@code http://host:4318/v1/traces}.
   *
   * @param environment may give the headers of the requests, in OpenTelemetry's variables
   * @throws DatabaseException 22023 if such a variable is malformed
   */
  public Tracing(URI endpoint, Map<String, String> environment) {
    Map<String, String> headers = headers(environment);
    OtlpHttpSpanExporter exporter =
        OtlpHttpSpanExporter.builder()
            .setEndpoint(endpoint.toString())
            .setHeaders(() -> headers)
            .build();
    this.provider =
        SdkTracerProvider.builder()
            .setResource(
                Resource.getDefault()
                    .merge(
                        Resource.create(
                            Attributes.of(AttributeKey.stringKey("service.name"), "phenixdb"))))
            .addSpanProcessor(BatchSpanProcessor.builder(exporter).build())
            .build();
    this.tracer = provider.get("io.phenixdb");
  }

  /** Reads {@code name=value} pairs, separated by commas, whose values are percent-encoded. */
  private static Map<String, String> headers(Map<String, String> environment) {
    String variable =
        environment.getOrDefault("OTEL_EXPORTER_OTLP_TRACES_HEADERS", "").isBlank()
            ? "OTEL_EXPORTER_OTLP_HEADERS"
            : "OTEL_EXPORTER_OTLP_TRACES_HEADERS";
    Map<String, String> headers = new HashMap<>();
    for (String pair : environment.getOrDefault(variable, "").split(",", -1)) {
      if (pair.isBlank()) {
        continue;
      }
      Matcher header = HEADER.matcher(pair.strip());
      if (!header.matches()) { // The message leaves the pair out, which may be a secret.
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT,
            variable
                + " must be name=value pairs, separated by commas, with percent-encoded values");
      }
      headers.put(
          header.group(1),
          URLDecoder.decode(header.group(2).replace("+", "%2B"), StandardCharsets.UTF_8));
    }
    return headers;
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException, ServletException {
    Context client =
        W3CTraceContextPropagator.getInstance().extract(Context.root(), request, HEADERS);
    Span span =
        tracer
            .spanBuilder(name(request.getMethod(), target))
            .setSpanKind(SpanKind.SERVER)
            .setParent(client)
            .setAttribute(METHOD, request.getMethod())
            .setAttribute(PATH, target)
            .startSpan();
    try (Scope unused = span.makeCurrent()) {
      super.handle(target, base, request, response);
    } finally {
      span.setAttribute(STATUS, (long) response.getStatus());
      if (response.getStatus() >= SERVER_ERROR) {
        span.setStatus(StatusCode.ERROR);
      }
      span.end();
    }
  }

  /** One of few: collectors group by it, and a caller may ask for any path. */
  private static String name(String method, String target) {
    String known = METHODS.contains(method) ? method : "HTTP";
    if (target.startsWith("/console")) {
      return known + " /console";
    }
    return ROUTES.contains(target) || TelemetryPaths.writes().contains(target)
        ? known + " " + target
        : known;
  }

  /** Adds a span for a statement that has just ended on this thread. */
  public void statement(PastStatement statement) {
    Instant end = Instant.now();
    String word = statement.sql().strip().split("\\s+", 2)[0].toUpperCase(Locale.ROOT);
    Span span =
        tracer
            .spanBuilder(word)
            .setStartTimestamp(end.minus(statement.elapsedMicros(), ChronoUnit.MICROS))
            .setAttribute(SYSTEM, "phenixdb")
            .setAttribute(QUERY, statement.sql())
            .startSpan();
    String state = statement.state();
    if (state != null) {
      span.setAttribute(SQLSTATE, state);
      span.setStatus(StatusCode.ERROR, String.valueOf(statement.message()));
    }
    span.end(end);
  }

  /** Sends what waits, for ten seconds at most. */
  @Override
  public void close() {
    provider.close();
  }
}

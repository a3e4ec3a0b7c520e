package io.phenixdb.server.telemetry;

import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.executor.session.Session;
import io.phenixdb.server.spi.HeaderLogin;
import io.phenixdb.server.telemetry.store.Ingestion;
import io.phenixdb.server.telemetry.store.Points;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.InternalErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.AbstractHandler;

/** Handles the {@linkplain TelemetryPaths paths of telemetry}. Thread-safe. */
public final class TelemetryEndpoint extends AbstractHandler {
  /** The longest array that every JVM allocates, with room for one byte beyond a limit. */
  private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 16;

  private final HeaderLogin login;
  private final InstantSource clock;
  private final Limits limits;
  private final Map<String, TelemetryMeters> meters = new HashMap<>();

  /**
   * The server's limits, which are asked for at each request.
   *
   * @param requestBytes the longest body
   * @param statementMillis how long a statement may run, or 0 for any time
   */
  public record Limits(LongSupplier requestBytes, LongSupplier statementMillis) {}

  /**
   * The endpoint of a server.
   *
   * @param clock gives the time of points that have none
   */
  public TelemetryEndpoint(
      HeaderLogin login, InstantSource clock, Limits limits, MeterRegistry registry) {
    this.login = login;
    this.clock = clock;
    this.limits = limits;
    for (Protocol protocol : TelemetryPaths.WRITES.values()) {
      meters.put(protocol.name(), TelemetryMeters.of(protocol, registry));
    }
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (TelemetryPaths.WRITES.get(target) instanceof Protocol protocol) {
      base.setHandled(true);
      write(protocol, request, response);
    } else if (target.equals(TelemetryPaths.PING)) {
      base.setHandled(true);
      response.setStatus(HttpServletResponse.SC_NO_CONTENT);
      response.setHeader("X-Influxdb-Version", "PhenixDB");
    } else if (TelemetryPaths.UNSUPPORTED.get(target) instanceof String reason) {
      base.setHandled(true);
      response.setStatus(HttpServletResponse.SC_NOT_FOUND);
      response.setContentType("text/plain; charset=utf-8");
      response.getOutputStream().write((reason + "\n").getBytes(StandardCharsets.UTF_8));
    }
  }

  private void write(Protocol protocol, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    try {
      Ingestion.Outcome outcome = store(protocol, request);
      if (meters.get(protocol.name()) instanceof TelemetryMeters counters) {
        counters.count(outcome);
      }
      protocol.answer(outcome, response);
    } catch (HttpRefusal refusal) {
      Answers.fail(protocol, refusal.status(), String.valueOf(refusal.getMessage()), response);
    } catch (DatabaseException failure) {
      DatabaseException reported = InternalErrors.reported(failure);
      Answers.fail(
          protocol, Answers.status(reported), String.valueOf(reported.getMessage()), response);
    }
  }

  private Ingestion.Outcome store(Protocol protocol, HttpServletRequest request)
      throws IOException {
    TelemetryRequest sent = new TelemetryRequest(request, clock.instant());
    HeaderLogin.Client client = login.authenticate(sent.session());
    Function<byte[], Points.Reader> reader = protocol.readerFor(sent);
    long limitBytes = Math.min(limits.requestBytes().getAsLong(), protocol.maxBodyBytes());
    try (RequestBody body =
            RequestBody.read(
                request, protocol.defaultEncoding(), Math.clamp(limitBytes, 0, MAX_ARRAY_BYTES));
        Session session = client.connect()) {
      long timeoutMillis = limits.statementMillis().getAsLong();
      if (timeoutMillis > 0) {
        session.setOption("statement_timeout", Long.toString(timeoutMillis));
      }
      return new Ingestion(client.database(), session).store(reader.apply(body.bytes()));
    }
  }
}

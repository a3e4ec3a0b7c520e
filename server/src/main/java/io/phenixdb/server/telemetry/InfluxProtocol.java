package io.phenixdb.server.telemetry;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.server.telemetry.format.LineProtocol;
import io.phenixdb.server.telemetry.format.Precision;
import io.phenixdb.server.telemetry.store.Ingestion;
import io.phenixdb.server.telemetry.store.Points;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.function.Function;
import javax.servlet.http.HttpServletResponse;

/** The write APIs of InfluxDB 1 and 2. */
final class InfluxProtocol implements Protocol {
  private static final Set<String> DEFAULT_POLICIES = Set.of("", "autogen", "default");

  @Override
  public String name() {
    return "influx";
  }

  @Override
  public String partName() {
    return "line";
  }

  @Override
  public Function<byte[], Points.Reader> readerFor(TelemetryRequest request) {
    if (!DEFAULT_POLICIES.contains(request.parameter("rp"))) {
      throw new HttpRefusal(
          HttpServletResponse.SC_BAD_REQUEST,
          "named retention policies are not supported; give the table a TIERING clause");
    }
    Precision precision = Precision.named(request.parameter("precision"));
    long nowMicros = ChronoUnit.MICROS.between(Instant.EPOCH, request.arrival());
    return body -> LineProtocol.reader(body, precision, nowMicros);
  }

  @Override
  public long maxBodyBytes() {
    return HeapLimits.REQUEST_BYTES;
  }

  @Override
  public void answer(Ingestion.Outcome outcome, HttpServletResponse response) throws IOException {
    Answers.allOrFailure(this, outcome, response);
  }

  /** Clients of version 1 read the member "error", and those of version 2 the others. */
  @Override
  public void writeError(int status, String message, HttpServletResponse response)
      throws IOException {
    String json =
        JsonNodeFactory.instance
            .objectNode()
            .put("code", code(status))
            .put("message", message)
            .put("error", message)
            .toString();
    response.setContentType("application/json");
    response.getOutputStream().write(json.getBytes(StandardCharsets.UTF_8));
  }

  private static String code(int status) {
    return switch (status) {
      case HttpServletResponse.SC_UNAUTHORIZED -> "unauthorized";
      case HttpServletResponse.SC_FORBIDDEN -> "forbidden";
      case HttpServletResponse.SC_NOT_FOUND -> "not found";
      case HttpServletResponse.SC_REQUEST_ENTITY_TOO_LARGE -> "request too large";
      case HttpServletResponse.SC_UNSUPPORTED_MEDIA_TYPE -> "unsupported media type";
      case HttpServletResponse.SC_INTERNAL_SERVER_ERROR -> "internal error";
      case HttpServletResponse.SC_SERVICE_UNAVAILABLE -> "unavailable";
      default -> "invalid";
    };
  }
}

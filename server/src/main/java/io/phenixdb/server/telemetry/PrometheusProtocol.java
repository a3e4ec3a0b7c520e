package io.phenixdb.server.telemetry;

import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.server.telemetry.format.RemoteWrite;
import io.phenixdb.server.telemetry.store.Ingestion;
import io.phenixdb.server.telemetry.store.Points;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.function.Function;
import javax.servlet.http.HttpServletResponse;

/** Prometheus remote write 1.0. */
final class PrometheusProtocol implements Protocol {
  private static final Set<String> CONTENT_TYPES =
      Set.of("", "application/x-protobuf", "application/x-protobuf;proto=prometheus.writerequest");

  @Override
  public String name() {
    return "prometheus";
  }

  @Override
  public String partName() {
    return "series";
  }

  @Override
  public Function<byte[], Points.Reader> readerFor(TelemetryRequest request) {
    if (!CONTENT_TYPES.contains(request.contentType())) {
      throw new HttpRefusal(
          HttpServletResponse.SC_UNSUPPORTED_MEDIA_TYPE,
          "only remote write 1.0 is supported; send prometheus.WriteRequest as"
              + " application/x-protobuf");
    }
    return RemoteWrite::reader;
  }

  @Override
  public String defaultEncoding() {
    return "snappy";
  }

  @Override
  public long maxBodyBytes() {
    return HeapLimits.REQUEST_BYTES;
  }

  @Override
  public void answer(Ingestion.Outcome outcome, HttpServletResponse response) throws IOException {
    Answers.allOrFailure(this, outcome, response);
  }

  @Override
  public void writeError(int status, String message, HttpServletResponse response)
      throws IOException {
    response.setContentType("text/plain; charset=utf-8");
    response.getOutputStream().write((message + "\n").getBytes(StandardCharsets.UTF_8));
  }
}

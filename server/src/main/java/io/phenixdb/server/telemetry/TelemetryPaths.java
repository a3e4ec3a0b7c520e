package io.phenixdb.server.telemetry;

import java.util.Map;
import java.util.Set;

/** The paths that senders of telemetry use. */
public final class TelemetryPaths {
  /** Where Prometheus sends its samples. */
  public static final String REMOTE_WRITE = "/api/v1/write";

  /** Where InfluxDB's clients ask whether the server is up, by GET or HEAD. */
  public static final String PING = "/ping";

  static final Map<String, Protocol> WRITES =
      Map.of(
          "/write",
          new InfluxProtocol(),
          "/api/v2/write",
          new InfluxProtocol(),
          REMOTE_WRITE,
          new PrometheusProtocol(),
          "/v1/metrics",
          new OtlpProtocol());

  /** The other services of these protocols, with the reason why they are refused. */
  static final Map<String, String> UNSUPPORTED =
      Map.of(
          "/query", "InfluxQL is not supported; use SQL",
          "/api/v2/query", "Flux is not supported; use SQL",
          "/api/v2/delete", "deleting is not supported here; use SQL",
          "/api/v3/write_lp", "the API of InfluxDB 3 is not supported; use /api/v2/write",
          "/api/v1/read", "remote read is not supported; use SQL",
          "/v1/traces", "OTLP is only supported for metrics",
          "/v1/logs", "OTLP is only supported for metrics");

  private TelemetryPaths() {}

  /** The paths that take points. Their bodies may be compressed, and need no Content-Length. */
  public static Set<String> writes() {
    return WRITES.keySet();
  }
}

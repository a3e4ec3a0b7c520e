/**
 * Reads the bodies of the InfluxDB line protocol, Prometheus remote write 1.0 and OTLP metrics. The
 * bytes of a request enter, and rows and refusals leave. Uses the package {@code store}, and knows
 * nothing of HTTP.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.telemetry.format;

import org.jspecify.annotations.NullMarked;

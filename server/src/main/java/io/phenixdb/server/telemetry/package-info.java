/**
 * Receives telemetry over HTTP: the InfluxDB line protocol, Prometheus remote write and OTLP
 * metrics. A request enters, and the answer of its protocol leaves once its points are durable.
 * Each request has a session of its own. Uses the packages {@code format} and {@code store}; the
 * server's handlers around it hold the limits on requests.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.telemetry;

import org.jspecify.annotations.NullMarked;

package io.phenixdb.server.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.server.telemetry.store.Ingestion;

/** The meter {@code phenix.telemetry.points} of one protocol, by outcome. Thread-safe. */
record TelemetryMeters(Counter written, Counter unchanged, Counter refused) {

  static TelemetryMeters of(Protocol protocol, MeterRegistry registry) {
    return new TelemetryMeters(
        counter(protocol, "written", registry),
        counter(protocol, "unchanged", registry),
        counter(protocol, "refused", registry));
  }

  private static Counter counter(Protocol protocol, String outcome, MeterRegistry registry) {
    return Counter.builder("phenix.telemetry.points")
        .description("Points of telemetry that were received")
        .tag("protocol", protocol.name())
        .tag("outcome", outcome)
        .register(registry);
  }

  void count(Ingestion.Outcome outcome) {
    written.increment((double) outcome.written());
    unchanged.increment((double) outcome.unchanged());
    refused.increment(outcome.refusals().count());
  }
}

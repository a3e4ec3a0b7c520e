package io.phenixdb.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsPartialSuccess;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Messages of OTLP that the SDK does not send on demand. */
class OtlpTest {
  @AutoClose private final Receiver receiver = Receiver.start();

  private HttpResponse<byte[]> send(Metric.Builder... metrics) throws Exception {
    ExportMetricsServiceRequest.Builder request = ExportMetricsServiceRequest.newBuilder();
    List.of(metrics)
        .forEach(request.addResourceMetricsBuilder().addScopeMetricsBuilder()::addMetrics);
    return receiver
        .client()
        .send(
            receiver
                .request("/v1/metrics", "Content-Type", "application/x-protobuf")
                .POST(HttpRequest.BodyPublishers.ofByteArray(request.build().toByteArray()))
                .build(),
            HttpResponse.BodyHandlers.ofByteArray());
  }

  private String samples() {
    return receiver.run(
        "SELECT metric, labels, value FROM metric_samples JOIN metric_series USING (_series)"
            + " ORDER BY metric, time, _nanos, value");
  }

  @Test
  void summariesDeltasAndEndedSeriesAreStoredOnce() throws Exception {
    Metric.Builder summary = Metric.newBuilder().setName("s");
    summary
        .getSummaryBuilder()
        .addDataPointsBuilder()
        .setTimeUnixNano(1)
        .setCount(2)
        .setSum(3)
        .addQuantileValuesBuilder()
        .setQuantile(0.5)
        .setValue(4);
    Metric.Builder delta = Metric.newBuilder().setName("d");
    delta
        .getSumBuilder()
        .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA);
    delta.getSumBuilder().addDataPointsBuilder().setTimeUnixNano(1).setAsInt(5);
    delta.getSumBuilder().addDataPointsBuilder().setTimeUnixNano(2).setFlags(1);
    for (int i = 0; i < 2; i++) {
      HttpResponse<byte[]> answer = send(summary, delta);
      assertEquals(200, answer.statusCode());
      assertEquals(0, answer.body().length);
    }
    assertEquals(
        "d, {\"otel_temporality\": \"delta\"}, 5.0 | d, {\"otel_temporality\": \"delta\"}, NULL"
            + " | s, {\"quantile\": \"0.5\"}, 4.0 | s_count, {}, 2.0 | s_sum, {}, 3.0",
        samples());
  }

  @Test
  void refusedPointsAreCountedInAPartialSuccess() throws Exception {
    Metric.Builder gauge = Metric.newBuilder().setName("g");
    gauge
        .getGaugeBuilder()
        .addDataPointsBuilder()
        .setTimeUnixNano(1)
        .setAsDouble(1.5)
        .addExemplarsBuilder();
    gauge.getGaugeBuilder().addDataPointsBuilder().setAsDouble(2);
    Metric.Builder exponential = Metric.newBuilder().setName("e");
    exponential.getExponentialHistogramBuilder().addDataPointsBuilder().setTimeUnixNano(1);
    Metric.Builder uneven = Metric.newBuilder().setName("h");
    uneven.getHistogramBuilder().addDataPointsBuilder().setTimeUnixNano(1).addExplicitBounds(1);
    HttpResponse<byte[]> answer = send(gauge, exponential, uneven);
    assertEquals(200, answer.statusCode());
    ExportMetricsPartialSuccess partial =
        ExportMetricsServiceResponse.parseFrom(answer.body()).getPartialSuccess();
    assertEquals(3, partial.getRejectedDataPoints());
    for (String part :
        List.of("data point 3: exponential histograms", "(h)", "exemplars are not")) {
      assertTrue(partial.getErrorMessage().contains(part), partial.getErrorMessage());
    }
    assertEquals("g, {}, 1.5", samples());
    assertEquals(400, send(exponential).statusCode());
  }
}

package io.phenixdb.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.influxdb.client.InfluxDBClient;
import com.influxdb.client.InfluxDBClientFactory;
import com.influxdb.client.WriteApiBlocking;
import com.influxdb.client.domain.WritePrecision;
import com.influxdb.client.write.Point;
import com.influxdb.exceptions.BadRequestException;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.exporter.otlp.http.metrics.OtlpHttpMetricExporter;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.export.PeriodicMetricReader;
import io.opentelemetry.sdk.resources.Resource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** InfluxDB's Java client and the OpenTelemetry SDK write with a token and with compression. */
class TelemetryClientsTest {
  @AutoClose private final Receiver receiver = Receiver.start();
  private String token;

  @BeforeEach
  void createToken() {
    token =
        receiver.run("CREATE USER admin PASSWORD 'secret' SUPERUSER", "CREATE TOKEN FOR ROLE admin")
            .split(", ", -1)[0];
  }

  @Test
  void influxDbsClientWrites() {
    try (InfluxDBClient client =
        InfluxDBClientFactory.create(
            receiver.server().httpUrl(), token.toCharArray(), "any", "memory")) {
      assertTrue(client.ping());
      WriteApiBlocking writes = client.enableGzip().getWriteApiBlocking();
      writes.writePoint(
          Point.measurement("disk use")
              .addTag("path", "C:\\a b,c=d")
              .addField("free", 7L)
              .addField("note", "two\n\"lines\"\\")
              .time(1_700_000_000L, WritePrecision.S));
      assertEquals(
          "C:\\a b,c=d, 7, two\n\"lines\"\\, 1700000000",
          receiver.run("SELECT path, free, note, extract(epoch FROM time)::int FROM \"disk use\""));
      BadRequestException refusal =
          assertThrows(
              BadRequestException.class,
              () -> writes.writeRecords(WritePrecision.S, List.of("m v=1 1", "m v=\"text\" 2")));
      assertTrue(
          refusal.getMessage().contains("line 2: field type conflict"), refusal.getMessage());
    }
  }

  @Test
  void theOpenTelemetrySdkWrites() {
    OtlpHttpMetricExporter exporter =
        OtlpHttpMetricExporter.builder()
            .setEndpoint(receiver.server().httpUrl() + "/v1/metrics")
            .addHeader("Authorization", "Bearer " + token)
            .setCompression("gzip")
            .setTimeout(Duration.ofMinutes(5))
            .build();
    try (SdkMeterProvider provider =
        SdkMeterProvider.builder()
            .setResource(Resource.builder().put("service.name", "shop").build())
            .registerMetricReader(
                PeriodicMetricReader.builder(exporter).setInterval(Duration.ofDays(1)).build())
            .build()) {
      Meter meter = provider.get("checkout");
      meter
          .counterBuilder("orders")
          .setUnit("{order}")
          .setDescription("Paid orders")
          .build()
          .add(3, Attributes.of(AttributeKey.longKey("shelf"), 12L));
      DoubleHistogram latency =
          meter
              .histogramBuilder("latency")
              .setExplicitBucketBoundariesAdvice(List.of(0.5, 10.0))
              .build();
      List.of(0.25, 2.0, 20.0).forEach(latency::record);
      assertTrue(provider.forceFlush().join(5, TimeUnit.MINUTES).isSuccess());
      assertEquals(
          "latency_bucket, 0.5, 1.0 | latency_bucket, 10, 2.0 | latency_bucket, +Inf, 3.0"
              + " | latency_count, NULL, 3.0 | latency_max, NULL, 20.0 | latency_min, NULL, 0.25"
              + " | latency_sum, NULL, 22.25 | orders, 12, 3.0",
          receiver.run(
              "SELECT metric, coalesce(labels ->> 'le', labels ->> 'shelf'), value"
                  + " FROM metric_samples JOIN metric_series USING (_series)"
                  + " WHERE resource ->> 'service.name' = 'shop' AND start_time <= time"
                  + " AND labels ->> 'otel_scope_name' = 'checkout' ORDER BY metric, value"));
      assertEquals(
          "counter, {order}, Paid orders",
          receiver.run("SELECT type, unit, help FROM metric_metadata WHERE metric = 'orders'"));
    }
  }
}

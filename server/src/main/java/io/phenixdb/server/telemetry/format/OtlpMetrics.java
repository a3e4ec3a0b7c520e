package io.phenixdb.server.telemetry.format;

import com.google.protobuf.InvalidProtocolBufferException;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.phenixdb.server.telemetry.store.Points;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.Function;

/**
 * Reads OTLP's {@code ExportMetricsServiceRequest}. The parts of a request are its data points.
 * Confined to one thread.
 */
public final class OtlpMetrics {
  private final Points points;
  private final MetricTables tables;
  private int part;

  /** A metric with what it was sent under. */
  private record Source(ResourceMetrics resource, ScopeMetrics scope, Metric metric) {}

  private OtlpMetrics(Points points) {
    this.points = points;
    this.tables = new MetricTables(points);
  }

  /**
   * The reader of a decompressed body.
   *
   * @throws DatabaseException 08P01 if the body is no such message
   */
  public static Points.Reader reader(byte[] body) {
    try {
      ExportMetricsServiceRequest request = ExportMetricsServiceRequest.parseFrom(body);
      return points -> new OtlpMetrics(points).read(request);
    } catch (InvalidProtocolBufferException e) {
      throw new DatabaseException(
          SqlState.PROTOCOL_VIOLATION,
          "the body is no ExportMetricsServiceRequest: " + e.getMessage(),
          e);
    }
  }

  private void read(ExportMetricsServiceRequest request) {
    for (ResourceMetrics resource : request.getResourceMetricsList()) {
      for (ScopeMetrics scope : resource.getScopeMetricsList()) {
        scope.getMetricsList().forEach(metric -> read(new Source(resource, scope, metric)));
      }
    }
  }

  private void read(Source source) {
    Metric metric = source.metric();
    switch (metric.getDataCase()) {
      case GAUGE -> add(source, "gauge", metric.getGauge().getDataPointsList(), this::number);
      case SUM -> {
        String type = metric.getSum().getIsMonotonic() ? "counter" : "gauge";
        add(source, type, metric.getSum().getDataPointsList(), this::number);
      }
      case HISTOGRAM ->
          add(source, "histogram", metric.getHistogram().getDataPointsList(), this::histogram);
      case SUMMARY ->
          add(source, "summary", metric.getSummary().getDataPointsList(), OtlpSamples::of);
      case EXPONENTIAL_HISTOGRAM ->
          refuse(
              metric,
              metric.getExponentialHistogram().getDataPointsCount(),
              new DatabaseException(
                  SqlState.FEATURE_NOT_SUPPORTED,
                  "exponential histograms are not supported; use explicit buckets"));
      case DATA_NOT_SET ->
          refuse(metric, 1, OtlpSamples.invalid("the metric has no data of a known type"));
    }
  }

  private OtlpSamples number(NumberDataPoint point) {
    noteExemplars(point.getExemplarsCount());
    return OtlpSamples.of(point);
  }

  private OtlpSamples histogram(HistogramDataPoint point) {
    noteExemplars(point.getExemplarsCount());
    return OtlpSamples.of(point);
  }

  private void noteExemplars(int count) {
    if (count > 0) {
      points.omit("exemplars");
    }
  }

  private void refuse(Metric metric, int count, DatabaseException reason) {
    DatabaseException named = MetricTables.about(metric.getName(), reason);
    for (int i = 0; i < count; i++) {
      points.refuse(++part, named);
    }
  }

  private <P> void add(Source source, String type, List<P> sent, Function<P, OtlpSamples> samples) {
    if (sent.isEmpty()) {
      return;
    }
    Metric metric = source.metric();
    byte[] resource;
    Labels common;
    try {
      resource =
          OtlpAttributes.addTo(new Labels(), source.resource().getResource().getAttributesList())
              .json();
      common = commonLabels(source);
    } catch (DatabaseException reason) {
      refuse(metric, sent.size(), reason);
      return;
    }
    MetricTables.Metadata metadata =
        new MetricTables.Metadata(
            metric.getName(), type, metric.getUnit(), metric.getDescription());
    boolean described = false;
    for (P point : sent) {
      part++;
      try {
        addPoint(metric.getName(), samples.apply(point), common, resource);
        if (!described) {
          tables.addMetadata(part, metadata);
          described = true;
        }
      } catch (DatabaseException reason) {
        points.refuse(part, MetricTables.about(metric.getName(), reason));
      }
    }
  }

  /** Deltas and running totals must not share a series. */
  private static Labels commonLabels(Source source) {
    Labels labels = OtlpAttributes.of(source.scope().getScope());
    Metric metric = source.metric();
    AggregationTemporality temporality =
        metric.hasSum()
            ? metric.getSum().getAggregationTemporality()
            : metric.getHistogram().getAggregationTemporality();
    return temporality == AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA
        ? labels.add("otel_temporality", "delta")
        : labels;
  }

  private void addPoint(String metric, OtlpSamples point, Labels common, byte[] resource) {
    if (metric.isEmpty()) {
      throw OtlpSamples.invalid("the metric has no name");
    }
    if (point.timeNanos() <= 0 || point.startNanos() < 0) {
      throw OtlpSamples.invalid("the data point has no time between the years 1970 and 2262");
    }
    Labels labels = OtlpAttributes.addTo(common.copy(), point.attributes());
    for (OtlpSamples.Value value : point.values()) {
      Labels own =
          value.label().isEmpty() ? labels : labels.copy().add(value.label(), value.labelValue());
      tables.addSample(
          part,
          tables.addSeries(part, metric + value.suffix(), own, resource),
          new MetricTables.Sample(
              point.recorded() ? value.value() : null,
              point.timeNanos(),
              point.startNanos(),
              Precision.NANOSECONDS));
    }
  }
}

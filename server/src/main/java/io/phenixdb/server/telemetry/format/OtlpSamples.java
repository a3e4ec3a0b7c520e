package io.phenixdb.server.telemetry.format;

import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.DataPointFlags;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * A data point of OpenTelemetry as the samples that Prometheus would have for it. A histogram
 * becomes cumulative buckets with the label {@code le}, and a summary has the label {@code
 * quantile}.
 *
 * @param recorded false for the marker that a series has ended
 */
record OtlpSamples(
    List<KeyValue> attributes,
    long startNanos,
    long timeNanos,
    boolean recorded,
    List<Value> values) {

  /**
   * The value of one series.
   *
   * @param suffix what follows the name of the metric
   * @param label the name of a further label, or empty
   */
  record Value(String suffix, String label, String labelValue, double value) {
    Value(String suffix, double value) {
      this(suffix, "", "", value);
    }
  }

  static OtlpSamples of(NumberDataPoint point) {
    boolean recorded = isRecorded(point.getFlags());
    if (recorded && !point.hasAsInt() && !point.hasAsDouble()) {
      throw invalid("the data point has no value");
    }
    double value = point.hasAsInt() ? (double) point.getAsInt() : point.getAsDouble();
    return new OtlpSamples(
        point.getAttributesList(),
        point.getStartTimeUnixNano(),
        point.getTimeUnixNano(),
        recorded,
        List.of(new Value("", value)));
  }

  static OtlpSamples of(HistogramDataPoint point) {
    int bounds = point.getExplicitBoundsCount();
    int buckets = point.getBucketCountsCount();
    if (buckets != bounds + 1 && buckets + bounds > 0) {
      throw invalid("the histogram has %s bounds and %s buckets".formatted(bounds, buckets));
    }
    List<Value> values = new ArrayList<>();
    values.add(new Value("_count", (double) point.getCount()));
    if (point.hasSum()) {
      values.add(new Value("_sum", point.getSum()));
    }
    if (point.hasMin()) {
      values.add(new Value("_min", point.getMin()));
    }
    if (point.hasMax()) {
      values.add(new Value("_max", point.getMax()));
    }
    double below = 0;
    for (int i = 0; i < buckets; i++) {
      below += (double) point.getBucketCounts(i);
      double bound = i < bounds ? point.getExplicitBounds(i) : Double.POSITIVE_INFINITY;
      values.add(new Value("_bucket", "le", text(bound), below));
    }
    return new OtlpSamples(
        point.getAttributesList(),
        point.getStartTimeUnixNano(),
        point.getTimeUnixNano(),
        isRecorded(point.getFlags()),
        values);
  }

  static OtlpSamples of(SummaryDataPoint point) {
    List<Value> values = new ArrayList<>();
    values.add(new Value("_count", (double) point.getCount()));
    values.add(new Value("_sum", point.getSum()));
    for (SummaryDataPoint.ValueAtQuantile each : point.getQuantileValuesList()) {
      values.add(new Value("", "quantile", text(each.getQuantile()), each.getValue()));
    }
    return new OtlpSamples(
        point.getAttributesList(),
        point.getStartTimeUnixNano(),
        point.getTimeUnixNano(),
        isRecorded(point.getFlags()),
        values);
  }

  private static boolean isRecorded(int flags) {
    return (flags & DataPointFlags.DATA_POINT_FLAGS_NO_RECORDED_VALUE_MASK_VALUE) == 0;
  }

  private static String text(double number) {
    if (Double.isNaN(number)) {
      throw invalid("a bound or a quantile is NaN");
    }
    if (Double.isInfinite(number)) {
      return number > 0 ? "+Inf" : "-Inf";
    }
    return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
  }

  static DatabaseException invalid(String reason) {
    return new DatabaseException(SqlState.DATA_EXCEPTION, reason);
  }
}

package io.phenixdb.planner.optimizer.selectivity;

import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * Values of a statement's parameters for which a plan is chosen. They only serve estimates, so the
 * plan is correct for all values. Confined to one planning.
 */
public final class SampleValues {
  private static final ScopedValue<SampleValues> CURRENT = ScopedValue.newInstance();

  private final List<Object> values;
  private final Map<String, ValueEstimates.Estimate> estimates = new LinkedHashMap<>();

  /** The values by the parameters' indexes: numbers and strings. */
  public SampleValues(List<Object> values) {
    this.values = values;
  }

  /** Runs a planning whose estimates see these values. */
  public <T> T during(Supplier<T> planning) {
    return ScopedValue.where(CURRENT, this).call(planning::get);
  }

  /** The estimates that were made from these values. */
  public ValueEstimates estimates() {
    return new ValueEstimates(List.copyOf(estimates.values()));
  }

  /** The index of the parameter that an expression is, if it has a sample value; else -1. */
  static int parameter(RexNode node) {
    if (node instanceof RexCall call && ConversionOperator.isConversion(call)) {
      return parameter(call.getOperands().getFirst());
    }
    return node instanceof RexDynamicParam parameter
            && CURRENT.isBound()
            && parameter.getIndex() < CURRENT.get().values.size()
        ? parameter.getIndex()
        : -1;
  }

  /**
   * Computes a share of a column's rows from the sample values, and notes how.
   *
   * @param condition tells it from the other estimates for the column
   */
  static double estimate(
      KnownColumn column, String condition, ToDoubleFunction<List<Object>> share) {
    SampleValues sample = CURRENT.get();
    double estimate = share.applyAsDouble(sample.values);
    sample.estimates.put(
        column.table().id() + " " + column.ordinal() + " " + condition,
        new ValueEstimates.Estimate(share, column.rows(), estimate));
    return estimate;
  }

  /** A value in the form that the statistics of a column have, or null. */
  static @Nullable Object inLayout(Object value, DataType column) {
    if (value instanceof Number number) {
      return column.isNumeric() && column.layout() != Layout.BYTES
          ? (Object) (number.doubleValue() * Math.pow(10, column.scale()))
          : null;
    }
    String text = value.toString();
    return switch (column.kind()) {
      case CHAR, VARCHAR -> text.getBytes(StandardCharsets.UTF_8);
      case DATE -> time(text, Duration.ofDays(1).toNanos() / 1_000);
      case TIMESTAMP, TIMESTAMP_TZ -> time(text, 1);
      default -> null;
    };
  }

  /** Reads the ISO form up to the seconds; a time zone shifts an estimate too little to matter. */
  private static @Nullable Double time(String text, long unitMicros) {
    String padded = text.length() == 10 ? text + " 00:00:00" : text;
    try {
      String iso = padded.substring(0, Math.min(19, padded.length())).replace(' ', 'T');
      return LocalDateTime.parse(iso).toEpochSecond(ZoneOffset.UTC) * 1e6 / unitMicros;
    } catch (DateTimeParseException e) {
      return null;
    }
  }
}

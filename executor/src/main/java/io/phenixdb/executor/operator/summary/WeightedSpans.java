package io.phenixdb.executor.operator.summary;

import io.phenixdb.storage.column.codec.ByteWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Stored spans of one series, which come in any order and are put end to end when all are there.
 */
public final class WeightedSpans implements Summary {
  private static final int SPAN_BYTES = 112;

  private final List<WeightedSpan> spans = new ArrayList<>();

  WeightedSpans(WeightedSpan span) {
    spans.add(span);
  }

  /** All as one; 22023 when they overlap or differ in their method. */
  public WeightedSpan whole() {
    spans.sort(Comparator.comparingLong(span -> span.first().micros()));
    return spans.stream().reduce(WeightedSpan::then).orElseThrow();
  }

  @Override
  public SummaryKind kind() {
    return SummaryKind.TIME_WEIGHT;
  }

  @Override
  public void merge(Summary other) {
    spans.addAll(((WeightedSpans) other).spans);
  }

  @Override
  public void write(ByteWriter out) {
    whole().write(out);
  }

  @Override
  public long sizeBytes() {
    return (1L + spans.size()) * SPAN_BYTES;
  }
}

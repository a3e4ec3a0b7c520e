package io.phenixdb.executor.operator.summary;

import io.phenixdb.storage.column.codec.ByteWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Stored spans of one series, which come in any order and are put end to end when all are there.
 */
public final class Spans implements Summary {
  private final List<Span> spans = new ArrayList<>();
  private long bytes;

  Spans(Span span) {
    spans.add(span);
    bytes = 2 * span.sizeBytes();
  }

  /** All as one; 22023 when they overlap or differ in their method. */
  public Span whole() {
    spans.sort(Comparator.comparingLong(Span::firstMicros));
    return spans.stream().reduce(Span::then).orElseThrow();
  }

  @Override
  public SummaryKind kind() {
    return spans.getFirst().kind();
  }

  @Override
  public void merge(Summary other) {
    spans.addAll(((Spans) other).spans);
    bytes += other.sizeBytes();
  }

  @Override
  public void write(ByteWriter out) {
    whole().write(out);
  }

  @Override
  public long sizeBytes() {
    return bytes;
  }
}

package io.phenixdb.storage.table.layout;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.column.codec.BlockCodec;
import io.phenixdb.storage.engine.read.BoundOrder;
import io.phenixdb.storage.engine.report.ColumnProfile;
import io.phenixdb.storage.table.segment.Segment;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Measures segments by their middle block, and remembers the results. Thread-safe. */
public final class SegmentProfiler {
  /** Enough vectors or arrays to tell how they compress. */
  private static final int WIDE_ROWS = 256;

  private final Map<Segment, Map<Integer, Sample>> samples =
      Collections.synchronizedMap(new WeakHashMap<>());
  private final Map<Segment, Double> coldRatios = Collections.synchronizedMap(new WeakHashMap<>());

  private record Sample(String codec, double plainBytesPerValue, @Nullable Double entropyBits) {}

  /**
   * The profile of a column that a segment has.
   *
   * @param sampled whether a block may be read
   */
  public ColumnProfile profile(Segment segment, ColumnDefinition column, boolean sampled) {
    Sample sample =
        sampled
            ? samples
                .computeIfAbsent(segment, key -> new ConcurrentHashMap<>())
                .computeIfAbsent(column.id(), id -> sample(segment, column))
            : null;
    return new ColumnProfile(
        segment.id(),
        segment.place(),
        column,
        segment.rows(),
        bytes(segment, column),
        sample == null ? null : sample.codec(),
        sample == null ? null : Math.round(sample.plainBytesPerValue() * segment.rows()),
        sample == null ? null : sample.entropyBits());
  }

  private static long bytes(Segment segment, ColumnDefinition column) {
    return IntStream.range(0, segment.blockCount())
        .mapToLong(block -> segment.encodedBytes(block, column.id()))
        .sum();
  }

  private static Sample sample(Segment segment, ColumnDefinition column) {
    ColumnVector values = values(segment, column);
    double plainBytes = (double) RowSizes.bytes(new ColumnVector[] {values}, 0, values.size());
    return new Sample(
        segment.codec(segment.blockCount() / 2, column.id()),
        plainBytes / values.size(),
        KeySample.isOrdered(column.type()) ? entropyBits(values) : null);
  }

  private static ColumnVector values(Segment segment, ColumnDefinition column) {
    int block = segment.blockCount() / 2;
    if (KeySample.isOrdered(column.type())) {
      return segment.column(block, column.id(), column.type());
    }
    int[] rows = IntStream.range(0, Math.min(WIDE_ROWS, segment.blockRows(block))).toArray();
    return segment.values(block, column.id(), column.type(), rows, rows.length);
  }

  /** The entropy of the frequencies of the values, among which NULL is one. */
  private static double entropyBits(ColumnVector values) {
    Map<Optional<Object>, Integer> counts = new HashMap<>();
    for (int row = 0; row < values.size(); row++) {
      Object key = BoundOrder.bound(values, row);
      Object hashable = key instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : key;
      counts.merge(Optional.ofNullable(hashable), 1, Integer::sum);
    }
    double nats = 0;
    for (int count : counts.values()) {
      nats += count * Math.log((double) values.size() / count);
    }
    return nats / values.size() / Math.log(2);
  }

  /** The size of a segment's rows with the codecs of COLD, divided by their size without. */
  public double coldRatio(Segment segment, List<ColumnDefinition> columns) {
    Double known = coldRatios.get(segment);
    if (known != null) {
      return known;
    }
    double light = 0;
    double heavy = 0;
    for (ColumnDefinition column : columns) {
      if (segment.has(column.id())) {
        ColumnVector values = values(segment, column);
        light += (double) BlockCodec.encode(values, false).length / values.size();
        heavy += (double) BlockCodec.encode(values, true).length / values.size();
      }
    }
    double ratio = light == 0 ? 1 : heavy / light;
    coldRatios.put(segment, ratio);
    return ratio;
  }
}

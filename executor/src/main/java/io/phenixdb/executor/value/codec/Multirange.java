package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A value of a multirange type. The key has the keys of its ranges, and the tail has the ranges.
 *
 * @param ranges ascending, none empty, with a gap between any two
 */
public record Multirange(List<ValueRange> ranges) {
  /** Sorts any ranges, and merges those that overlap or touch. */
  public Multirange {
    List<ValueRange> merged = new ArrayList<>();
    for (ValueRange next :
        ranges.stream()
            .filter(range -> !range.isEmpty())
            .sorted(Comparator.comparing(ValueRange::lower))
            .toList()) {
      if (merged.isEmpty() || merged.getLast().upper().compareTo(next.lower()) < 0) {
        merged.add(next);
      } else if (merged.getLast().upper().compareTo(next.upper()) < 0) {
        merged.add(new ValueRange(merged.removeLast().lower(), next.upper()));
      }
    }
    ranges = List.copyOf(merged);
  }

  /** The type of the ranges of a multirange type. */
  public static DataType rangeType(DataType type) {
    return Objects.requireNonNull(Objects.requireNonNull(type.extension()).rangeType());
  }

  /** The value of the stored form of a multirange or a range. */
  public static Multirange decode(byte[] value, DataType type) {
    return new Multirange(
        Objects.requireNonNull(type.extension()).rangeType() == null
            ? List.of(ValueRange.decode(value))
            : Arrays.stream(PackedValues.unpack(ExtendedValues.tail(value)))
                .map(range -> ValueRange.decode((byte[]) Objects.requireNonNull(range)))
                .toList());
  }

  /** The stored form. */
  public byte[] encode(DataType type) {
    List<byte[]> parts = ranges.stream().map(range -> range.encode(rangeType(type))).toList();
    ByteWriter key = new ByteWriter(32);
    parts.forEach(part -> key.putBytes(part, 0, ExtendedValues.keyEnd(part, part.length)));
    return ExtendedValues.of(key.toByteArray(), PackedValues.pack(parts.toArray()));
  }

  public boolean isEmpty() {
    return ranges.isEmpty();
  }

  /** The smallest range that contains it. */
  public ValueRange span() {
    return isEmpty()
        ? ValueRange.EMPTY
        : new ValueRange(ranges.getFirst().lower(), ranges.getLast().upper());
  }

  /** The values that are in either. */
  public Multirange union(Multirange other) {
    return new Multirange(Stream.concat(ranges.stream(), other.ranges.stream()).toList());
  }

  /** The values that are not in the other. */
  public Multirange difference(Multirange other) {
    return complement().union(other).complement();
  }

  /** The values that are in both. */
  public Multirange intersection(Multirange other) {
    return difference(other.complement());
  }

  private Multirange complement() {
    List<ValueRange> gaps = new ArrayList<>();
    ValueRange.Cut from = ValueRange.Cut.LOWEST;
    for (ValueRange range : ranges) {
      gaps.add(ValueRange.between(from, range.lower()));
      from = range.upper();
    }
    gaps.add(ValueRange.between(from, new ValueRange.Cut(null, true)));
    return new Multirange(gaps);
  }
}

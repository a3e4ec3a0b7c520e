package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import java.util.ArrayList;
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
    ranges = List.copyOf(isCanonical(ranges) ? ranges : merged(ranges));
  }

  private static boolean isCanonical(List<ValueRange> ranges) {
    ValueRange previous = null;
    for (ValueRange range : ranges) {
      if (range.isEmpty() || (previous != null && previous.upper().compareTo(range.lower()) >= 0)) {
        return false;
      }
      previous = range;
    }
    return true;
  }

  private static List<ValueRange> merged(List<ValueRange> ranges) {
    List<ValueRange> sorted = new ArrayList<>(ranges);
    sorted.removeIf(ValueRange::isEmpty);
    sorted.sort(Comparator.comparing(ValueRange::lower));
    List<ValueRange> merged = new ArrayList<>();
    for (ValueRange next : sorted) {
      if (merged.isEmpty() || merged.getLast().upper().compareTo(next.lower()) < 0) {
        merged.add(next);
      } else if (merged.getLast().upper().compareTo(next.upper()) < 0) {
        merged.add(new ValueRange(merged.removeLast().lower(), next.upper()));
      }
    }
    return merged;
  }

  /** The type of the ranges of a multirange type. */
  public static DataType rangeType(DataType type) {
    return Objects.requireNonNull(Objects.requireNonNull(type.extension()).rangeType());
  }

  /** The value of the stored form of a multirange or a range. */
  public static Multirange decode(byte[] value, DataType type) {
    return decode(value, value.length, type);
  }

  /** The value of the stored form of a multirange or a range that ends at a position. */
  public static Multirange decode(byte[] bytes, int end, DataType type) {
    if (Objects.requireNonNull(type.extension()).boundType() != null) {
      return new Multirange(List.of(ValueRange.decode(bytes, end)));
    }
    PackedReader in = PackedReader.ofTail(bytes, end);
    ValueRange[] ranges = new ValueRange[in.count()];
    for (int i = 0; i < ranges.length; i++) {
      int length = in.length();
      ranges[i] = ValueRange.decode(bytes, in.skip(length) + length);
    }
    return new Multirange(List.of(ranges));
  }

  /**
   * The {@link #span} of the stored form that ends at a position. It decodes at most two ranges.
   */
  public static ValueRange spanOf(byte[] bytes, int end) {
    PackedReader in = PackedReader.ofTail(bytes, end);
    int count = in.count();
    if (count == 0) {
      return ValueRange.EMPTY;
    }
    int length = in.length();
    ValueRange first = ValueRange.decode(bytes, in.skip(length) + length);
    if (count == 1) {
      return first;
    }
    for (int i = 2; i < count; i++) {
      in.skipNext();
    }
    length = in.length();
    return new ValueRange(
        first.lower(), ValueRange.decode(bytes, in.skip(length) + length).upper());
  }

  /** The stored form. */
  public byte[] encode(DataType type) {
    DataType rangeType = rangeType(type);
    byte[][] parts = new byte[ranges.size()][];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = ranges.get(i).encode(rangeType);
    }
    return ofParts(parts);
  }

  /** The stored form of the multirange that has the values of a stored range. */
  public static byte[] ofRange(byte[] range) {
    boolean empty = ExtendedValues.keyEnd(range, range.length) == 0;
    return ofParts(empty ? new byte[0][] : new byte[][] {range});
  }

  private static byte[] ofParts(byte[][] parts) {
    ByteWriter key = new ByteWriter(96 * parts.length);
    for (byte[] part : parts) {
      key.putBytes(part, 0, ExtendedValues.keyEnd(part, part.length));
    }
    return PackedValues.asTail(key, parts);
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
    return intersection(other.complement());
  }

  /** The values that are in both. */
  public Multirange intersection(Multirange other) {
    List<ValueRange> common = new ArrayList<>();
    int own = 0;
    int theirs = 0;
    while (own < ranges.size() && theirs < other.ranges.size()) {
      ValueRange left = ranges.get(own);
      ValueRange right = other.ranges.get(theirs);
      ValueRange.Cut lower =
          left.lower().compareTo(right.lower()) >= 0 ? left.lower() : right.lower();
      boolean endsFirst = left.upper().compareTo(right.upper()) <= 0;
      common.add(ValueRange.between(lower, endsFirst ? left.upper() : right.upper()));
      own += endsFirst ? 1 : 0;
      theirs += endsFirst ? 0 : 1;
    }
    common.removeIf(ValueRange::isEmpty);
    return new Multirange(common);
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

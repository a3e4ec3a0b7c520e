package io.phenixdb.storage.index.key;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.RangeKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A range, a period or a network as a closed interval of numbers that contains it. An ordered index
 * keeps it under its length class and its lower end. The intervals of one class that overlap a
 * query then begin in one range of keys, no earlier than the greatest length of that class before
 * the query.
 */
public record IntervalKey(long lower, long upper) {
  private static final IntervalKey EMPTY = new IntervalKey(0, -1);

  /** Class c holds the lengths below 4^c. */
  private static final int CLASS_BITS = 2;

  private static final int LONGEST_CLASS = Long.SIZE / CLASS_BITS;
  private static final int EMPTY_CLASS = LONGEST_CLASS + 1;

  /** The keys of empty ranges. */
  public static final KeyRange OF_EMPTY = KeyRange.startingWith(EMPTY.appendTo(new KeyEncoder()));

  /** Whether the values of a type are intervals. */
  public static boolean supports(DataType type) {
    return isNetwork(type) || (type.extension() != null && type.extension().boundType() != null);
  }

  private static boolean isNetwork(DataType type) {
    return type.is(ExtendedKind.INET) || type.is(ExtendedKind.CIDR);
  }

  /** The interval of a value that is not NULL. */
  public static IntervalKey of(ColumnVector column, int row) {
    BytesColumn values = (BytesColumn) column;
    if (isNetwork(values.type())) {
      return ofNetwork(ByteBuffer.wrap(values.bytes()), values.start(row));
    }
    RangeKey range =
        RangeKey.of(values.type(), values.bytes(), values.start(row), values.keyEnd(row));
    return range == null ? EMPTY : new IntervalKey(range.lowerPosition(), range.upperPosition());
  }

  /** The interval between two points, in either order. */
  public static IntervalKey between(long one, long other) {
    return new IntervalKey(Math.min(one, other), Math.max(one, other));
  }

  /** Of an IPv6 address, the first 64 bits count. */
  private static IntervalKey ofNetwork(ByteBuffer key, int start) {
    int length = key.get(start);
    int prefix = Byte.toUnsignedInt(key.get(start + 1 + length));
    long first =
        length == Integer.BYTES
            ? (long) key.getInt(start + 1) << Integer.SIZE
            : key.getLong(start + 1);
    long hostMask = prefix >= Long.SIZE ? 0 : -1L >>> prefix;
    return new IntervalKey(first ^ Long.MIN_VALUE, (first | hostMask) ^ Long.MIN_VALUE);
  }

  public boolean isEmpty() {
    return upper < lower;
  }

  /** Appends its key, and returns the encoder. */
  public KeyEncoder appendTo(KeyEncoder key) {
    int bits = Long.SIZE - Long.numberOfLeadingZeros(upper - lower);
    return key.appendLong(isEmpty() ? EMPTY_CLASS : Math.ceilDiv(bits, CLASS_BITS))
        .appendLong(lower);
  }

  /** Ascending ranges with the keys of all intervals that overlap it, and of some near ones. */
  public List<KeyRange> overlapping() {
    List<KeyRange> ranges = new ArrayList<>();
    KeyEncoder key = new KeyEncoder();
    for (int lengthClass = 0; !isEmpty() && lengthClass <= LONGEST_CLASS; lengthClass++) {
      long earliest = lower - ((1L << lengthClass * CLASS_BITS) - 1);
      long from = lengthClass == LONGEST_CLASS || earliest > lower ? Long.MIN_VALUE : earliest;
      ranges.add(
          new KeyRange(
              key.clear().appendLong(lengthClass).appendLong(from).before(),
              key.clear().appendLong(lengthClass).appendLong(upper).after()));
    }
    return ranges;
  }
}

package io.phenixdb.storage.index.key;

import io.phenixdb.storage.column.codec.ByteWriter;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;

/**
 * Numbers as a straight line and their bit-packed distances from it, so that any of them is read in
 * constant time. Number {@code i} is {@code base + (slope * i + distance[i] << shift)}, in
 * arithmetic that wraps around.
 *
 * @param bits of each distance: at most 56, so that one read has all of them, or else 64
 */
record PackedSequence(long base, long slope, int shift, int bits) {
  static final int HEADER_BYTES = 22;

  private static final ValueLayout.OfInt INT =
      ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final int MAX_UNALIGNED_BITS = 56;

  // The offsets of the fields in the header.
  private static final int BASE = 0;
  private static final int SLOPE = 8;
  private static final int DISTANCES = 16;
  private static final int SHIFT = 20;
  private static final int BITS = 21;

  /** The better one of a level line and the line from the first to the last of some numbers. */
  static PackedSequence fit(long[] values, int count) {
    long differences = 0;
    for (int i = 0; i < count; i++) {
      differences |= values[i] - values[0];
    }
    int shift = Long.numberOfTrailingZeros(differences) % Long.SIZE;
    long slope = (values[count - 1] - values[0] >> shift) / Math.max(1, count - 1);
    PackedSequence level = fit(values, count, 0, shift);
    PackedSequence sloped = fit(values, count, slope, shift);
    return sloped.bits < level.bits ? sloped : level;
  }

  private static PackedSequence fit(long[] values, int count, long slope, int shift) {
    long min = 0;
    long max = 0;
    for (int i = 0; i < count; i++) {
      long distance = (values[i] - values[0] >> shift) - slope * i;
      min = Math.min(min, distance);
      max = Math.max(max, distance);
    }
    int bits = Long.SIZE - Long.numberOfLeadingZeros(max - min);
    return new PackedSequence(
        values[0] + (min << shift), slope, shift, bits > MAX_UNALIGNED_BITS ? Long.SIZE : bits);
  }

  int distanceBytes(int count) {
    return Math.ceilDiv(count * bits, Byte.SIZE);
  }

  /** Writes the header, given how far behind its start the distances will begin. */
  void writeHeader(int distancesOffsetBytes, ByteWriter out) {
    out.putLong(base);
    out.putLong(slope);
    out.putInt(distancesOffsetBytes);
    out.putByte(shift);
    out.putByte(bits);
  }

  /** Writes the distances of the numbers that it was fitted to, the lowest bits first. */
  void writeDistances(long[] values, int count, ByteWriter out) {
    long pending = 0;
    int pendingBits = 0;
    for (int i = 0; bits > 0 && i < count; i++) {
      pending |= ((values[i] - base >> shift) - slope * i & mask(bits)) << pendingBits;
      for (pendingBits += bits; pendingBits >= Byte.SIZE; pendingBits -= Byte.SIZE) {
        out.putByte((int) pending);
        pending >>>= Byte.SIZE;
      }
    }
    if (pendingBits > 0) {
      out.putByte((int) pending);
    }
  }

  private static long mask(int bits) {
    return -1L >>> Long.SIZE - bits;
  }

  /** A number of the sequence with a header at an offset. Eight bytes follow its distances. */
  static long get(MemorySegment file, long header, int index) {
    int bits = file.get(ValueLayout.JAVA_BYTE, header + BITS);
    long steps = file.get(RunEntries.LONG, header + SLOPE) * index;
    if (bits > 0) {
      int bit = index * bits;
      long at = header + file.get(INT, header + DISTANCES) + (bit >>> 3);
      steps += file.get(RunEntries.LONG, at) >>> (bit & 7) & mask(bits);
    }
    return file.get(RunEntries.LONG, header + BASE)
        + (steps << file.get(ValueLayout.JAVA_BYTE, header + SHIFT));
  }
}

package io.phenixdb.storage.index.key;

import io.phenixdb.storage.column.codec.ByteWriter;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Numbers as a straight line and their bit-packed distances from it, so that any of them is read in
 * constant time. Number {@code i} is {@code base + (slope * i + distance[i] << shift)}, in
 * arithmetic that wraps around.
 *
 * <p>A missing reading, or two batches that change places, moves many numbers by the same distance.
 * The few distinct distances are then listed as levels, and each number has the index of its level.
 *
 * @param bits of each distance or index: at most 56, so that one read has all of them, or else 64
 */
@SuppressWarnings("ArrayRecordComponent") // Sequences are never compared.
record PackedSequence(long base, long slope, int shift, int bits, long[] levels) {
  static final int HEADER_BYTES = 23;

  private static final ValueLayout.OfInt INT =
      ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final int MAX_UNALIGNED_BITS = 56;
  private static final int MAX_LEVELS = 16;
  private static final long[] NO_LEVELS = {};

  // The offsets of the fields in the header.
  private static final int BASE = 0;
  private static final int SLOPE = 8;
  private static final int DATA = 16;
  private static final int SHIFT = 20;
  private static final int BITS = 21;
  private static final int LEVELS = 22;

  /** The shortest of several encodings of some numbers. */
  static PackedSequence fit(long[] values, int count) {
    long differences = 0;
    for (int i = 0; i < count; i++) {
      differences |= values[i] - values[0];
    }
    int shift = Long.numberOfTrailingZeros(differences) % Long.SIZE;
    long slope = (values[count - 1] - values[0] >> shift) / Math.max(1, count - 1);
    return line(values, count, slope, shift)
        .orShorter(line(values, count, 0, shift), count)
        .orShorter(withLevels(values, count), count);
  }

  private PackedSequence orShorter(@Nullable PackedSequence other, int count) {
    return other != null && other.dataBytes(count) < dataBytes(count) ? other : this;
  }

  private static PackedSequence line(long[] values, int count, long slope, int shift) {
    long min = 0;
    long max = 0;
    for (int i = 0; i < count; i++) {
      long distance = (values[i] - values[0] >> shift) - slope * i;
      min = Math.min(min, distance);
      max = Math.max(max, distance);
    }
    int bits = bitsOf(max - min);
    long base = values[0] + (min << shift);
    return new PackedSequence(
        base, slope, shift, bits > MAX_UNALIGNED_BITS ? Long.SIZE : bits, NO_LEVELS);
  }

  private static int bitsOf(long largest) {
    return Long.SIZE - Long.numberOfLeadingZeros(largest);
  }

  /** Null if the numbers have too many distances from a line with their usual step. */
  private static @Nullable PackedSequence withLevels(long[] values, int count) {
    long slope = usualStep(values, count);
    long[] levels = new long[MAX_LEVELS + 1];
    int found = 0;
    for (int i = 0; i < count; i++) {
      levels[found] = values[i] - slope * i;
      if (indexOf(levels[found], levels) == found && ++found > MAX_LEVELS) {
        return null;
      }
    }
    return new PackedSequence(0, slope, 0, bitsOf(found - 1), Arrays.copyOf(levels, found));
  }

  /** The difference that most neighbours have, if there is one (Boyer and Moore's vote). */
  private static long usualStep(long[] values, int count) {
    long step = 0;
    for (int i = 1, votes = 0; i < count; i++) {
      step = votes == 0 ? values[i] - values[i - 1] : step;
      votes += values[i] - values[i - 1] == step ? 1 : -1;
    }
    return step;
  }

  private static int indexOf(long distance, long[] levels) {
    int index = 0;
    while (levels[index] != distance) {
      index++;
    }
    return index;
  }

  /** The size of the levels and the packed bits. */
  int dataBytes(int count) {
    return Long.BYTES * levels.length + Math.ceilDiv(count * bits, Byte.SIZE);
  }

  /** Writes the header, given how far behind its start the data will begin. */
  void writeHeader(int dataOffsetBytes, ByteWriter out) {
    out.putLong(base);
    out.putLong(slope);
    out.putInt(dataOffsetBytes);
    out.putByte(shift);
    out.putByte(bits);
    out.putByte(levels.length);
  }

  /** Writes the data of the numbers that it was fitted to, with the lowest bits first. */
  void writeData(long[] values, int count, ByteWriter out) {
    out.putLongs(levels, 0, levels.length);
    long pending = 0;
    int pendingBits = 0;
    for (int i = 0; bits > 0 && i < count; i++) {
      long distance = (values[i] - base >> shift) - slope * i;
      long packed = levels.length > 0 ? indexOf(distance, levels) : distance & mask(bits);
      pending |= packed << pendingBits;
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

  /** A number of the sequence with a header at an offset. Eight bytes follow its data. */
  static long get(MemorySegment file, long header, int index) {
    int bits = file.get(ValueLayout.JAVA_BYTE, header + BITS);
    int levels = file.get(ValueLayout.JAVA_BYTE, header + LEVELS);
    long data = header + file.get(INT, header + DATA);
    long distance = 0;
    if (bits > 0) {
      int bit = index * bits;
      long at = data + (long) Long.BYTES * levels + (bit >>> 3);
      distance = file.get(RunEntries.LONG, at) >>> (bit & 7) & mask(bits);
    }
    if (levels > 0) {
      distance = file.get(RunEntries.LONG, data + Long.BYTES * distance);
    }
    long steps = file.get(RunEntries.LONG, header + SLOPE) * index + distance;
    return file.get(RunEntries.LONG, header + BASE)
        + (steps << file.get(ValueLayout.JAVA_BYTE, header + SHIFT));
  }
}

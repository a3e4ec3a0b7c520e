package io.phenixdb.executor.file.page;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The values of a page of byte arrays. Each consists of a prefix of the value before it, which is
 * mostly empty, and of its own bytes. Confined to one thread.
 */
final class BinaryValues implements PageValues {
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private final byte[] page;

  /** For each value, the number of its own bytes. */
  private final int[] lengths;

  /** For each value, the length of its prefix; null if the encoding has no prefixes. */
  private final int @Nullable [] prefixes;

  /** The bytes that stand before each value's own. */
  private final int gapBytes;

  private int position;
  private int next;
  private byte[] previous = {};

  private BinaryValues(ByteBuffer in, int[] lengths, int @Nullable [] prefixes, int gapBytes) {
    this.page = in.array();
    this.position = in.position();
    this.lengths = lengths;
    this.prefixes = prefixes;
    this.gapBytes = gapBytes;
  }

  /** PLAIN: each value follows its length. */
  static BinaryValues plain(ByteBuffer in, int most) {
    byte[] page = in.array();
    int end = in.limit();
    int[] lengths = new int[Math.min(most, in.remaining() / Integer.BYTES)];
    int count = 0;
    for (int at = in.position(); count < lengths.length && at <= end - Integer.BYTES; count++) {
      int length = (int) INTS.get(page, at);
      at += Integer.BYTES;
      if (length < 0 || length > end - at) {
        break; // Only a row that needs this value is an error.
      }
      lengths[count] = length;
      at += length;
    }
    return new BinaryValues(
        in, count == lengths.length ? lengths : Arrays.copyOf(lengths, count), null, Integer.BYTES);
  }

  /** DELTA_LENGTH_BYTE_ARRAY: all lengths, and then all values. */
  static BinaryValues withLengths(ByteBuffer in, int most) {
    return new BinaryValues(in, ownLengths(in, most), null, 0);
  }

  /**
   * DELTA_BYTE_ARRAY: the lengths of all prefixes, and then the rest as with {@link #withLengths}.
   *
   * @param widthBytes the length of all values, or 0 if it varies
   */
  static BinaryValues withPrefixes(ByteBuffer in, int most, int widthBytes) {
    int[] prefixes = DeltaDecoder.lengths(in, most);
    int[] lengths = ownLengths(in, most);
    if (prefixes.length != lengths.length) {
      throw new BufferUnderflowException();
    }
    for (int i = 0, before = 0; i < lengths.length; i++) {
      if (prefixes[i] > before || (widthBytes > 0 && prefixes[i] + lengths[i] != widthBytes)) {
        throw new IllegalArgumentException("a value has a prefix of " + prefixes[i] + " bytes");
      }
      before = prefixes[i] + lengths[i];
    }
    return new BinaryValues(in, lengths, prefixes, 0);
  }

  private static int[] ownLengths(ByteBuffer in, int most) {
    int[] lengths = DeltaDecoder.lengths(in, most);
    if (sum(lengths, 0, lengths.length) > in.remaining()) {
      throw new BufferUnderflowException();
    }
    return lengths;
  }

  private static long sum(int[] numbers, int from, int to) {
    long sum = 0;
    for (int i = from; i < to; i++) {
      sum += numbers[i];
    }
    return sum;
  }

  /** The bytes of the next values together. */
  private long bytesOf(int count) {
    int end = next + Math.min(count, lengths.length - next);
    return sum(lengths, next, end) + (prefixes == null ? 0 : sum(prefixes, next, end));
  }

  @Override
  public int fitting(int rows, long bytes) {
    int count = rows;
    while (count > 1 && bytesOf(count) > bytes) {
      count /= 2;
    }
    return count;
  }

  @Override
  public StoredRows read(int rows, long @Nullable [] nulls, int present) {
    if (present > lengths.length - next) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[Math.toIntExact(bytesOf(present))];
    int[] offsets = new int[rows + 1];
    for (int row = 0, value = next; row < rows; row++) {
      offsets[row + 1] = offsets[row] + (NullBits.isNull(nulls, row) ? 0 : length(value++));
    }
    if (prefixes != null) {
      copyWithPrefixes(prefixes, bytes, present);
    } else if (gapBytes > 0) {
      copyEach(bytes, present);
    } else {
      System.arraycopy(page, position, bytes, 0, bytes.length);
      position += bytes.length;
    }
    next += present;
    return new StoredRows(
        new BytesColumn(DataType.VARBINARY, bytes, offsets, nulls, rows), null, nulls);
  }

  private int length(int value) {
    return prefixes == null ? lengths[value] : prefixes[value] + lengths[value];
  }

  private void copyEach(byte[] out, int count) {
    int from = position;
    for (int value = next, to = 0; value < next + count; value++) {
      System.arraycopy(page, from + gapBytes, out, to, lengths[value]);
      from += gapBytes + lengths[value];
      to += lengths[value];
    }
    position = from;
  }

  private void copyWithPrefixes(int[] shared, byte[] out, int count) {
    int last = 0;
    for (int value = next, to = 0; value < next + count; value++) {
      System.arraycopy(value == next ? previous : out, last, out, to, shared[value]);
      System.arraycopy(page, position, out, to + shared[value], lengths[value]);
      position += lengths[value];
      last = to;
      to += length(value);
    }
    if (count > 0) {
      previous = Arrays.copyOfRange(out, last, out.length);
    }
  }
}

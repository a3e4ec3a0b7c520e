package io.phenixdb.executor.file.page;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Decodes DELTA_BINARY_PACKED: a first value, and then blocks of differences. A block has its least
 * difference, and miniblocks that pack the excess over it in a width of their own. Damage ends in a
 * {@link BufferUnderflowException} or an {@link IllegalArgumentException}. Confined to one thread.
 */
final class DeltaDecoder {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final ByteBuffer in;
  private final int miniblocks;
  private final int miniblockValues;

  /** The values that have not been read. */
  private int left;

  private boolean started;
  private long value;
  private long leastDelta;

  /** Where the width of the next miniblock stands, and where the widths of its block end. */
  private int nextWidth;

  private int widthsEnd;
  private int width;
  private int leftInMiniblock;
  private long bit;

  /**
   * A decoder that moves a buffer behind its values as it reads them.
   *
   * @param in begins with its array, which is {@linkplain PageBuffer#PADDING_BYTES padded}
   * @param most the greatest possible number of values
   */
  DeltaDecoder(ByteBuffer in, int most) {
    this.in = in;
    int blockValues = count(in, Integer.MAX_VALUE);
    this.miniblocks = count(in, blockValues);
    if (miniblocks == 0 || blockValues % ((long) miniblocks * Byte.SIZE) != 0) {
      throw new IllegalArgumentException(
          "a block has " + blockValues + " values in " + miniblocks + " miniblocks");
    }
    this.miniblockValues = blockValues / miniblocks;
    this.left = count(in, most);
    this.value = ThriftReader.signed(in);
  }

  private static int count(ByteBuffer in, int most) {
    long count = ThriftReader.unsigned(in);
    if (count < 0 || count > most) {
      throw new IllegalArgumentException("a count is " + count + " instead of at most " + most);
    }
    return (int) count;
  }

  /** Reads all values as lengths, and moves the buffer behind them. */
  static int[] lengths(ByteBuffer in, int most) {
    DeltaDecoder decoder = new DeltaDecoder(in, most);
    long[] values = new long[decoder.left];
    decoder.read(values, values.length);
    int[] lengths = new int[values.length];
    for (int i = 0; i < lengths.length; i++) {
      lengths[i] = (int) values[i];
      if (lengths[i] < 0) {
        throw new IllegalArgumentException("a value has " + lengths[i] + " bytes");
      }
    }
    return lengths;
  }

  /** Reads some values. Sums wrap around, so only the lower half of a 32-bit value is right. */
  void read(long[] out, int count) {
    if (count > left) {
      throw new BufferUnderflowException();
    }
    int done = 0;
    if (!started && count > 0) {
      started = true;
      out[done++] = value;
    }
    while (done < count) {
      if (leftInMiniblock == 0) {
        beginMiniblock(left - done);
      }
      int taken = Math.min(leftInMiniblock, count - done);
      accumulate(out, done, done + taken);
      leftInMiniblock -= taken;
      done += taken;
    }
    left -= count;
  }

  private void beginMiniblock(int values) {
    if (nextWidth == widthsEnd) {
      leastDelta = ThriftReader.signed(in);
      nextWidth = in.position();
      widthsEnd = nextWidth + miniblocks;
      in.position(widthsEnd);
    }
    width = Byte.toUnsignedInt(in.get(nextWidth++));
    leftInMiniblock = Math.min(miniblockValues, values);
    if (width > Long.SIZE || (long) leftInMiniblock * width > (long) in.remaining() * Byte.SIZE) {
      throw new IllegalArgumentException("a miniblock has values of " + width + " bits");
    }
    bit = (long) in.position() * Byte.SIZE;
    long lengthBytes = (long) miniblockValues / Byte.SIZE * width;
    in.position(in.position() + (int) Math.min(lengthBytes, in.remaining()));
  }

  private void accumulate(long[] out, int from, int to) {
    byte[] bytes = in.array();
    long mask = width == Long.SIZE ? -1 : (1L << width) - 1;
    boolean wide = width > Long.SIZE - Byte.SIZE;
    long position = bit;
    long sum = value;
    for (int i = from; i < to; i++, position += width) {
      int at = (int) (position >> 3);
      int shift = (int) position & 7;
      long excess = (long) WORDS.get(bytes, at) >>> shift;
      if (wide) {
        excess |= (long) bytes[at + Long.BYTES] << 1 << (Long.SIZE - 1 - shift);
      }
      sum += leastDelta + (excess & mask);
      out[i] = sum;
    }
    bit = position;
    value = sum;
  }
}

package io.phenixdb.executor.file.page;

import io.phenixdb.storage.column.batch.NullBits;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the hybrid of run-length encoding and bit packing, in which Parquet stores definition
 * levels, dictionary codes and booleans. Damage ends in a {@link BufferUnderflowException} or an
 * {@link IllegalArgumentException}. Confined to one thread.
 */
final class HybridDecoder {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** A group of so many packed values ends with a byte. */
  private static final int GROUP = 8;

  /** Half a group of values up to this width lies in one word. */
  private static final int NARROW_BITS = 16;

  /** A word that is read at any bit holds at least so many bits from there on. */
  private static final int WORD_BITS = 56;

  private final ByteBuffer runs;
  private final byte[] bytes;
  private final int width;

  /** The values that are left of the current run. */
  private long left;

  private boolean packed;
  private int repeated;

  /** Where the next packed value begins in {@link #bytes}. */
  private long bit;

  /**
   * A decoder of the rest of a buffer, whose position it moves.
   *
   * @param runs begins with its array, which is {@linkplain PageBuffer#PADDING_BYTES padded}
   * @param width the bits of a value
   */
  HybridDecoder(ByteBuffer runs, int width) {
    if (width < 0 || width > Integer.SIZE) {
      throw new IllegalArgumentException("a value has " + width + " bits");
    }
    this.runs = runs;
    this.bytes = runs.array();
    this.width = width;
    this.left = width == 0 ? Long.MAX_VALUE : 0;
  }

  /** A decoder of single bits that are packed without a header. */
  static HybridDecoder ofBits(ByteBuffer bits) {
    HybridDecoder decoder = new HybridDecoder(bits, 1);
    decoder.beginPacked(bits.remaining());
    return decoder;
  }

  /** A decoder of the same values, which leaves this one where it is. */
  HybridDecoder copy() {
    HybridDecoder copy = new HybridDecoder(runs.duplicate(), width);
    copy.left = left;
    copy.packed = packed;
    copy.repeated = repeated;
    copy.bit = bit;
    return copy;
  }

  /** Whether all values are less than a limit, because of their width. */
  boolean isBelow(int limit) {
    return 1L << width <= limit;
  }

  /** Reads some values, and returns their number, which is less only at the end. */
  int read(int[] out, int count) {
    int done = 0;
    while (done < count && hasRun()) {
      int end = done + (int) Math.min(left, count - done);
      if (packed) {
        unpack(out, done, end);
      } else {
        Arrays.fill(out, done, end, repeated);
      }
      left -= end - done;
      done = end;
    }
    return done;
  }

  /** Reads exactly so many values. */
  void readFully(int[] out, int count) {
    if (read(out, count) < count) {
      throw new BufferUnderflowException();
    }
  }

  /** Reads values of one bit, and returns the bitmap of those that are 0, or null if none is. */
  long @Nullable [] readZeros(int count) {
    long[] zeros = null;
    for (int done = 0; done < count; ) {
      if (!hasRun()) {
        throw new BufferUnderflowException();
      }
      int taken = (int) Math.min(left, count - done);
      if (packed || repeated != 1) {
        taken = Math.min(taken, Math.min(WORD_BITS, Long.SIZE - done % Long.SIZE));
        long found = (packed ? ~wordAt(bit) : -1) & ((1L << taken) - 1);
        bit += taken;
        if (found != 0) {
          zeros = zeros == null ? new long[NullBits.words(count)] : zeros;
          zeros[done / Long.SIZE] |= found << (done % Long.SIZE);
        }
      }
      left -= taken;
      done += taken;
    }
    return zeros;
  }

  private boolean hasRun() {
    while (left == 0 && runs.hasRemaining()) {
      long header = ThriftReader.unsigned(runs);
      if (header >>> Integer.SIZE != 0) {
        throw new IllegalArgumentException("a run has the header " + header);
      }
      if ((header & 1) == 1) {
        // Some writers leave out the padding of the last group.
        beginPacked((int) Math.min((header >> 1) * width, runs.remaining()));
      } else {
        beginRepeated(header >> 1);
      }
    }
    return left > 0;
  }

  private void beginPacked(int lengthBytes) {
    packed = true;
    left = (long) lengthBytes * Byte.SIZE / width;
    bit = (long) runs.position() * Byte.SIZE;
    runs.position(runs.position() + lengthBytes);
  }

  private void beginRepeated(long count) {
    long value = 0;
    for (int shift = 0; shift < width; shift += Byte.SIZE) {
      value |= Byte.toUnsignedLong(runs.get()) << shift;
    }
    if (value >>> width != 0) {
      throw new IllegalArgumentException(value + " has more than " + width + " bits");
    }
    packed = false;
    left = count;
    repeated = (int) value;
  }

  private long wordAt(long position) {
    return (long) WORDS.get(bytes, (int) (position >> 3)) >>> (position & 7);
  }

  private void unpack(int[] out, int from, int to) {
    int bits = width;
    int mask = (int) ((1L << bits) - 1);
    long position = bit;
    int i = from;
    for (; i < to && (position & 7) != 0; i++, position += bits) {
      out[i] = (int) wordAt(position) & mask;
    }
    for (; bits <= NARROW_BITS && i <= to - GROUP; i += GROUP, position += 8L * bits) {
      unpackFour(wordAt(position), bits, mask, out, i);
      unpackFour(wordAt(position + 4L * bits), bits, mask, out, i + 4);
    }
    for (; i < to; i++, position += bits) {
      out[i] = (int) wordAt(position) & mask;
    }
    bit = position;
  }

  private static void unpackFour(long word, int bits, int mask, int[] out, int at) {
    out[at] = (int) word & mask;
    out[at + 1] = (int) (word >>> bits) & mask;
    out[at + 2] = (int) (word >>> (2 * bits)) & mask;
    out[at + 3] = (int) (word >>> (3 * bits)) & mask;
  }
}

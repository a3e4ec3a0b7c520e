package io.phenixdb.storage.column.codec;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Reads what {@link ByteWriter} wrote and trusts nothing: whatever does not fit is XX001 with the
 * name of the source. Confined to one thread.
 */
public final class ByteReader {
  private static final long MAX_NUMBERS =
      Math.min(Integer.MAX_VALUE - 8, HeapLimit.JVM_BYTES / (2 * Long.BYTES));

  private final ByteBuffer buffer;
  private final Object source;
  private final RangeCheck check;

  /** Bytes before this place need no check. */
  private int checked;

  /**
   * A reader of the remaining bytes of a buffer.
   *
   * @param source what is read, for messages: a file and an offset, made a text when one is needed
   */
  public ByteReader(ByteBuffer buffer, Object source) {
    this(buffer, source, RangeCheck.NONE);
  }

  /** A reader that has bytes verified as it comes to them. */
  ByteReader(ByteBuffer buffer, Object source, RangeCheck check) {
    this.buffer = buffer.slice().order(ByteOrder.LITTLE_ENDIAN);
    this.source = source;
    this.check = check;
  }

  /** A reader of an array. */
  public ByteReader(byte[] bytes, Object source) {
    this(ByteBuffer.wrap(bytes), source);
  }

  /** The XX001 error of this source. */
  public DatabaseException corrupt(String what) {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED,
        source + ": " + what + " at byte " + buffer.position() + "; restore it from a backup");
  }

  /** Bytes not read yet. */
  public int remaining() {
    return buffer.remaining();
  }

  /** Bytes read so far. */
  public int position() {
    return buffer.position();
  }

  /** Passes over some bytes. */
  public void skip(long count) {
    have(count);
    buffer.position(buffer.position() + (int) count);
  }

  private void have(long count) {
    if (count < 0 || count > buffer.remaining()) {
      throw corrupt(count + " bytes expected, " + buffer.remaining() + " left");
    }
  }

  private void need(long count) {
    have(count);
    int from = buffer.position();
    int to = from + (int) count;
    if (to > checked) {
      checked = check.check(Math.max(from, checked), to);
    }
  }

  /** One byte, unsigned. */
  public int getByte() {
    need(1);
    return buffer.get() & 0xFF;
  }

  /** Four bytes. */
  public int getInt() {
    need(4);
    return buffer.getInt();
  }

  /** Eight bytes. */
  public long getLong() {
    need(8);
    return buffer.getLong();
  }

  /** An unsigned LEB128 number. */
  public long getVarLong() {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int next = getByte();
      value |= (next & 0x7FL) << shift;
      if ((next & 0x80) == 0) {
        return value;
      }
    }
    throw corrupt("a number longer than ten bytes");
  }

  /**
   * A LEB128 number that says how many items follow.
   *
   * @param minimumBytes bytes that each item takes at least, so that a broken count cannot ask for
   *     endless memory
   */
  public int getCount(int minimumBytes) {
    long count = getVarLong();
    if (count < 0 || count > Integer.MAX_VALUE - 8 || count * minimumBytes > buffer.remaining()) {
      throw corrupt("count " + count + " is beyond the " + buffer.remaining() + " bytes left");
    }
    return (int) count;
  }

  /**
   * Checks a count that the remaining bytes do not limit, because a run of any length takes only a
   * few.
   *
   * @throws DatabaseException 53200 if the heap cannot hold these numbers twice, which writing them
   *     needed
   */
  public int fitting(long count) {
    if (count > MAX_NUMBERS) {
      throw tooLarge(count + " values");
    }
    return (int) count;
  }

  DatabaseException tooLarge(String what) {
    return new DatabaseException(
        SqlState.OUT_OF_MEMORY,
        "the heap has no room for %s in %s; it is damaged, or needs a larger heap (-Xmx)"
            .formatted(what, source));
  }

  /** Bytes as they are. */
  public byte[] getBytes(int count) {
    need(count);
    byte[] bytes = new byte[count];
    buffer.get(bytes);
    return bytes;
  }

  /** Copies the remaining bytes to a buffer, and returns that buffer. */
  public ByteBuffer transferTo(ByteBuffer target) {
    need(remaining());
    return target.put(buffer);
  }

  /** A text that {@link ByteWriter#putString} wrote. */
  public String getString() {
    return new String(getBytes(getCount(1)), StandardCharsets.UTF_8);
  }

  /** {@code count} longs to read in any order; they share memory with these. */
  LongBuffer viewLongs(int count) {
    need(8L * count);
    LongBuffer view =
        buffer.slice(buffer.position(), 8 * count).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer();
    buffer.position(buffer.position() + 8 * count);
    return view;
  }

  /**
   * Bytes somewhere in what is read, wherever this reader stands.
   *
   * @param at from the start
   */
  byte[] getBytesAt(long at, int count) {
    if (at < 0 || count < 0 || at + count > buffer.limit()) {
      throw corrupt(count + " bytes expected at " + at);
    }
    check.check((int) at, (int) at + count);
    byte[] bytes = new byte[count];
    buffer.get((int) at, bytes);
    return bytes;
  }

  /** {@code count} longs. */
  public long[] getLongs(int count) {
    need(8L * count);
    long[] values = new long[count];
    buffer.asLongBuffer().get(values);
    buffer.position(buffer.position() + 8 * count);
    return values;
  }

  /** {@code count} doubles. */
  public double[] getDoubles(int count) {
    need(8L * count);
    double[] values = new double[count];
    buffer.asDoubleBuffer().get(values);
    buffer.position(buffer.position() + 8 * count);
    return values;
  }

  /** {@code count} floats. */
  public float[] getFloats(int count) {
    need(4L * count);
    float[] values = new float[count];
    buffer.asFloatBuffer().get(values);
    buffer.position(buffer.position() + 4 * count);
    return values;
  }

  /** Reads what {@link ByteWriter#putSizedBytes} has written. */
  public byte[] getSizedBytes() {
    return getBytes(getCount(1));
  }
}

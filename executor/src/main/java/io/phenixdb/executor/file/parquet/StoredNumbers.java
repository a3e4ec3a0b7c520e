package io.phenixdb.executor.file.parquet;

import io.phenixdb.executor.value.codec.DateTimes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Reads the numbers that Parquet stores as byte arrays, where a long holds them. Stateless. */
final class StoredNumbers {
  /** Stands for a value that needs the general conversion. It is no plain number of any field. */
  static final long NONE = Long.MIN_VALUE;

  /** The day from which an INT96 counts, as days before 1970. */
  static final long JULIAN_DAY_OF_EPOCH = 2_440_588;

  /** The microseconds of so many days do not overflow. */
  private static final int MAX_JULIAN_DAY = 1 << 23;

  private static final int NANOS_PER_MICRO = 1000;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private StoredNumbers() {}

  /** The big-endian two's complement of a decimal. */
  static long unscaled(byte[] bytes, int start, int length) {
    if (length == 0) {
      return NONE;
    }
    int end = start + length;
    if (length < Long.BYTES) {
      long number = bytes[start];
      for (int i = start + 1; i < end; i++) {
        number = (number << Byte.SIZE) | Byte.toUnsignedLong(bytes[i]);
      }
      return number;
    }
    long number = (long) WORDS.get(bytes, end - Long.BYTES);
    long sign = number >> (Long.SIZE - 1);
    long differences = 0;
    for (int i = start; i < end - Long.BYTES; i++) {
      differences |= bytes[i] ^ sign;
    }
    return differences == 0 ? number : NONE;
  }

  /** The microseconds since 1970 of an INT96, which has the nanoseconds of a day and the day. */
  static long micros(byte[] bytes, int start) {
    ByteBuffer value = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    long nanos = value.getLong(start);
    int day = value.getInt(start + Long.BYTES);
    return nanos < 0 || day < 0 || day > MAX_JULIAN_DAY
        ? NONE
        : (day - JULIAN_DAY_OF_EPOCH) * DateTimes.MICROS_PER_DAY + nanos / NANOS_PER_MICRO;
  }
}

package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * A value of TIME WITH TIME ZONE. Its key is the time in UTC, and then the offset from east to
 * west.
 *
 * @param micros since midnight, up to and including 24:00
 * @param offsetSeconds east of Greenwich. {@code AT TIME ZONE} with an interval can give more than
 *     the 18 hours of a {@link ZoneOffset}.
 */
public record ZonedTime(long micros, int offsetSeconds) {
  /** A time with the offset of a zone. */
  public ZonedTime(long micros, ZoneOffset offset) {
    this(micros, offset.getTotalSeconds());
  }

  /** The time of day at an instant in a zone. */
  public static ZonedTime at(long utcMicros, ZoneId zone) {
    return at(utcMicros, zone.getRules().getOffset(DateTimes.instant(utcMicros)).getTotalSeconds());
  }

  /** The time of day at an instant with an offset. */
  public static ZonedTime at(long utcMicros, int offsetSeconds) {
    long local = utcMicros % DateTimes.MICROS_PER_DAY + offsetSeconds * DateTimes.MICROS_PER_SECOND;
    return new ZonedTime(Math.floorMod(local, DateTimes.MICROS_PER_DAY), offsetSeconds);
  }

  /** The value of a stored form. */
  public static ZonedTime decode(byte[] value) {
    ByteBuffer in = ByteBuffer.wrap(value);
    long utc = in.getLong() ^ Long.MIN_VALUE;
    int east = -(in.getInt() ^ Integer.MIN_VALUE);
    return new ZonedTime(utc + east * DateTimes.MICROS_PER_SECOND, east);
  }

  /** The stored form, with the seconds rounded to the precision of a type. */
  public byte[] encode(DataType type) {
    ByteBuffer key = ByteBuffer.allocate(Long.BYTES + Integer.BYTES);
    key.putLong(DateTimes.roundToPrecision(utcMicros(), type.precision()) ^ Long.MIN_VALUE);
    return ExtendedValues.of(key.putInt(-offsetSeconds ^ Integer.MIN_VALUE).array());
  }

  /** The time in UTC, which may lie before or after the day. */
  public long utcMicros() {
    return micros - offsetSeconds * DateTimes.MICROS_PER_SECOND;
  }

  String text() {
    return DatetimeText.time(micros) + DatetimeText.offset(offsetSeconds);
  }
}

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
 */
public record ZonedTime(long micros, ZoneOffset offset) {
  /** The time of day at an instant in a zone. */
  public static ZonedTime at(long utcMicros, ZoneId zone) {
    return new ZonedTime(
        Math.floorMod(DateTimes.toLocal(utcMicros, zone), DateTimes.MICROS_PER_DAY),
        zone.getRules().getOffset(DateTimes.instant(utcMicros)));
  }

  /** The value of a stored form. */
  public static ZonedTime decode(byte[] value) {
    ByteBuffer in = ByteBuffer.wrap(value);
    long utc = in.getLong() ^ Long.MIN_VALUE;
    int east = -(in.getInt() ^ Integer.MIN_VALUE);
    return new ZonedTime(utc + east * DateTimes.MICROS_PER_SECOND, ZoneOffset.ofTotalSeconds(east));
  }

  /** The stored form, with the seconds rounded to the precision of a type. */
  public byte[] encode(DataType type) {
    ByteBuffer key = ByteBuffer.allocate(Long.BYTES + Integer.BYTES);
    key.putLong(DateTimes.roundToPrecision(utcMicros(), type.precision()) ^ Long.MIN_VALUE);
    return ExtendedValues.of(key.putInt(-offset.getTotalSeconds() ^ Integer.MIN_VALUE).array());
  }

  /** The time in UTC, which may lie before or after the day. */
  public long utcMicros() {
    return micros - offset.getTotalSeconds() * DateTimes.MICROS_PER_SECOND;
  }

  String text() {
    return DatetimeText.time(micros) + DatetimeText.offset(offset);
  }
}

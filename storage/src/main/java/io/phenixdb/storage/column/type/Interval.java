package io.phenixdb.storage.column.type;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.ByteBuffer;

/**
 * A value of INTERVAL. Each field has its own sign. Comparisons count a month as 30 days and a day
 * as 24 hours; the key is that length, and the tail has the months and the days.
 */
public record Interval(int months, int days, long micros) {
  public static final Interval ZERO = new Interval(0, 0, 0);
  public static final int DAYS_PER_MONTH = 30;
  private static final long MICROS_PER_DAY = 86_400_000_000L;

  /** An interval of fields that may be too large; 22008 if one is. */
  public static Interval of(long months, long days, long micros) {
    if (months != (int) months || days != (int) days) {
      throw overflow();
    }
    return new Interval((int) months, (int) days, micros);
  }

  /** The interval of a length of time, with whole days in its days. */
  public static Interval ofMicros(long micros) {
    return of(0, micros / MICROS_PER_DAY, micros % MICROS_PER_DAY);
  }

  /** 22008 for a result that no interval holds. */
  public static DatabaseException overflow() {
    return new DatabaseException(
        SqlState.DATETIME_FIELD_OVERFLOW, "the result is out of range for INTERVAL");
  }

  /** The interval of a stored form. */
  public static Interval decode(byte[] value) {
    return decode(value, 0);
  }

  /** The interval of the stored form that starts at a position. */
  public static Interval decode(byte[] bytes, int start) {
    ByteBuffer in = ByteBuffer.wrap(bytes).position(start);
    long lengthDays = in.getLong() ^ Long.MIN_VALUE;
    long rest = in.getLong();
    int months = in.getInt();
    int days = in.getInt();
    long daysOfTime = lengthDays - (long) months * DAYS_PER_MONTH - days;
    return new Interval(months, days, daysOfTime * MICROS_PER_DAY + rest);
  }

  /** The stored form. */
  public byte[] encode() {
    ByteBuffer key = ByteBuffer.allocate(2 * Long.BYTES);
    key.putLong(lengthDays() ^ Long.MIN_VALUE).putLong(Math.floorMod(micros, MICROS_PER_DAY));
    return ExtendedValues.of(
        key.array(), ByteBuffer.allocate(2 * Integer.BYTES).putInt(months).putInt(days).array());
  }

  private long lengthDays() {
    return (long) months * DAYS_PER_MONTH + days + Math.floorDiv(micros, MICROS_PER_DAY);
  }

  /** The sign of its length. */
  public int signum() {
    long whole = lengthDays();
    return whole != 0 ? Long.signum(whole) : Long.signum(Math.floorMod(micros, MICROS_PER_DAY));
  }

  /** The days and the time together, with 24 hours to a day; 22008 if that is too long. */
  public long dayTimeMicros() {
    try {
      return Math.addExact(Math.multiplyExact(days, MICROS_PER_DAY), micros);
    } catch (ArithmeticException e) {
      throw overflow();
    }
  }

  /** The sum, field by field; 22008 out of range. */
  public Interval plus(Interval other) {
    try {
      return of(
          (long) months + other.months,
          (long) days + other.days,
          Math.addExact(micros, other.micros));
    } catch (ArithmeticException e) {
      throw overflow();
    }
  }

  /** The difference, field by field; 22008 out of range. */
  public Interval minus(Interval other) {
    try {
      return of(
          (long) months - other.months,
          (long) days - other.days,
          Math.subtractExact(micros, other.micros));
    } catch (ArithmeticException e) {
      throw overflow();
    }
  }

  /** The interval with the opposite sign in each field; 22008 out of range. */
  public Interval negated() {
    return ZERO.minus(this);
  }
}

package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Infinity;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * Conversions between days, microseconds and the calendar.
 *
 * <p>Arithmetic here keeps an infinite value, and raises 22008 where a finite one would leave the
 * range.
 */
public final class DateTimes {
  public static final long MICROS_PER_SECOND = 1_000_000L;
  public static final long MICROS_PER_MINUTE = 60 * MICROS_PER_SECOND;
  public static final long MICROS_PER_HOUR = 60 * MICROS_PER_MINUTE;
  public static final long MICROS_PER_DAY = 24 * MICROS_PER_HOUR;

  /** 5874897-12-31, as in PostgreSQL. */
  private static final long LAST_DAY = 2_145_042_905;

  /** Beyond this are the MAX and MIN of java.time, and the infinities of PostgreSQL's driver. */
  private static final long INFINITE_JAVA_SECONDS = 9_000_000_000_000_000L;

  private static final long SECONDS_PER_DAY = 86_400;

  private DateTimes() {}

  /** Whether a timestamp is infinity or -infinity. */
  public static boolean isInfinite(long micros) {
    return Math.abs(micros) == Infinity.TIMESTAMP;
  }

  /** Whether a date is infinity or -infinity. */
  public static boolean isInfiniteDate(long days) {
    return Math.abs(days) == Infinity.DATE;
  }

  /** Whether the Java value at these seconds since the epoch means infinity or -infinity. */
  public static boolean standsForInfinity(long epochSeconds) {
    return Math.abs(epochSeconds) > INFINITE_JAVA_SECONDS;
  }

  /** A computed timestamp; 22008 out of range. */
  public static long finite(long micros) {
    if (micros >= Infinity.TIMESTAMP || micros <= -Infinity.TIMESTAMP) {
      throw Errors.datetimeOverflow(DataType.TIMESTAMP);
    }
    return micros;
  }

  /** A computed date; 22008 out of range. */
  public static long finiteDate(long days) {
    if (days > LAST_DAY || days < -LAST_DAY) {
      throw Errors.datetimeOverflow(DataType.DATE);
    }
    return days;
  }

  /** The timestamp at which a date begins; 22008 out of range. */
  public static long midnight(long days) {
    return isInfiniteDate(days)
        ? Long.signum(days) * Infinity.TIMESTAMP
        : scaled(days, MICROS_PER_DAY);
  }

  private static long scaled(long count, long unitMicros) {
    try {
      return finite(Math.multiplyExact(count, unitMicros));
    } catch (ArithmeticException e) {
      throw Errors.datetimeOverflow(DataType.TIMESTAMP);
    }
  }

  /** The date of a timestamp. */
  public static long day(long micros) {
    return isInfinite(micros)
        ? Long.signum(micros) * Infinity.DATE
        : Math.floorDiv(micros, MICROS_PER_DAY);
  }

  /** A timestamp some microseconds later; 22008 out of range. */
  public static long plus(long micros, long amount) {
    try {
      return isInfinite(micros) ? micros : finite(Math.addExact(micros, amount));
    } catch (ArithmeticException e) {
      throw Errors.datetimeOverflow(DataType.TIMESTAMP);
    }
  }

  /** Days since the epoch of a calendar date; 22008 out of range. */
  public static long days(LocalDate value) {
    long days = value.toEpochDay();
    return standsForInfinity(days * SECONDS_PER_DAY)
        ? Long.signum(days) * Infinity.DATE
        : finiteDate(days);
  }

  /** The calendar form of microseconds since the epoch, without a zone. */
  public static LocalDateTime local(long micros) {
    return LocalDateTime.ofEpochSecond(
        Math.floorDiv(micros, MICROS_PER_SECOND),
        (int) Math.floorMod(micros, MICROS_PER_SECOND) * 1000,
        ZoneOffset.UTC);
  }

  /** Microseconds since the epoch of a calendar date and time; 22008 out of range. */
  public static long micros(LocalDateTime value) {
    return micros(value.toEpochSecond(ZoneOffset.UTC), value.getNano());
  }

  /** Microseconds since the epoch of an instant; 22008 out of range. */
  public static long micros(Instant value) {
    return micros(value.getEpochSecond(), value.getNano());
  }

  private static long micros(long epochSeconds, int nanos) {
    return standsForInfinity(epochSeconds)
        ? Long.signum(epochSeconds) * Infinity.TIMESTAMP
        : scaled(epochSeconds, MICROS_PER_SECOND) + nanos / 1000;
  }

  /** The instant of microseconds since the epoch. */
  public static Instant instant(long micros) {
    return Instant.ofEpochSecond(
        Math.floorDiv(micros, MICROS_PER_SECOND), Math.floorMod(micros, MICROS_PER_SECOND) * 1000L);
  }

  /** What a clock in the zone shows at an instant, as microseconds without a zone. */
  public static long toLocal(long utcMicros, ZoneId zone) {
    return plus(utcMicros, offsetMicros(instant(utcMicros), zone));
  }

  /**
   * The instant at which a clock in the zone shows a time: the second one where it does so twice,
   * as when summer time ends.
   */
  public static long toUtc(long localMicros, ZoneId zone) {
    if (isInfinite(localMicros)) {
      return localMicros;
    }
    if (zone instanceof ZoneOffset offset) {
      return plus(localMicros, -offset.getTotalSeconds() * MICROS_PER_SECOND);
    }
    return micros(local(localMicros).atZone(zone).withLaterOffsetAtOverlap().toInstant());
  }

  /**
   * An instant some days and time later: a day later clocks in the zone show the same, whether they
   * have been changed or not; the rest of the interval is time that passes.
   */
  public static long plusDaysAndTime(long utcMicros, long interval, ZoneId zone) {
    long days = interval / MICROS_PER_DAY;
    long moved =
        days == 0 ? utcMicros : toUtc(plus(toLocal(utcMicros, zone), days * MICROS_PER_DAY), zone);
    return plus(moved, interval % MICROS_PER_DAY);
  }

  /** The start of a unit of an hour or less, on clocks in the zone, that holds an instant. */
  public static long floorInZone(long utcMicros, long unitMicros, ZoneId zone) {
    long offset = offsetMicros(instant(utcMicros), zone);
    return Math.floorDiv(utcMicros + offset, unitMicros) * unitMicros - offset;
  }

  private static long offsetMicros(Instant instant, ZoneId zone) {
    return zone.getRules().getOffset(instant).getTotalSeconds() * MICROS_PER_SECOND;
  }

  /** A date some months later, the day clipped to the month's last; 22008 out of range. */
  public static long plusMonths(long days, long months) {
    try {
      return isInfiniteDate(days)
          ? days
          : finiteDate(LocalDate.ofEpochDay(days).plusMonths(months).toEpochDay());
    } catch (DateTimeException | ArithmeticException e) {
      throw Errors.datetimeOverflow(DataType.DATE);
    }
  }

  /** A timestamp some months later, the day clipped to the month's last. */
  public static long plusMonthsMicros(long micros, long months) {
    return plus(midnight(plusMonths(day(micros), months)), Math.floorMod(micros, MICROS_PER_DAY));
  }

  /** The number whole units that fit fractional seconds of a precision of 0 to 6 digits. */
  public static long roundToPrecision(long micros, int precision) {
    if (precision < 0 || precision >= 6) {
      return micros;
    }
    long unit = Decimals.power(6 - precision);
    return Math.floorDiv(micros + unit / 2, unit) * unit;
  }

  /** A date in Java, where MIN and MAX stand for the infinities. */
  public static LocalDate javaDate(long days) {
    return isInfiniteDate(days)
        ? (days > 0 ? LocalDate.MAX : LocalDate.MIN)
        : LocalDate.ofEpochDay(days);
  }

  /** A time in Java, where MAX stands for 24:00. */
  public static LocalTime javaTime(long micros) {
    return micros == MICROS_PER_DAY ? LocalTime.MAX : LocalTime.ofNanoOfDay(micros * 1000);
  }

  /** A timestamp in Java, where MIN and MAX stand for the infinities. */
  public static LocalDateTime javaTimestamp(long micros) {
    return isInfinite(micros)
        ? (micros > 0 ? LocalDateTime.MAX : LocalDateTime.MIN)
        : local(micros);
  }

  /** The same for a timestamp with time zone, in UTC. */
  public static OffsetDateTime javaMoment(long micros) {
    return isInfinite(micros)
        ? (micros > 0 ? OffsetDateTime.MAX : OffsetDateTime.MIN)
        : instant(micros).atOffset(ZoneOffset.UTC);
  }
}

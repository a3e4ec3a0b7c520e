package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.type.Infinity;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * The ISO text of dates, times, timestamps and intervals. Years before Christ are counted from 1
 * and have {@code BC} at the end; there is no year 0.
 */
public final class DatetimeText {
  private DatetimeText() {}

  static String date(long days) {
    if (DateTimes.isInfiniteDate(days)) {
      return Infinity.text(days);
    }
    LocalDate date = LocalDate.ofEpochDay(days);
    StringBuilder out = new StringBuilder(13);
    appendDate(out, date);
    return out.append(era(date)).toString();
  }

  static String era(LocalDate date) {
    return date.getYear() > 0 ? "" : " BC";
  }

  private static void appendDate(StringBuilder out, LocalDate date) {
    int year = date.getYear();
    pad(out, year > 0 ? year : 1 - year, 4);
    out.append('-');
    pad(out, date.getMonthValue(), 2);
    out.append('-');
    pad(out, date.getDayOfMonth(), 2);
  }

  /** A time of day. */
  public static String time(long micros) {
    StringBuilder out = new StringBuilder(15);
    appendTime(out, micros);
    return out.toString();
  }

  private static void appendTime(StringBuilder out, long micros) {
    pad(out, micros / DateTimes.MICROS_PER_HOUR, 2);
    out.append(':');
    pad(out, micros / DateTimes.MICROS_PER_MINUTE % 60, 2);
    out.append(':');
    pad(out, micros / DateTimes.MICROS_PER_SECOND % 60, 2);
    appendFraction(out, micros % DateTimes.MICROS_PER_SECOND);
  }

  private static void appendFraction(StringBuilder out, long micros) {
    if (micros == 0) {
      return;
    }
    out.append('.');
    pad(out, micros, 6);
    while (out.charAt(out.length() - 1) == '0') {
      out.setLength(out.length() - 1);
    }
  }

  private static void pad(StringBuilder out, long value, int digits) {
    String text = Long.toString(value);
    out.repeat('0', Math.max(0, digits - text.length())).append(text);
  }

  static String timestamp(long micros) {
    return timestamp(micros, "");
  }

  private static String timestamp(long micros, String zone) {
    if (DateTimes.isInfinite(micros)) {
      return Infinity.text(micros);
    }
    StringBuilder out = new StringBuilder(32);
    LocalDate date = LocalDate.ofEpochDay(Math.floorDiv(micros, DateTimes.MICROS_PER_DAY));
    appendDate(out, date);
    out.append(' ');
    appendTime(out, Math.floorMod(micros, DateTimes.MICROS_PER_DAY));
    return out.append(zone).append(era(date)).toString();
  }

  static String timestampWithZone(long micros, ZoneId zone) {
    ZoneOffset offset = zone.getRules().getOffset(DateTimes.instant(micros));
    long shift = DateTimes.isInfinite(micros) ? 0 : offset.getTotalSeconds();
    return timestamp(micros + shift * DateTimes.MICROS_PER_SECOND, offset(offset));
  }

  /** An offset without minutes where they are zero. */
  public static String offset(ZoneOffset offset) {
    return offset(offset.getTotalSeconds());
  }

  /** An offset as its hours, followed by minutes and seconds where it has them. */
  static String offset(int secondsEast) {
    int seconds = Math.abs(secondsEast);
    StringBuilder out = new StringBuilder(secondsEast < 0 ? "-" : "+");
    out.append(seconds < 10 * 3600 ? "0" : "").append(seconds / 3600);
    for (int unit = 60; unit > 0 && seconds % (60 * unit) != 0; unit /= 60) {
      int part = seconds / unit % 60;
      out.append(part < 10 ? ":0" : ":").append(part);
    }
    return out.toString();
  }

  static String months(long months) {
    StringBuilder out = new StringBuilder();
    if (months < 0) {
      out.append('-');
    }
    long magnitude = Math.abs(months);
    return out.append(magnitude / 12).append('-').append(magnitude % 12).toString();
  }

  static String dayTime(long micros) {
    StringBuilder out = new StringBuilder();
    if (micros < 0) {
      out.append('-');
    }
    long magnitude = Math.abs(micros);
    out.append(magnitude / DateTimes.MICROS_PER_DAY).append(' ');
    appendTime(out, magnitude % DateTimes.MICROS_PER_DAY);
    return out.toString();
  }
}

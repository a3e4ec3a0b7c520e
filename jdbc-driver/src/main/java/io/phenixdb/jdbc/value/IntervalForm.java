package io.phenixdb.jdbc.value;

/**
 * Which Java class holds a value of {@link ValueKind#INTERVAL}. The order is part of the wire
 * format.
 *
 * <p>A value is a byte for its form, a long for its months or microseconds, and its text. In the
 * default {@code IntervalStyle} it is instead a byte for its form plus {@link #FIELDS}, an int each
 * for its months and days, and a long for its microseconds.
 */
public enum IntervalForm {
  /** Months alone: a Period. */
  MONTHS,
  /** Days and time alone: a Duration. */
  MICROS,
  /** Both: a String. */
  TEXT;

  /** The flag of a value that has its fields instead of its text. */
  public static final int FIELDS = 0x40;
}

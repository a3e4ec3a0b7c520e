package io.phenixdb.jdbc.value;

/**
 * Which Java class holds a value of {@link ValueKind#INTERVAL}. The order is part of the wire
 * format.
 */
public enum IntervalForm {
  /** Months alone: a Period. */
  MONTHS,
  /** Days and time alone: a Duration. */
  MICROS,
  /** Both: a String. */
  TEXT
}

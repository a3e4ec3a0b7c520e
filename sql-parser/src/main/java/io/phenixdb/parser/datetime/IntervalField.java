package io.phenixdb.parser.datetime;

/** The fields of an interval qualifier such as {@code DAY TO SECOND}, from the largest down. */
public enum IntervalField {
  YEAR,
  MONTH,
  DAY,
  HOUR,
  MINUTE,
  SECOND
}

package io.phenixdb.parser.datetime;

/** The field order of the setting DateStyle, which decides what {@code 01/02/03} means. */
public enum DateOrder {
  /** The default. A date in another order is accepted only where it has a single reading. */
  YMD,
  DMY,
  MDY
}

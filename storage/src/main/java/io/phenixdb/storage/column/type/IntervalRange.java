package io.phenixdb.storage.column.type;

/** The fields that an INTERVAL type names. Catalogs store the ordinals of these constants. */
public enum IntervalRange {
  /** No qualifier. */
  ALL,
  YEAR,
  MONTH,
  DAY,
  HOUR,
  MINUTE,
  SECOND,
  YEAR_TO_MONTH,
  DAY_TO_HOUR,
  DAY_TO_MINUTE,
  DAY_TO_SECOND,
  HOUR_TO_MINUTE,
  HOUR_TO_SECOND,
  MINUTE_TO_SECOND,
  /** No qualifier; JDBC returns the values as strings in PostgreSQL's style, as AGE needs. */
  WORDS;

  private static final IntervalRange[] BY_ORDINAL = values();

  /** The range of an INTERVAL type. */
  public static IntervalRange of(DataType type) {
    return BY_ORDINAL[type.scale()];
  }

  /** The qualifier as SQL text; empty without one. */
  public String sql() {
    return this == ALL || this == WORDS ? "" : name().replace('_', ' ');
  }
}

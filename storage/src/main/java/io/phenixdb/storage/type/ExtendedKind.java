package io.phenixdb.storage.type;

import java.util.Locale;

/**
 * The types of the kind {@link TypeKind#EXTENDED}. Storage treats them alike, as {@link
 * ExtendedValues}; the executor has one codec for each. Catalogs store the names of these
 * constants.
 */
public enum ExtendedKind {
  /** An exact number with its own scale. The type may limit precision and scale. */
  NUMERIC,
  /**
   * Months, days and microseconds. The precision of the type counts fractional digits of seconds,
   * and its scale is the ordinal of an {@link IntervalRange}.
   */
  INTERVAL,
  /** A row of the fields of a {@link RowType}. */
  ROW;

  /** The name of the type in PostgreSQL's catalog. */
  public String typeName() {
    return this == ROW ? "record" : name().toLowerCase(Locale.ROOT);
  }
}

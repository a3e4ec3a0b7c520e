package io.phenixdb.storage.column.type;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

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
  ROW,
  /** A vector of floats whose type has no dimension. */
  VECTOR,
  /** The same with components of half precision. */
  HALFVEC,
  /** A vector that lists its components other than zero. The precision is its dimension. */
  SPARSEVEC,
  /** A string of bits. The precision is its largest length. */
  VARBIT,
  /** The words of a text with their positions. */
  TSVECTOR,
  /** A query of such words. */
  TSQUERY,
  /** A text whose case does not count in comparisons. */
  CITEXT,
  /** A map from texts to texts. */
  HSTORE,
  /** An IPv4 or IPv6 address with the length of its network prefix. */
  INET,
  /** The same without bits after the prefix. */
  CIDR,
  /** An address of six bytes. */
  MACADDR,
  /** A time of day with an offset. The precision counts fractional digits of seconds. */
  TIMETZ,
  INT4RANGE,
  INT8RANGE,
  NUMRANGE,
  DATERANGE,
  TSRANGE,
  TSTZRANGE;

  /** The type of the bounds of a range; null for any other kind. */
  public @Nullable DataType boundType() {
    return switch (this) {
      case INT4RANGE -> DataType.INTEGER;
      case INT8RANGE -> DataType.BIGINT;
      case NUMRANGE -> DataType.NUMERIC;
      case DATERANGE -> DataType.DATE;
      case TSRANGE -> DataType.TIMESTAMP;
      case TSTZRANGE -> DataType.TIMESTAMP_TZ;
      default -> null;
    };
  }

  /** The name of the type in PostgreSQL's catalog. */
  public String typeName() {
    return this == ROW ? "record" : name().toLowerCase(Locale.ROOT);
  }
}

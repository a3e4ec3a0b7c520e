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
  TSTZRANGE,
  INT4MULTIRANGE,
  INT8MULTIRANGE,
  NUMMULTIRANGE,
  DATEMULTIRANGE,
  TSMULTIRANGE,
  TSTZMULTIRANGE,
  /** A path of labels in a tree. */
  LTREE,
  /** A pattern for such paths. */
  LQUERY,
  /** A Boolean condition on their labels. */
  LTXTQUERY,
  /** The name of a cursor. */
  REFCURSOR,
  /** A position in a log: an unsigned 64-bit number. */
  PG_LSN,
  /** A well-formed XML document or content fragment. */
  XML,
  /** An amount in cents. */
  MONEY,
  POINT,
  /** An infinite line, by the coefficients of its equation. */
  LINE,
  /** A line segment. */
  LSEG,
  BOX,
  /** An open or closed sequence of points. */
  PATH,
  POLYGON,
  CIRCLE;

  /** Whether the row type of a table of the same name takes precedence over it. */
  public boolean yieldsToTables() {
    return compareTo(TSTZRANGE) > 0;
  }

  /** The type of the ranges of a multirange; null for any other kind. */
  public @Nullable DataType rangeType() {
    return switch (this) {
      case INT4MULTIRANGE -> DataType.of(INT4RANGE);
      case INT8MULTIRANGE -> DataType.of(INT8RANGE);
      case NUMMULTIRANGE -> DataType.of(NUMRANGE);
      case DATEMULTIRANGE -> DataType.of(DATERANGE);
      case TSMULTIRANGE -> DataType.of(TSRANGE);
      case TSTZMULTIRANGE -> DataType.of(TSTZRANGE);
      default -> null;
    };
  }

  /** The multirange type of a range; null for any other kind. */
  public @Nullable DataType multirangeType() {
    return switch (this) {
      case INT4RANGE -> DataType.of(INT4MULTIRANGE);
      case INT8RANGE -> DataType.of(INT8MULTIRANGE);
      case NUMRANGE -> DataType.of(NUMMULTIRANGE);
      case DATERANGE -> DataType.of(DATEMULTIRANGE);
      case TSRANGE -> DataType.of(TSMULTIRANGE);
      case TSTZRANGE -> DataType.of(TSTZMULTIRANGE);
      default -> null;
    };
  }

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

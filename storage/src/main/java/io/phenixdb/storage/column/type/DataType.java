package io.phenixdb.storage.column.type;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A SQL data type: its kind and the parameters that the kind has. Nullability belongs to the
 * column, not to the type.
 *
 * @param kind what kind of type it is
 * @param precision digits of a DECIMAL, maximum length in characters of CHAR/VARCHAR or in bytes of
 *     VARBINARY, fractional digits of TIME and TIMESTAMP, dimension of a VECTOR; {@link #UNBOUNDED}
 *     when there is none
 * @param scale fractional digits of a DECIMAL, 1 for {@link #JSONB}, else 0
 * @param element component type of a VECTOR, else null
 * @param component element type of an ARRAY, else null
 * @param enumeration labels of an ENUM, else null
 * @param extension which EXTENDED type it is, else null
 * @param row fields of a ROW, else null
 * @param collation of CHAR or VARCHAR; null for the default. Storage and operators compare bytes:
 *     the planner gives them sort keys.
 */
public record DataType(
    TypeKind kind,
    int precision,
    int scale,
    @Nullable VectorElement element,
    @Nullable DataType component,
    @Nullable EnumType enumeration,
    @Nullable ExtendedKind extension,
    @Nullable RowType row,
    @NotSent @Nullable TypeCollation collation) {

  /** Precision of a type that has no limit of its own. */
  public static final int UNBOUNDED = -1;

  /** The largest number of components of a vector. */
  public static final int MAX_VECTOR_DIMENSION = 65_535;

  /** The largest number of decimal digits. */
  public static final int MAX_DECIMAL_PRECISION = 38;

  /** The largest number of decimal digits that are held as a scaled long. */
  public static final int MAX_LONG_DECIMAL_PRECISION = 18;

  public static final DataType NULL = of(TypeKind.NULL);
  public static final DataType BOOLEAN = of(TypeKind.BOOLEAN);
  public static final DataType TINYINT = of(TypeKind.TINYINT);
  public static final DataType SMALLINT = of(TypeKind.SMALLINT);
  public static final DataType INTEGER = of(TypeKind.INTEGER);
  public static final DataType BIGINT = of(TypeKind.BIGINT);
  public static final DataType REAL = of(TypeKind.REAL);
  public static final DataType DOUBLE = of(TypeKind.DOUBLE);
  public static final DataType VARCHAR = of(TypeKind.VARCHAR);

  /** PostgreSQL's {@code bpchar}: each value keeps its own padding. No column has this type. */
  public static final DataType ANY_CHAR = of(TypeKind.CHAR);

  public static final DataType VARBINARY = of(TypeKind.VARBINARY);
  public static final DataType DATE = of(TypeKind.DATE);
  public static final DataType TIME = new DataType(TypeKind.TIME, 6, 0, null, null);
  public static final DataType TIMESTAMP = new DataType(TypeKind.TIMESTAMP, 6, 0, null, null);
  public static final DataType TIMESTAMP_TZ = new DataType(TypeKind.TIMESTAMP_TZ, 6, 0, null, null);
  public static final DataType INTERVAL_MONTH = of(TypeKind.INTERVAL_MONTH);
  public static final DataType INTERVAL_MICROS = of(TypeKind.INTERVAL_MICROS);
  public static final DataType UUID = of(TypeKind.UUID);
  public static final DataType JSON = of(TypeKind.JSON);

  /** JSON whose text has one spelling, with its members in order; its scale tells it from JSON. */
  public static final DataType JSONB = new DataType(TypeKind.JSON, UNBOUNDED, 1, null, null);

  /** An exact number with its own scale, or NaN, or an infinity. */
  public static final DataType NUMERIC = of(ExtendedKind.NUMERIC);

  /** Months, days and microseconds. */
  public static final DataType INTERVAL = of(ExtendedKind.INTERVAL);

  public static final DataType OPEN_VECTOR = of(ExtendedKind.VECTOR);
  public static final DataType OPEN_HALFVEC = of(ExtendedKind.HALFVEC);
  public static final DataType SPARSEVEC = of(ExtendedKind.SPARSEVEC);
  public static final DataType VARBIT = of(ExtendedKind.VARBIT);
  public static final DataType TSVECTOR = of(ExtendedKind.TSVECTOR);
  public static final DataType TSQUERY = of(ExtendedKind.TSQUERY);
  public static final DataType CITEXT = of(ExtendedKind.CITEXT);
  public static final DataType HSTORE = of(ExtendedKind.HSTORE);
  public static final DataType LTREE = of(ExtendedKind.LTREE);
  public static final DataType LQUERY = of(ExtendedKind.LQUERY);
  public static final DataType LTXTQUERY = of(ExtendedKind.LTXTQUERY);
  public static final DataType REFCURSOR = of(ExtendedKind.REFCURSOR);
  public static final DataType PG_LSN = of(ExtendedKind.PG_LSN);
  public static final DataType INET = of(ExtendedKind.INET);
  public static final DataType CIDR = of(ExtendedKind.CIDR);
  public static final DataType XML = of(ExtendedKind.XML);
  public static final DataType MONEY = of(ExtendedKind.MONEY);
  public static final DataType POINT = of(ExtendedKind.POINT);
  public static final DataType LINE = of(ExtendedKind.LINE);
  public static final DataType LSEG = of(ExtendedKind.LSEG);
  public static final DataType BOX = of(ExtendedKind.BOX);
  public static final DataType PATH = of(ExtendedKind.PATH);
  public static final DataType POLYGON = of(ExtendedKind.POLYGON);
  public static final DataType CIRCLE = of(ExtendedKind.CIRCLE);
  public static final DataType MACADDR = of(ExtendedKind.MACADDR);
  public static final DataType TIMETZ = of(ExtendedKind.TIMETZ);

  /** The result of AGE: an INTERVAL that JDBC returns as a string. */
  public static final DataType INTERVAL_IN_WORDS = interval(IntervalRange.WORDS, UNBOUNDED);

  public DataType {
    if ((kind == TypeKind.EXTENDED) != (extension != null)
        || (extension == ExtendedKind.ROW) != (row != null)) {
      throw new IllegalArgumentException(kind + " with extension " + extension + " and row " + row);
    }
    if (kind == TypeKind.VECTOR) {
      if (element == null || precision < 1 || precision > MAX_VECTOR_DIMENSION) {
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT,
            "vector dimension " + precision + " is not between 1 and " + MAX_VECTOR_DIMENSION);
      }
    } else if (kind == TypeKind.DECIMAL) {
      if (precision < 1 || precision > MAX_DECIMAL_PRECISION || scale < 0 || scale > precision) {
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT,
            "DECIMAL("
                + precision
                + ", "
                + scale
                + ") needs 1 to 38 digits and a scale between 0 and the number of digits");
      }
    } else if (kind == TypeKind.ARRAY && component == null) {
      throw new IllegalArgumentException("an array type needs a component type");
    } else if ((kind == TypeKind.ENUM) != (enumeration != null)) {
      throw new IllegalArgumentException("an ENUM, and nothing else, has an enumeration");
    }
  }

  /** A type with the default collation. */
  public DataType(
      TypeKind kind,
      int precision,
      int scale,
      @Nullable VectorElement element,
      @Nullable DataType component,
      @Nullable EnumType enumeration,
      @Nullable ExtendedKind extension,
      @Nullable RowType row) {
    this(kind, precision, scale, element, component, enumeration, extension, row, null);
  }

  /** A type that is neither ENUM nor EXTENDED. */
  public DataType(
      TypeKind kind,
      int precision,
      int scale,
      @Nullable VectorElement element,
      @Nullable DataType component) {
    this(kind, precision, scale, element, component, null, null, null);
  }

  /** Nearly all comparisons are of a type with itself. */
  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof DataType type
            && kind == type.kind
            && precision == type.precision
            && scale == type.scale
            && element == type.element
            && extension == type.extension
            && Objects.equals(component, type.component)
            && Objects.equals(enumeration, type.enumeration)
            && Objects.equals(row, type.row)
            && Objects.equals(collation, type.collation));
  }

  /** An enumeration. */
  public static DataType of(EnumType enumeration) {
    return new DataType(TypeKind.ENUM, UNBOUNDED, 0, null, null, enumeration, null, null);
  }

  /** An extended type without parameters. */
  public static DataType of(ExtendedKind extension) {
    return of(extension, UNBOUNDED, 0);
  }

  /** An extended type with parameters, which its {@link ExtendedKind} explains. */
  public static DataType of(ExtendedKind extension, int precision, int scale) {
    return new DataType(TypeKind.EXTENDED, precision, scale, null, null, null, extension, null);
  }

  /** A row type. */
  public static DataType of(RowType row) {
    return new DataType(TypeKind.EXTENDED, UNBOUNDED, 0, null, null, null, ExtendedKind.ROW, row);
  }

  /**
   * {@code NUMERIC(precision, scale)}: a DECIMAL where one has these digits; 22023 out of range.
   */
  public static DataType numeric(int precision, int scale) {
    int most = Numerics.MAX_PRECISION;
    if (precision < 1 || precision > most || Math.abs(scale) > most) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "NUMERIC("
              + precision
              + ", "
              + scale
              + ") needs 1 to "
              + most
              + " digits and a scale between -"
              + most
              + " and "
              + most);
    }
    return precision <= MAX_DECIMAL_PRECISION && scale >= 0 && scale <= precision
        ? decimal(precision, scale)
        : of(ExtendedKind.NUMERIC, precision, scale);
  }

  /**
   * An INTERVAL with a qualifier and 0 to 6 fractional digits of seconds, or {@link #UNBOUNDED}.
   */
  public static DataType interval(IntervalRange range, int digits) {
    return of(ExtendedKind.INTERVAL, digits, range.ordinal());
  }

  /** Whether it is this extended type, with whatever parameters. */
  public boolean is(ExtendedKind other) {
    return extension == other;
  }

  /** The enumeration that values or their elements are of, or null. */
  public @Nullable EnumType anyEnumeration() {
    return component != null ? component.anyEnumeration() : enumeration;
  }

  /** The catalog's id of the enumeration or composite type that it is; 0 for any other type. */
  public long definedId() {
    return enumeration != null ? enumeration.id() : row != null ? row.id() : 0;
  }

  /** The type itself and the types of its elements and fields, at any depth. */
  public Stream<DataType> parts() {
    List<DataType> inner =
        component != null ? List.of(component) : row != null ? row.types() : List.of();
    return Stream.concat(Stream.of(this), inner.stream().flatMap(DataType::parts));
  }

  /** The ids of the domains that fields among its {@link #parts} are of. */
  public Stream<Long> fieldDomains() {
    return parts()
        .flatMap(part -> part.row == null ? Stream.empty() : part.row.fields().stream())
        .map(RowType.Field::domainId)
        .filter(id -> id != 0);
  }

  /** Whether a defined type is among its {@link #parts}, or is the domain of a field. */
  public boolean uses(long typeId) {
    return parts().anyMatch(part -> part.definedId() == typeId)
        || fieldDomains().anyMatch(id -> id == typeId);
  }

  /** How many arrays are nested in each other; 0 for a type that is no array. */
  public int dimensions() {
    return component == null ? 0 : 1 + component.dimensions();
  }

  /** The type with another state of an enumeration or composite type wherever it uses that. */
  public DataType with(DataType current) {
    if (definedId() == current.definedId()) {
      return current;
    } else if (row == null) {
      return component == null ? this : array(component.with(current));
    }
    return of(row.withTypes(i -> row.fields().get(i).type().with(current)));
  }

  /** A text type or an array of one with another collation; any other type as it is. */
  public DataType withCollation(@Nullable TypeCollation other) {
    if (Objects.equals(other, anyCollation())) {
      return this;
    } else if (component != null) {
      return array(component.withCollation(other));
    }
    return isText()
        ? new DataType(kind, precision, scale, null, null, null, null, null, other)
        : this;
  }

  /** The type in which operators see the values: without the collations of any of its parts. */
  public DataType uncollated() {
    if (row != null) {
      return of(row.withTypes(i -> row.fields().get(i).type().uncollated()));
    }
    return component == null ? withCollation(null) : array(component.uncollated());
  }

  /** The collation of the values or of their elements; null for the default. */
  public @Nullable TypeCollation anyCollation() {
    return component != null ? component.anyCollation() : collation;
  }

  /** Whether any of its {@link #parts} has an order other than that of code points. */
  public boolean isLinguistic() {
    if (row != null) {
      return row.types().stream().anyMatch(DataType::isLinguistic);
    }
    return component != null
        ? component.isLinguistic()
        : collation != null && !collation.locale().isEmpty();
  }

  /** The type in which values leave the engine: labels of enumerations are text. */
  public DataType shown() {
    if (anyEnumeration() == null) {
      return this;
    }
    return component != null ? array(component.shown()) : VARCHAR;
  }

  /** A type that has no parameters. */
  public static DataType of(TypeKind kind) {
    return new DataType(kind, UNBOUNDED, 0, null, null);
  }

  /** {@code DECIMAL(precision, scale)}. */
  public static DataType decimal(int precision, int scale) {
    return new DataType(TypeKind.DECIMAL, precision, scale, null, null);
  }

  /** {@code VARCHAR(length)}, the length in characters. */
  public static DataType varchar(int length) {
    return new DataType(TypeKind.VARCHAR, length, 0, null, null);
  }

  /** {@code CHAR(length)}, the length in characters; values are padded with blanks. */
  public static DataType character(int length) {
    return new DataType(TypeKind.CHAR, length, 0, null, null);
  }

  /** {@code VECTOR(dimension, element)}. */
  public static DataType vector(int dimension, VectorElement element) {
    return new DataType(TypeKind.VECTOR, dimension, 0, element, null);
  }

  /** {@code component ARRAY}. */
  public static DataType array(DataType component) {
    return new DataType(TypeKind.ARRAY, UNBOUNDED, 0, null, component);
  }

  /** How values of this type are stored in a column vector. */
  public Layout layout() {
    return switch (kind) {
      case NULL,
          BOOLEAN,
          TINYINT,
          SMALLINT,
          INTEGER,
          BIGINT,
          DATE,
          TIME,
          TIMESTAMP,
          TIMESTAMP_TZ,
          INTERVAL_MONTH,
          INTERVAL_MICROS,
          ENUM ->
          Layout.LONG;
      case REAL, DOUBLE -> Layout.DOUBLE;
      case DECIMAL -> precision <= MAX_LONG_DECIMAL_PRECISION ? Layout.LONG : Layout.BYTES;
      case CHAR, VARCHAR, VARBINARY, UUID, JSON, EXTENDED -> Layout.BYTES;
      case VECTOR -> Layout.VECTOR;
      case ARRAY -> Layout.ARRAY;
    };
  }

  /** Whether values are character strings in UTF-8. */
  public boolean isCharacter() {
    return kind == TypeKind.CHAR || kind == TypeKind.VARCHAR || kind == TypeKind.JSON;
  }

  /** Whether its collation can equate texts that have different bytes. */
  public boolean hasNondeterministicCollation() {
    return collation != null && !collation.deterministic();
  }

  /** The type of a column for these values: VARCHAR in place of {@link #ANY_CHAR}. */
  public DataType storable() {
    if (component() instanceof DataType element) {
      return element.storable().equals(element) ? this : array(element.storable());
    }
    return kind == TypeKind.CHAR && precision == UNBOUNDED
        ? VARCHAR.withCollation(collation())
        : this;
  }

  /** Whether the type is CHAR or VARCHAR. Unlike JSON, these are compared by their bytes. */
  public boolean isText() {
    return kind == TypeKind.CHAR || kind == TypeKind.VARCHAR;
  }

  /** Whether the type is an exact or approximate number. */
  public boolean isNumeric() {
    return switch (kind) {
      case TINYINT, SMALLINT, INTEGER, BIGINT, REAL, DOUBLE, DECIMAL -> true;
      default -> is(ExtendedKind.NUMERIC);
    };
  }

  /** The type as SQL text, without its collation. */
  @Override
  public String toString() {
    return switch (kind) {
      case DECIMAL -> "DECIMAL(" + precision + ", " + scale + ")";
      case CHAR, VARCHAR, VARBINARY ->
          precision == UNBOUNDED ? kind.name() : kind + "(" + precision + ")";
      case TIME, TIMESTAMP -> precision == 6 ? kind.name() : kind + "(" + precision + ")";
      case TIMESTAMP_TZ ->
          "TIMESTAMP" + (precision == 6 ? "" : "(" + precision + ")") + " WITH TIME ZONE";
      case INTERVAL_MONTH -> "INTERVAL YEAR TO MONTH";
      case INTERVAL_MICROS -> "INTERVAL DAY TO SECOND";
      case VECTOR ->
          element == VectorElement.FLOAT32
              ? "VECTOR(" + precision + ")"
              : "VECTOR(" + precision + ", " + element + ")";
      case ARRAY -> component + " ARRAY";
      case ENUM -> java.util.Objects.requireNonNull(enumeration).sql();
      case JSON -> scale == 0 ? "JSON" : "JSONB";
      case EXTENDED -> extendedText();
      default -> kind.name();
    };
  }

  private String extendedText() {
    if (row != null) {
      return row.sql();
    }
    String name = Objects.requireNonNull(extension).name();
    if (is(ExtendedKind.INTERVAL)) {
      name = (name + " " + IntervalRange.of(this).sql()).strip();
    }
    if (precision == UNBOUNDED) {
      return name;
    }
    return name + "(" + precision + (is(ExtendedKind.NUMERIC) ? ", " + scale : "") + ")";
  }
}

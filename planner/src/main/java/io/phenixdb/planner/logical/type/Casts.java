package io.phenixdb.planner.logical.type;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The table of conversions between types. Stateless. */
public final class Casts {
  /** Numbers convert implicitly to those after them. */
  private static final List<TypeKind> NUMBERS =
      List.of(
          TypeKind.TINYINT,
          TypeKind.SMALLINT,
          TypeKind.INTEGER,
          TypeKind.BIGINT,
          TypeKind.DECIMAL,
          TypeKind.REAL,
          TypeKind.DOUBLE);

  /** So do dates and timestamps. */
  private static final List<TypeKind> MOMENTS =
      List.of(TypeKind.DATE, TypeKind.TIMESTAMP, TypeKind.TIMESTAMP_TZ);

  private Casts() {}

  /** The context that a conversion needs; null if there is no such conversion. */
  public static @Nullable CastContext context(DataType from, DataType to) {
    if (from.kind() == TypeKind.NULL || from.equals(to)) {
      return CastContext.IMPLICIT;
    }
    if (isText(from) || isText(to)) {
      return isText(from) && isText(to)
          ? CastContext.IMPLICIT
          : ofText(isText(from) ? to : from, isText(from));
    }
    if (from.isNumeric() && to.isNumeric()) {
      return along(NUMBERS, from, to);
    }
    if (MOMENTS.contains(from.kind()) && MOMENTS.contains(to.kind())) {
      return along(MOMENTS, from, to);
    }
    if (from.kind() == TypeKind.EXTENDED || to.kind() == TypeKind.EXTENDED) {
      return ofExtended(from, to);
    }
    if (from.kind() == to.kind()) {
      return withinKind(from, to);
    }
    return betweenKinds(from, to);
  }

  private static CastContext along(List<TypeKind> order, DataType from, DataType to) {
    return rank(order, from) <= rank(order, to) ? CastContext.IMPLICIT : CastContext.LENIENT;
  }

  /** Every type can be read from text and written as text. */
  private static CastContext ofText(DataType other, boolean read) {
    return switch (other.kind()) {
      case ARRAY, VECTOR -> read ? CastContext.LENIENT : CastContext.ASSIGNMENT;
      case ENUM -> CastContext.ASSIGNMENT;
      case EXTENDED -> ExtendedCasts.ofText(Objects.requireNonNull(other.extension()), read);
      default -> CastContext.LENIENT;
    };
  }

  private static @Nullable CastContext withinKind(DataType from, DataType to) {
    return switch (from.kind()) {
      case ARRAY ->
          context(Objects.requireNonNull(from.component()), Objects.requireNonNull(to.component()));
      case ENUM ->
          Objects.requireNonNull(from.enumeration()).id()
                  == Objects.requireNonNull(to.enumeration()).id()
              ? CastContext.IMPLICIT
              : null;
      default -> CastContext.IMPLICIT;
    };
  }

  private static @Nullable CastContext betweenKinds(DataType from, DataType to) {
    return switch (from.kind()) {
      case BOOLEAN -> isInteger(to) ? CastContext.EXPLICIT : null;
      case TINYINT, SMALLINT, INTEGER, BIGINT ->
          to.kind() == TypeKind.BOOLEAN ? CastContext.EXPLICIT : null;
      case TIME -> isTimestamp(to) ? CastContext.ASSIGNMENT : null;
      case TIMESTAMP, TIMESTAMP_TZ -> to.kind() == TypeKind.TIME ? CastContext.ASSIGNMENT : null;
      case JSON -> CastContext.ASSIGNMENT;
      case UUID -> to.kind() == TypeKind.VARBINARY ? CastContext.EXPLICIT : null;
      case VARBINARY ->
          to.kind() == TypeKind.UUID || to.kind() == TypeKind.VECTOR ? CastContext.EXPLICIT : null;
      case ARRAY ->
          to.kind() == TypeKind.VECTOR && hasNumbers(from) ? CastContext.ASSIGNMENT : null;
      case VECTOR ->
          hasNumbers(to)
              ? CastContext.LENIENT
              : to.kind() == TypeKind.VARBINARY ? CastContext.EXPLICIT : null;
      default -> null;
    };
  }

  /**
   * How far an implicit conversion goes; overload resolution prefers the nearest. An integer
   * prefers DOUBLE to the types before it, as in PostgreSQL.
   */
  public static int distance(DataType from, DataType to) {
    if (from.component() != null && to.component() != null) {
      return distance(from.component(), to.component());
    }
    if (to.kind() == TypeKind.EXTENDED && from.kind() != TypeKind.EXTENDED) {
      return 3 * NUMBERS.size();
    }
    if (from.kind() == to.kind()) {
      return from.kind() == TypeKind.JSON && !from.equals(to) ? 1 : 0;
    }
    if (isInteger(from) && !isInteger(to)) {
      return to.kind() == TypeKind.DOUBLE ? NUMBERS.size() : 2 * NUMBERS.size();
    }
    List<TypeKind> order = NUMBERS.contains(from.kind()) ? NUMBERS : MOMENTS;
    return Math.max(1, order.indexOf(to.kind()) - order.indexOf(from.kind()));
  }

  /** Whether a conversion makes NULL of some value: of JSON's null, or of an infinite timestamp. */
  public static boolean mayGiveNull(DataType from, DataType to) {
    return from.equals(DataType.JSONB)
        ? to.isNumeric() || to.kind() == TypeKind.BOOLEAN
        : isTimestamp(from) && (to.kind() == TypeKind.TIME || to.is(ExtendedKind.TIMETZ));
  }

  /** Whether a type is CHAR or VARCHAR. */
  public static boolean isText(DataType type) {
    return type.kind() == TypeKind.CHAR || type.kind() == TypeKind.VARCHAR;
  }

  /** Whether a type is one of the integer types. */
  public static boolean isInteger(DataType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT -> true;
      default -> false;
    };
  }

  /** Whether a type is a date or a timestamp. */
  public static boolean isMoment(DataType type) {
    return MOMENTS.contains(type.kind());
  }

  /** Whether a type is an interval of months, or one of days and time. */
  public static boolean isInterval(DataType type) {
    return type.kind() == TypeKind.INTERVAL_MONTH || type.kind() == TypeKind.INTERVAL_MICROS;
  }

  private static boolean isTimestamp(DataType type) {
    return isMoment(type) && type.kind() != TypeKind.DATE;
  }

  static boolean hasNumbers(DataType array) {
    return array.component() != null && array.component().isNumeric();
  }

  /** NUMERIC ranks with DECIMAL. */
  private static int rank(List<TypeKind> order, DataType type) {
    return order.indexOf(type.kind() == TypeKind.EXTENDED ? TypeKind.DECIMAL : type.kind());
  }

  private static @Nullable CastContext ofExtended(DataType from, DataType to) {
    if (from.row() != null && to.row() != null) {
      return ofRows(from.row().types(), to.row().types());
    }
    return from.extension() == to.extension()
        ? CastContext.IMPLICIT
        : ExtendedCasts.context(from, to);
  }

  /** Rows convert field by field. */
  private static @Nullable CastContext ofRows(List<DataType> from, List<DataType> to) {
    CastContext strictest = from.size() == to.size() ? CastContext.IMPLICIT : null;
    for (int i = 0; i < from.size() && strictest != null; i++) {
      CastContext field = context(from.get(i), to.get(i));
      strictest = strictest.allows(field) ? strictest : field;
    }
    return strictest;
  }
}

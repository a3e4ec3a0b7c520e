package io.phenixdb.planner.logical.type;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.column.type.VectorElement;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The conversions between an extended type and another type that is no text or number. */
final class ExtendedCasts {
  private record Row(Predicate<DataType> from, Predicate<DataType> to, CastContext context) {}

  private static final Predicate<DataType> FLOATS =
      kind(ExtendedKind.VECTOR).or(fixed(VectorElement.FLOAT32)).or(fixed(VectorElement.INT8));
  private static final Predicate<DataType> HALVES =
      kind(ExtendedKind.HALFVEC).or(fixed(VectorElement.FLOAT16));
  private static final Predicate<DataType> VECTORS =
      FLOATS.or(HALVES).or(kind(ExtendedKind.SPARSEVEC));

  private static final Predicate<DataType> EXACT =
      type -> type.isNumeric() && type.layout() != Layout.DOUBLE;

  /** The first row that fits decides. */
  private static final List<Row> ROWS =
      List.of(
          new Row(Casts::isInterval, kind(ExtendedKind.INTERVAL), CastContext.IMPLICIT),
          new Row(kind(ExtendedKind.INTERVAL), Casts::isInterval, CastContext.ASSIGNMENT),
          new Row(kind(TypeKind.TIME), kind(ExtendedKind.INTERVAL), CastContext.LENIENT),
          new Row(kind(ExtendedKind.INTERVAL), kind(TypeKind.TIME), CastContext.ASSIGNMENT),
          new Row(kind(TypeKind.TIME), kind(ExtendedKind.TIMETZ), CastContext.IMPLICIT),
          new Row(kind(ExtendedKind.TIMETZ), kind(TypeKind.TIME), CastContext.LENIENT),
          new Row(kind(TypeKind.TIMESTAMP_TZ), kind(ExtendedKind.TIMETZ), CastContext.ASSIGNMENT),
          new Row(
              kind(TypeKind.JSON),
              kind(ExtendedKind.NUMERIC).or(kind(ExtendedKind.INTERVAL)).or(VECTORS),
              CastContext.ASSIGNMENT),
          new Row(EXACT, kind(ExtendedKind.MONEY), CastContext.ASSIGNMENT),
          new Row(
              kind(ExtendedKind.MONEY),
              EXACT.and(type -> !Casts.isInteger(type)),
              CastContext.ASSIGNMENT),
          new Row(kind(ExtendedKind.NUMERIC), kind(ExtendedKind.PG_LSN), CastContext.EXPLICIT),
          new Row(kind(ExtendedKind.HSTORE), kind(TypeKind.JSON), CastContext.EXPLICIT),
          new Row(kind(ExtendedKind.CIDR), kind(ExtendedKind.INET), CastContext.IMPLICIT),
          new Row(kind(ExtendedKind.INET), kind(ExtendedKind.CIDR), CastContext.ASSIGNMENT),
          new Row(FLOATS, kind(ExtendedKind.VECTOR), CastContext.IMPLICIT),
          new Row(
              FLOATS.or(HALVES),
              kind(ExtendedKind.HALFVEC).or(kind(ExtendedKind.SPARSEVEC)),
              CastContext.IMPLICIT),
          new Row(VECTORS.or(Casts::hasNumbers), VECTORS, CastContext.ASSIGNMENT),
          new Row(
              FLOATS.or(HALVES),
              type -> type.component() != null && type.component().layout() == Layout.DOUBLE,
              CastContext.LENIENT),
          new Row(fixed(VectorElement.BINARY), kind(ExtendedKind.VARBIT), CastContext.IMPLICIT),
          new Row(kind(ExtendedKind.VARBIT), fixed(VectorElement.BINARY), CastContext.ASSIGNMENT),
          new Row(
              kind(ExtendedKind.VARBIT),
              kind(TypeKind.INTEGER).or(kind(TypeKind.BIGINT)),
              CastContext.EXPLICIT));

  private ExtendedCasts() {}

  /** The context that a conversion needs; null if there is no such conversion. */
  static @Nullable CastContext context(DataType from, DataType to) {
    if (to.extension() != null && from.equals(to.extension().rangeType())) {
      return CastContext.EXPLICIT;
    }
    for (Row row : ROWS) {
      if (row.from().test(from) && row.to().test(to)) {
        return row.context();
      }
    }
    return null;
  }

  /** The context of a conversion from text or to it. Older columns hold search values as text. */
  static CastContext ofText(ExtendedKind kind, boolean read) {
    return switch (kind) {
      case NUMERIC, INTERVAL -> CastContext.LENIENT;
      // The positions in pg_stat_replication are texts.
      case PG_LSN -> read ? CastContext.LENIENT : CastContext.ASSIGNMENT;
      case TSVECTOR, TSQUERY, CITEXT -> read ? CastContext.ASSIGNMENT : CastContext.IMPLICIT;
      default -> CastContext.ASSIGNMENT;
    };
  }

  private static Predicate<DataType> kind(ExtendedKind kind) {
    return type -> type.is(kind);
  }

  private static Predicate<DataType> kind(TypeKind kind) {
    return type -> type.kind() == kind;
  }

  private static Predicate<DataType> fixed(VectorElement element) {
    return type -> type.element() == element;
  }
}

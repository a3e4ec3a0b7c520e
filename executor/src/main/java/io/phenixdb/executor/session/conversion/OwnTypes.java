package io.phenixdb.executor.session.conversion;

import io.phenixdb.planner.cache.parameter.ParameterUse;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.column.type.VectorElement;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Collection;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The SQL types that bound values have by their Java classes. A string has none: like a string
 * literal it takes the type of its context. A {@link BigInteger} is an integer without a declared
 * width, and has the type of its literal. Stateless.
 */
public final class OwnTypes {
  private OwnTypes() {}

  /** The type of a value; null for NULL, a string, and an array without typed elements. */
  public static @Nullable DataType of(@Nullable Object value) {
    return switch (value) {
      case null -> null;
      case String _ -> null;
      case Integer _ -> DataType.INTEGER;
      case Long _ -> DataType.BIGINT;
      case Double _ -> DataType.DOUBLE;
      case Float _ -> DataType.REAL;
      case BigInteger integer when integer.bitLength() < Integer.SIZE -> DataType.INTEGER;
      case Number number -> JavaValueTypes.ofExact(number);
      case Boolean _ -> DataType.BOOLEAN;
      case byte[] _ -> DataType.VARBINARY;
      case UUID _ -> DataType.UUID;
      case LocalDate _, java.sql.Date _ -> DataType.DATE;
      case LocalTime _, java.sql.Time _ -> DataType.TIME;
      case LocalDateTime _, java.sql.Timestamp _ -> DataType.TIMESTAMP;
      case OffsetDateTime _, ZonedDateTime _, Instant _ -> DataType.TIMESTAMP_TZ;
      case Duration _ -> DataType.INTERVAL_MICROS;
      case Period period -> ofPeriod(period);
      case float[] vector
          when vector.length > 0 && vector.length <= DataType.MAX_VECTOR_DIMENSION ->
          DataType.vector(vector.length, VectorElement.FLOAT32);
      case Object[] elements -> ofElements(Arrays.asList(elements));
      case Collection<?> elements -> ofElements(elements);
      default -> null;
    };
  }

  private static DataType ofPeriod(Period period) {
    if (period.toTotalMonths() == 0) {
      return DataType.INTERVAL_MICROS;
    }
    return period.getDays() == 0 ? DataType.INTERVAL_MONTH : DataType.INTERVAL;
  }

  private static @Nullable DataType ofElements(Collection<?> elements) {
    DataType common = DataType.NULL;
    for (Object element : elements) {
      DataType own =
          switch (element) {
            case String _ -> DataType.VARCHAR;
            case BigDecimal _ -> DataType.NUMERIC; // Each element keeps its scale.
            case null, default -> of(element);
          };
      common = own == null ? common : WiderTypes.of(common, own);
      if (common == null) {
        return null;
      }
    }
    return common.kind() == TypeKind.NULL ? null : DataType.array(common);
  }

  /**
   * Whether a parameter is bound with its own type instead of the one that its statement infers. A
   * value that is stored in a column or compared with one is converted instead, so that keys and
   * indexes apply.
   */
  public static boolean replaces(DataType own, DataType inferred, ParameterUse use) {
    if (use == ParameterUse.ASSIGNED || own.equals(inferred)) {
      return false;
    }
    if (use == ParameterUse.COMPARED) {
      return Casts.isText(inferred) && (own.component() != null || Parameters.isAnyInterval(own));
    }
    if (Casts.isText(inferred) || inferred.kind() == TypeKind.NULL) {
      return true;
    }
    if ((use == ParameterUse.TERM || use == ParameterUse.FACTOR)
        && Casts.isInteger(own)
        && (inferred.kind() == TypeKind.DOUBLE || inferred.is(ExtendedKind.NUMERIC))) {
      return false; // The operator would convert it to that type anyway.
    }
    if (own.component() != null || own.kind() == TypeKind.VECTOR) {
      // Beside another array or a vector it keeps their type, which their indexes need.
      return inferred.component() != null && Casts.isText(inferred.component());
    }
    return (own.kind() != inferred.kind() || own.extension() != inferred.extension())
        && inferred.kind() != TypeKind.JSON
        && !(Parameters.isAnyInterval(own) && inferred.is(ExtendedKind.INTERVAL))
        && !(own.kind() == TypeKind.DECIMAL && inferred.is(ExtendedKind.NUMERIC));
  }

  /**
   * Whether PostgreSQL's assignment cast of a value differs from JDBC's conversion, as in rounding
   * 2.5.
   */
  public static boolean castDiffers(@Nullable Object value, DataType column) {
    return switch (value) {
      case Double _, Float _ -> column.kind() != TypeKind.REAL && column.kind() != TypeKind.DOUBLE;
      case LocalTime _ -> column.is(ExtendedKind.TIMETZ);
      case OffsetDateTime _ ->
          column.is(ExtendedKind.TIMETZ) || column.kind() == TypeKind.TIME || Casts.isText(column);
      case null, default -> false;
    };
  }
}

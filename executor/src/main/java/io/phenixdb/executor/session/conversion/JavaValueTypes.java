package io.phenixdb.executor.session.conversion;

import io.phenixdb.executor.value.Integers;
import io.phenixdb.planner.cache.parameter.ParameterUse;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAmount;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Whether the type of a parameter holds a Java value without a loss, and which type does.
 * Stateless.
 */
public final class JavaValueTypes {
  /** Decimals get one of few precisions, so that values of one scale share a plan. */
  private static final int[] PRECISIONS = {
    9, DataType.MAX_LONG_DECIMAL_PRECISION, DataType.MAX_DECIMAL_PRECISION
  };

  private JavaValueTypes() {}

  /**
   * Whether a value is of a type, whatever the statement does with it. Quick, and may miss some.
   */
  public static boolean isOf(@Nullable Object value, DataType type) {
    return value == null
        || switch (type.kind()) {
          case BIGINT -> value instanceof Long || value instanceof Integer;
          case INTEGER -> value instanceof Integer;
          case DOUBLE -> value instanceof Double;
          case VARCHAR -> value instanceof String && type.precision() == DataType.UNBOUNDED;
          case BOOLEAN, UUID, JSON, ENUM, VECTOR -> true;
          default -> false;
        };
  }

  /**
   * The type that a parameter needs for a value.
   *
   * @param inferred the type that the statement gives the parameter
   * @return null where converting the value to the inferred type changes no result
   */
  public static @Nullable DataType needed(Object value, DataType inferred, ParameterUse use) {
    if (value instanceof Object[] array && hasMoreDimensions(array, inferred)) {
      DataType deeper = DataType.array(inferred);
      return Objects.requireNonNullElse(needed(value, deeper, use), deeper);
    }
    if (use == ParameterUse.ASSIGNED) {
      return null;
    }
    DataType own =
        switch (inferred.kind()) {
          case TINYINT, SMALLINT, INTEGER, BIGINT, DECIMAL, REAL, DOUBLE ->
              value instanceof Number number ? ofNumber(number, inferred, use) : null;
          case DATE, TIME, TIMESTAMP, TIMESTAMP_TZ -> ofDatetime(value, inferred, use);
          case INTERVAL_MICROS ->
              value instanceof Period period && period.toTotalMonths() != 0
                  ? DataType.INTERVAL_MONTH
                  : null;
          case INTERVAL_MONTH -> value instanceof Duration ? DataType.INTERVAL_MICROS : null;
          case CHAR, VARCHAR ->
              value instanceof String text && exceeds(text.stripTrailing().length(), inferred)
                  ? DataType.VARCHAR
                  : null;
          case VARBINARY ->
              value instanceof byte[] bytes && exceeds(bytes.length, inferred)
                  ? DataType.VARBINARY
                  : null;
          case ARRAY -> value instanceof Object[] array ? ofArray(array, inferred, use) : null;
          case NULL, BOOLEAN, UUID, JSON, ENUM, VECTOR, EXTENDED -> null;
        };
    return inferred.equals(own) ? null : own;
  }

  /** Whether an array is nested more deeply than a type. A vector may be given as an array. */
  private static boolean hasMoreDimensions(@Nullable Object[] array, DataType type) {
    if (!(type.component() instanceof DataType element)
        || array.length == 0
        || !(array[0] instanceof Object[] inner)) {
      return false;
    }
    boolean vector =
        element.kind() == TypeKind.VECTOR
            || element.is(ExtendedKind.VECTOR)
            || element.is(ExtendedKind.HALFVEC);
    return element.component() == null ? !vector : hasMoreDimensions(inner, element);
  }

  private static boolean exceeds(int length, DataType type) {
    return type.precision() != DataType.UNBOUNDED && length > type.precision();
  }

  private static @Nullable DataType ofNumber(Number value, DataType inferred, ParameterUse use) {
    boolean operand = use.isOperand();
    if (value instanceof Double || value instanceof Float) {
      DataType own = value instanceof Double ? DataType.DOUBLE : DataType.REAL;
      double number = value.doubleValue();
      boolean kept =
          switch (inferred.kind()) {
            case DOUBLE -> true;
            case REAL -> !operand && number == (float) number;
            default ->
                !operand && Double.isFinite(number) && holds(inferred, BigDecimal.valueOf(number));
          };
      return kept ? null : own;
    }
    boolean whole = !(value instanceof BigDecimal);
    BigDecimal exact = exact(value);
    if (inferred.layout() == Layout.DOUBLE) {
      // The type of ABS(?) and its like is a guess, which must not cost digits.
      boolean rounded =
          inferred.kind() == TypeKind.REAL
              ? exact.doubleValue() != exact.floatValue()
              : operand && exact.precision() > 15;
      return rounded ? typeOf(value, exact) : null;
    }
    // An integer without a declared width widens nothing but a product.
    boolean sameArithmetic =
        whole
            && inferred.kind() != TypeKind.DECIMAL
            && (use != ParameterUse.FACTOR
                || typeOf(value, exact).kind().compareTo(inferred.kind()) <= 0);
    return holds(inferred, exact) && (!operand || sameArithmetic) ? null : typeOf(value, exact);
  }

  private static BigDecimal exact(Number value) {
    return switch (value) {
      case BigDecimal decimal -> decimal;
      case BigInteger integer -> new BigDecimal(integer);
      default -> BigDecimal.valueOf(value.longValue());
    };
  }

  /** The type of an integer or a decimal. */
  static DataType ofExact(Number value) {
    return typeOf(value, exact(value));
  }

  private static DataType typeOf(Number value, BigDecimal exact) {
    return switch (value) {
      case Byte _, Short _ -> DataType.SMALLINT;
      case Integer _ -> DataType.INTEGER;
      case Long _ -> DataType.BIGINT;
      case BigInteger integer when integer.bitLength() < Long.SIZE -> DataType.BIGINT;
      default ->
          wholeDigits(exact) + Math.max(0, exact.scale()) > DataType.MAX_DECIMAL_PRECISION
              ? DataType.NUMERIC
              : decimal(wholeDigits(exact), exact.scale());
    };
  }

  private static long wholeDigits(BigDecimal value) {
    return value.signum() == 0 ? 0 : Math.max(0, (long) value.precision() - value.scale());
  }

  /** A type for this many digits; beyond the largest precision the fraction is rounded. */
  private static DataType decimal(long wholeDigits, int scale) {
    int kept =
        Math.clamp(scale, 0, (int) Math.max(0, DataType.MAX_DECIMAL_PRECISION - wholeDigits));
    for (int precision : PRECISIONS) {
      if (wholeDigits + kept <= precision) {
        return DataType.decimal(precision, kept);
      }
    }
    return DataType.decimal(DataType.MAX_DECIMAL_PRECISION, kept);
  }

  /** Whether an integer or decimal type has a value. */
  private static boolean holds(DataType type, BigDecimal value) {
    if (wholeDigits(value) > DataType.MAX_DECIMAL_PRECISION
        || value.precision() > 2 * DataType.MAX_DECIMAL_PRECISION
        || (value.scale() > type.scale() && value.stripTrailingZeros().scale() > type.scale())) {
      return false;
    }
    return type.kind() == TypeKind.DECIMAL
        ? wholeDigits(value) <= type.precision() - type.scale()
        : value.compareTo(BigDecimal.valueOf(Integers.min(type))) >= 0
            && value.compareTo(BigDecimal.valueOf(Integers.max(type))) <= 0;
  }

  private static @Nullable DataType ofDatetime(Object value, DataType inferred, ParameterUse use) {
    DataType own =
        switch (value) {
          case LocalDateTime _, java.sql.Timestamp _ -> DataType.TIMESTAMP;
          case OffsetDateTime _, ZonedDateTime _, Instant _ -> DataType.TIMESTAMP_TZ;
          case Duration _ -> DataType.INTERVAL_MICROS;
          case Period period ->
              period.toTotalMonths() == 0 ? DataType.INTERVAL_MICROS : DataType.INTERVAL_MONTH;
          default -> null;
        };
    if (value instanceof TemporalAmount) {
      return use.isOperand() ? own : null;
    }
    if (inferred.kind() == TypeKind.DATE) {
      boolean midnight =
          value instanceof LocalDateTime local && local.toLocalTime().equals(LocalTime.MIDNIGHT);
      return midnight && !use.isOperand() ? null : own;
    }
    // A column's precision rounds what is stored in it, not what it is compared with.
    return new DataType(inferred.kind(), DataType.TIMESTAMP.precision(), 0, null, null);
  }

  /** The array type whose elements hold all values, where the inferred one does not. */
  private static @Nullable DataType ofArray(
      @Nullable Object[] values, DataType inferred, ParameterUse use) {
    DataType component = Objects.requireNonNull(inferred.component());
    DataType needed = null;
    for (Object value : values) {
      DataType own = value == null ? null : needed(value, component, use);
      if (own != null && (needed == null || own.layout() == Layout.DOUBLE)) {
        needed = own;
      }
    }
    if (needed == null || !needed.isNumeric() || needed.layout() == Layout.DOUBLE) {
      return needed == null ? null : DataType.array(needed);
    }
    long wholeDigits = 0;
    int scale = 0;
    boolean whole = true;
    for (Object value : values) {
      if (value instanceof Double || value instanceof Float) {
        return DataType.array(DataType.DOUBLE);
      } else if (value instanceof Number number) {
        whole &= !(number instanceof BigDecimal || number instanceof BigInteger);
        wholeDigits = Math.max(wholeDigits, wholeDigits(exact(number)));
        scale = Math.max(scale, exact(number).scale());
      }
    }
    return DataType.array(whole ? DataType.BIGINT : decimal(wholeDigits, scale));
  }
}

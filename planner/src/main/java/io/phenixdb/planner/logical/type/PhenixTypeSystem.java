package io.phenixdb.planner.logical.type;

import io.phenixdb.storage.column.type.DataType;
import java.math.RoundingMode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rel.type.RelDataTypeSystemImpl;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Limits and derivations of types: 38 decimal digits, microseconds, strings without a limit; SUM
 * and AVG as PostgreSQL derives them, but AVG of integers is DOUBLE.
 */
public final class PhenixTypeSystem extends RelDataTypeSystemImpl {
  /** The one instance. */
  public static final PhenixTypeSystem INSTANCE = new PhenixTypeSystem();

  private static final int MICROSECOND_DIGITS = 6;
  private static final int AVERAGE_EXTRA_DIGITS = 16;
  private static final int QUOTIENT_DIGITS = 16;

  private PhenixTypeSystem() {}

  @Override
  public int getMaxPrecision(SqlTypeName typeName) {
    return switch (typeName) {
      case DECIMAL -> DataType.MAX_DECIMAL_PRECISION;
      case CHAR, VARCHAR, BINARY, VARBINARY -> Integer.MAX_VALUE / 4;
      case TIME,
          TIME_TZ,
          TIME_WITH_LOCAL_TIME_ZONE,
          TIMESTAMP,
          TIMESTAMP_TZ,
          TIMESTAMP_WITH_LOCAL_TIME_ZONE ->
          MICROSECOND_DIGITS;
      default -> super.getMaxPrecision(typeName);
    };
  }

  @Override
  public int getMaxScale(SqlTypeName typeName) {
    return typeName == SqlTypeName.DECIMAL
        ? DataType.MAX_DECIMAL_PRECISION
        : super.getMaxScale(typeName);
  }

  @Override
  public int getDefaultPrecision(SqlTypeName typeName) {
    return switch (typeName) {
      case DECIMAL -> DataType.MAX_DECIMAL_PRECISION;
      case TIME,
          TIME_TZ,
          TIME_WITH_LOCAL_TIME_ZONE,
          TIMESTAMP,
          TIMESTAMP_TZ,
          TIMESTAMP_WITH_LOCAL_TIME_ZONE ->
          MICROSECOND_DIGITS;
      default -> super.getDefaultPrecision(typeName);
    };
  }

  @Override
  public RoundingMode roundingMode() {
    return RoundingMode.HALF_UP;
  }

  @Override
  public boolean shouldConvertRaggedUnionTypesToVarying() {
    return true;
  }

  @Override
  public RelDataType deriveSumType(RelDataTypeFactory factory, RelDataType argument) {
    return switch (argument.getSqlTypeName()) {
      case TINYINT, SMALLINT, INTEGER ->
          nullable(factory, factory.createSqlType(SqlTypeName.BIGINT), argument);
      case BIGINT ->
          nullable(
              factory,
              factory.createSqlType(SqlTypeName.DECIMAL, DataType.MAX_DECIMAL_PRECISION, 0),
              argument);
      case DECIMAL ->
          nullable(
              factory,
              factory.createSqlType(
                  SqlTypeName.DECIMAL, DataType.MAX_DECIMAL_PRECISION, argument.getScale()),
              argument);
      case REAL, FLOAT, DOUBLE ->
          nullable(factory, factory.createSqlType(SqlTypeName.DOUBLE), argument);
      default -> argument;
    };
  }

  @Override
  public RelDataType deriveAvgAggType(RelDataTypeFactory factory, RelDataType argument) {
    return switch (argument.getSqlTypeName()) {
      case DECIMAL ->
          nullable(
              factory,
              factory.createSqlType(
                  SqlTypeName.DECIMAL,
                  DataType.MAX_DECIMAL_PRECISION,
                  Math.min(30, Math.max(argument.getScale(), averageDigits(argument)))),
              argument);
      case TINYINT, SMALLINT, INTEGER, BIGINT, REAL, FLOAT, DOUBLE ->
          nullable(factory, factory.createSqlType(SqlTypeName.DOUBLE), argument);
      default -> argument;
    };
  }

  /** Digits of a mean behind the point: fewer where its whole part needs the room. */
  private static int averageDigits(RelDataType argument) {
    int whole = argument.getPrecision() - argument.getScale();
    return Math.clamp(
        DataType.MAX_DECIMAL_PRECISION - whole, MICROSECOND_DIGITS, AVERAGE_EXTRA_DIGITS);
  }

  /** Covariances are fractions, also of integers. */
  @Override
  public RelDataType deriveCovarType(
      RelDataTypeFactory factory, RelDataType first, RelDataType second) {
    return factory.createTypeWithNullability(factory.createSqlType(SqlTypeName.DOUBLE), true);
  }

  /**
   * At least {@value #QUOTIENT_DIGITS} fractional digits, as in PostgreSQL: Calcite stops at 6. A
   * quotient of more whole digits than are left is out of range (22003).
   */
  @Override
  public @Nullable RelDataType deriveDecimalDivideType(
      RelDataTypeFactory factory, RelDataType dividend, RelDataType divisor) {
    RelDataType type = super.deriveDecimalDivideType(factory, dividend, divisor);
    if (type == null || type.getScale() >= QUOTIENT_DIGITS) {
      return type;
    }
    int whole =
        Math.min(
            type.getPrecision() - type.getScale(),
            DataType.MAX_DECIMAL_PRECISION - QUOTIENT_DIGITS);
    return factory.createTypeWithNullability(
        factory.createSqlType(SqlTypeName.DECIMAL, whole + QUOTIENT_DIGITS, QUOTIENT_DIGITS),
        type.isNullable());
  }

  /**
   * Exact while a product has no more than {@value #QUOTIENT_DIGITS} fractional digits. Of more
   * digits those give way for which the whole digits leave no room: they are rounded.
   */
  @Override
  public @Nullable RelDataType deriveDecimalMultiplyType(
      RelDataTypeFactory factory, RelDataType left, RelDataType right) {
    RelDataType type = super.deriveDecimalMultiplyType(factory, left, right);
    if (type == null || type.getScale() <= QUOTIENT_DIGITS) {
      return type;
    }
    int whole = left.getPrecision() - left.getScale() + right.getPrecision() - right.getScale();
    int room = Math.max(QUOTIENT_DIGITS, DataType.MAX_DECIMAL_PRECISION - whole);
    return factory.createTypeWithNullability(
        factory.createSqlType(
            SqlTypeName.DECIMAL, type.getPrecision(), Math.min(type.getScale(), room)),
        type.isNullable());
  }

  private static RelDataType nullable(
      RelDataTypeFactory factory, RelDataType type, RelDataType like) {
    return factory.createTypeWithNullability(type, like.isNullable());
  }
}

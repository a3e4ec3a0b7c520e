package io.phenixdb.planner.function;

import io.phenixdb.planner.type.DatetimeField;
import io.phenixdb.planner.type.JsonSqlType;
import io.phenixdb.planner.type.PhenixTypeFactory;
import io.phenixdb.planner.type.TypeMapping;
import io.phenixdb.storage.type.DataType;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCallBinding;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperandCountRange;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.InferTypes;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlOperandTypeChecker;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.jspecify.annotations.Nullable;

/** Differences of dates and times, which Calcite's own minus does not take. */
public final class DateTimeOperators {
  /**
   * {@code a - b}: also of two dates (days) and of two timestamps (an interval), as in PostgreSQL.
   */
  public static final SqlBinaryOperator MINUS = new Minus();

  /** {@code DATE_TRUNC('unit', moment)}. */
  public static final SqlFunction TRUNCATION = new Truncation();

  /** {@code EXTRACT} with the name of its field as the first operand. */
  public static final SqlFunction EXTRACTION = new Extraction();

  private DateTimeOperators() {}

  private static RelDataType differenceType(SqlOperatorBinding binding) {
    RelDataType left = binding.getOperandType(0);
    RelDataType right = binding.getOperandType(1);
    RelDataType vectors = VectorArithmetic.typeOf(binding);
    if (vectors != null) {
      return vectors;
    }
    if (isDays(left, right) || JsonSqlType.isJson(left)) {
      return binding
          .getTypeFactory()
          .createTypeWithNullability(left, left.isNullable() || right.isNullable());
    }
    RelDataType moment = momentOfDay(binding, left, right);
    if (moment != null) {
      return moment;
    }
    if (right.getSqlTypeName() == SqlTypeName.TIME
        && isDateTime(left)
        && left.getSqlTypeName() != SqlTypeName.TIME) {
      // The time of day counts as an interval.
      boolean nullable = left.isNullable() || right.isNullable();
      PhenixTypeFactory types = (PhenixTypeFactory) binding.getTypeFactory();
      return left.getSqlTypeName() == SqlTypeName.DATE
          ? types.of(DataType.TIMESTAMP, nullable)
          : types.createTypeWithNullability(left, nullable);
    }
    if (!isDateTime(left) || !isDateTime(right)) {
      return java.util.Objects.requireNonNull(ReturnTypes.NULLABLE_SUM.inferReturnType(binding));
    }
    boolean days =
        left.getSqlTypeName() == SqlTypeName.DATE && right.getSqlTypeName() == SqlTypeName.DATE;
    RelDataType type =
        days
            ? binding.getTypeFactory().createSqlType(SqlTypeName.INTEGER)
            : binding
                .getTypeFactory()
                .createSqlIntervalType(
                    new SqlIntervalQualifier(TimeUnit.DAY, TimeUnit.SECOND, SqlParserPos.ZERO));
    return binding
        .getTypeFactory()
        .createTypeWithNullability(type, left.isNullable() || right.isNullable());
  }

  /** A string literal that is added to a time or timestamp is an interval. */
  static void readInterval(SqlValidator validator, SqlValidatorScope scope, SqlCall sum, int text) {
    if (sum.operand(text) instanceof SqlCharStringLiteral literal) {
      RelDataType other = validator.deriveType(scope, sum.operand(1 - text));
      if (isDateTime(other) && other.getSqlTypeName() != SqlTypeName.DATE) {
        sum.setOperand(
            text,
            ConversionCall.assignment(DataType.INTERVAL_MICROS)
                .createCall(literal.getParserPosition(), literal));
      }
    }
  }

  /** Whether the second is a number of days beside a date. */
  static boolean isDays(RelDataType date, RelDataType days) {
    return date.getSqlTypeName() == SqlTypeName.DATE
        && SqlTypeFamily.INTEGER.getTypeNames().contains(days.getSqlTypeName());
  }

  /** Whether one is a date and the other a time of day: their sum is a timestamp. */
  static boolean isDateAndTime(RelDataType left, RelDataType right) {
    return left.getSqlTypeName() == SqlTypeName.DATE && right.getSqlTypeName() == SqlTypeName.TIME
        || left.getSqlTypeName() == SqlTypeName.TIME && right.getSqlTypeName() == SqlTypeName.DATE;
  }

  /** The timestamp that a date and an interval with a time of day make, or null for all others. */
  static @Nullable RelDataType momentOfDay(
      SqlOperatorBinding binding, RelDataType date, RelDataType interval) {
    SqlIntervalQualifier qualifier = interval.getIntervalQualifier();
    if (date.getSqlTypeName() != SqlTypeName.DATE || qualifier == null) {
      return null;
    }
    return switch (qualifier.getUnit()) {
      case HOUR, MINUTE, SECOND ->
          ((PhenixTypeFactory) binding.getTypeFactory())
              .of(DataType.TIMESTAMP, date.isNullable() || interval.isNullable());
      default -> null;
    };
  }

  private static boolean isDateTime(RelDataType type) {
    return SqlTypeFamily.DATETIME.getTypeNames().contains(type.getSqlTypeName());
  }

  /** {@code TIMESTAMPDIFF(unit, from, to)} with the unit in the operator. */
  public static final class Difference extends SqlFunction {
    private final String unit;

    /** A difference in whole units of this name. */
    public Difference(String unit) {
      super(
          "TIMESTAMPDIFF",
          SqlKind.OTHER_FUNCTION,
          ReturnTypes.BIGINT_NULLABLE,
          null,
          OperandTypes.family(SqlTypeFamily.DATETIME, SqlTypeFamily.DATETIME),
          SqlFunctionCategory.TIMEDATE);
      this.unit = unit;
    }

    @Override
    public RelDataType deriveType(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
      return typeOf(this, validator, scope, call);
    }

    /** The name of the unit, in upper case. */
    public String unit() {
      return unit;
    }
  }

  /** {@code EXTRACT(field FROM moment)} as a call of {@link #EXTRACTION}; 22023 for no field. */
  public static SqlCall extraction(SqlParserPos position, String field, SqlNode moment) {
    SqlNode name = SqlLiteral.createCharString(DatetimeField.of(field).name(), position);
    return EXTRACTION.createCall(position, name, moment);
  }

  /** Its result is a DECIMAL, so that it can be divided, and NULL for the month of infinity. */
  private static final class Extraction extends SqlFunction {
    Extraction() {
      super(
          "EXTRACT",
          SqlKind.OTHER_FUNCTION,
          Extraction::resultType,
          null,
          OperandTypes.or(
              OperandTypes.family(SqlTypeFamily.CHARACTER, SqlTypeFamily.DATETIME),
              OperandTypes.family(SqlTypeFamily.CHARACTER, SqlTypeFamily.DATETIME_INTERVAL)),
          SqlFunctionCategory.TIMEDATE);
    }

    private static RelDataType resultType(SqlOperatorBinding binding) {
      String field =
          binding.isOperandLiteral(0, false)
              ? binding.getOperandLiteralValue(0, String.class)
              : null;
      int scale = field == null ? DatetimeField.MAX_SCALE : DatetimeField.of(field).scale();
      DataType type = DataType.decimal(DataType.MAX_LONG_DECIMAL_PRECISION, scale);
      return ((PhenixTypeFactory) binding.getTypeFactory()).of(type, true);
    }

    @Override
    public RelDataType deriveType(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
      return typeOf(this, validator, scope, call);
    }
  }

  /** The type of a call of exactly this operator: Calcite would look another one up by its name. */
  static RelDataType typeOf(
      SqlOperator operator, SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
    for (SqlNode operand : call.getOperandList()) {
      validator.setValidatedNodeType(operand, validator.deriveType(scope, operand));
    }
    RelDataType type = operator.validateOperands(validator, scope, call);
    validator.setValidatedNodeType(call, type);
    return type;
  }

  /**
   * JSON without a member by its name, an element by its position or members by their names; or
   * what others allow.
   */
  private record JsonRemovalOr(SqlOperandTypeChecker others) implements SqlOperandTypeChecker {
    @Override
    public boolean checkOperandTypes(SqlCallBinding binding, boolean throwOnFailure) {
      SqlTypeName by = binding.getOperandType(1).getSqlTypeName();
      boolean fits =
          JsonSqlType.isJson(binding.getOperandType(0))
              && (by == SqlTypeName.ARRAY
                  || SqlTypeName.CHAR_TYPES.contains(by)
                  || SqlTypeName.INT_TYPES.contains(by));
      return fits || others.checkOperandTypes(binding, throwOnFailure);
    }

    @Override
    public SqlOperandCountRange getOperandCountRange() {
      return others.getOperandCountRange();
    }

    @Override
    public String getAllowedSignatures(SqlOperator operator, String name) {
      return others.getAllowedSignatures(operator, name);
    }
  }

  private static final class Minus extends SqlBinaryOperator {
    Minus() {
      super(
          "-",
          SqlKind.MINUS,
          40,
          true,
          DateTimeOperators::differenceType,
          InferTypes.FIRST_KNOWN,
          new JsonRemovalOr(
              new VectorArithmetic.VectorsOr(
                  OperandTypes.or(
                      OperandTypes.MINUS_OPERATOR,
                      OperandTypes.family(SqlTypeFamily.DATETIME, SqlTypeFamily.DATETIME),
                      OperandTypes.family(SqlTypeFamily.DATE, SqlTypeFamily.INTEGER)))));
    }

    /** A text beside a date or timestamp is one, too. */
    private static void readMoment(
        SqlValidator validator, SqlValidatorScope scope, SqlCall call, int text) {
      if (call.operand(text) instanceof SqlCharStringLiteral literal) {
        RelDataType other = validator.deriveType(scope, call.operand(1 - text));
        if (isDateTime(other) && other.getSqlTypeName() != SqlTypeName.TIME) {
          call.setOperand(
              text,
              ConversionCall.assignment(TypeMapping.dataType(other))
                  .createCall(literal.getParserPosition(), literal));
        }
      }
    }

    @Override
    public RelDataType deriveType(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
      readMoment(validator, scope, call, 0);
      readMoment(validator, scope, call, 1);
      return typeOf(this, validator, scope, call);
    }
  }

  private static final class Truncation extends SqlFunction {
    Truncation() {
      super(
          "DATE_TRUNC",
          SqlKind.OTHER_FUNCTION,
          ReturnTypes.ARG1_NULLABLE,
          null,
          OperandTypes.or(
              OperandTypes.family(SqlTypeFamily.CHARACTER, SqlTypeFamily.DATETIME),
              OperandTypes.family(SqlTypeFamily.CHARACTER, SqlTypeFamily.DATETIME_INTERVAL)),
          SqlFunctionCategory.TIMEDATE);
    }

    @Override
    public RelDataType deriveType(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
      return typeOf(this, validator, scope, call);
    }
  }
}

package io.phenixdb.planner.function;

import io.phenixdb.planner.type.PhenixTypeFactory;
import io.phenixdb.planner.type.VectorSqlType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCallBinding;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperandCountRange;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.type.InferTypes;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlOperandTypeChecker;
import org.apache.calcite.sql.type.SqlReturnTypeInference;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorScope;

/** {@code +} and {@code *}, of two vectors component by component as well as of numbers. */
public final class VectorArithmetic extends SqlBinaryOperator {
  /** {@code +}, also of dates and numbers of days. */
  public static final VectorArithmetic PLUS =
      new VectorArithmetic(
          "+",
          SqlKind.PLUS,
          40,
          VectorArithmetic::sumType,
          OperandTypes.or(
              OperandTypes.PLUS_OPERATOR,
              OperandTypes.family(SqlTypeFamily.DATE, SqlTypeFamily.INTEGER),
              OperandTypes.family(SqlTypeFamily.INTEGER, SqlTypeFamily.DATE),
              OperandTypes.family(SqlTypeFamily.DATE, SqlTypeFamily.TIME),
              OperandTypes.family(SqlTypeFamily.TIME, SqlTypeFamily.DATE)));

  /** {@code *}. */
  public static final VectorArithmetic TIMES =
      new VectorArithmetic(
          "*", SqlKind.TIMES, 60, ReturnTypes.PRODUCT_NULLABLE, OperandTypes.MULTIPLY_OPERATOR);

  private VectorArithmetic(
      String name,
      SqlKind kind,
      int precedence,
      SqlReturnTypeInference numbers,
      SqlOperandTypeChecker operands) {
    super(
        name,
        kind,
        precedence,
        true,
        binding -> {
          RelDataType vectors = typeOf(binding);
          return vectors != null ? vectors : numbers.inferReturnType(binding);
        },
        VectorArithmetic::inferOperands,
        new VectorsOr(operands));
  }

  /**
   * A parameter is of the other operand's type, but beside a date a number of days, beside a
   * timestamp an interval, and beside an interval a number.
   */
  private static void inferOperands(
      SqlCallBinding binding, RelDataType returnType, RelDataType[] types) {
    InferTypes.FIRST_KNOWN.inferOperandTypes(binding, returnType, types);
    PhenixTypeFactory factory = (PhenixTypeFactory) binding.getTypeFactory();
    for (int i = 0; i < types.length; i++) {
      if (binding.operand(i) instanceof SqlDynamicParam) {
        types[i] =
            switch (types[i].getSqlTypeName().getFamily()) {
              case SqlTypeFamily.DATE -> factory.of(DataType.INTEGER, true);
              case SqlTypeFamily.TIMESTAMP -> factory.of(DataType.INTERVAL_MICROS, true);
              case SqlTypeFamily.INTERVAL_DAY_TIME, SqlTypeFamily.INTERVAL_YEAR_MONTH ->
                  binding.getOperator().getKind() == SqlKind.TIMES
                      ? factory.of(DataType.DOUBLE, true)
                      : types[i];
              case null, default -> types[i];
            };
      }
    }
  }

  /** A date and a number of days make a date; with hours it is a timestamp. */
  private static RelDataType sumType(SqlOperatorBinding binding) {
    RelDataType left = binding.getOperandType(0);
    RelDataType right = binding.getOperandType(1);
    RelDataType moment = DateTimeOperators.momentOfDay(binding, left, right);
    moment = moment == null ? DateTimeOperators.momentOfDay(binding, right, left) : moment;
    if (moment != null) {
      return moment;
    }
    if (DateTimeOperators.isDateAndTime(left, right)) {
      return ((PhenixTypeFactory) binding.getTypeFactory())
          .of(DataType.TIMESTAMP, left.isNullable() || right.isNullable());
    }
    RelDataType date =
        DateTimeOperators.isDays(left, right)
            ? left
            : DateTimeOperators.isDays(right, left) ? right : null;
    if (date != null) {
      return binding
          .getTypeFactory()
          .createTypeWithNullability(date, left.isNullable() || right.isNullable());
    }
    RelDataType sum = ReturnTypes.NULLABLE_SUM.inferReturnType(binding);
    if (sum == null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the sum of " + left + " and " + right + " is not supported");
    }
    return sum;
  }

  @Override
  public RelDataType deriveType(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
    if (getKind() == SqlKind.PLUS) {
      DateTimeOperators.readInterval(validator, scope, call, 0);
      DateTimeOperators.readInterval(validator, scope, call, 1);
    }
    return DateTimeOperators.typeOf(this, validator, scope, call);
  }

  /** The type of an operation on two vectors, or null; 22000 when their dimensions differ. */
  static @org.jspecify.annotations.Nullable RelDataType typeOf(SqlOperatorBinding binding) {
    if (!(binding.getOperandType(0) instanceof VectorSqlType left)
        || !(binding.getOperandType(1) instanceof VectorSqlType right)) {
      return null;
    }
    if (left.dimension() != right.dimension()) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION,
          "different vector dimensions " + left.dimension() + " and " + right.dimension());
    }
    return ((PhenixTypeFactory) binding.getTypeFactory()).computed(left, right);
  }

  /** Two vectors, or what numbers allow. */
  record VectorsOr(SqlOperandTypeChecker others) implements SqlOperandTypeChecker {
    @Override
    public boolean checkOperandTypes(SqlCallBinding binding, boolean throwOnFailure) {
      return typeOf(binding) != null || others.checkOperandTypes(binding, throwOnFailure);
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
}

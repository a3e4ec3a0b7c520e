package io.phenixdb.planner.function;

import static io.phenixdb.planner.builtin.Parameters.ANY;
import static io.phenixdb.planner.builtin.Parameters.ANY_ARRAY;

import io.phenixdb.planner.builtin.Parameters;
import io.phenixdb.planner.builtin.ScalarFunction;
import io.phenixdb.planner.builtin.Stability;
import io.phenixdb.planner.type.JsonSqlType;
import io.phenixdb.planner.type.PhenixTypeFactory;
import io.phenixdb.planner.type.VectorSqlType;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.TypeKind;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCallBinding;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperandCountRange;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.type.SqlOperandCountRanges;
import org.apache.calcite.sql.type.SqlOperandTypeChecker;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.jspecify.annotations.Nullable;

/**
 * A function that the executor evaluates natively, with the types that its arguments are converted
 * to. Immutable.
 */
public final class NativeFunction extends SqlFunction {
  private final ScalarFunction function;
  private final Parameters parameters;

  /**
   * What a function takes.
   *
   * @param parameters as declared
   */
  private record Arguments(Parameters parameters) implements SqlOperandTypeChecker {
    @Override
    public boolean checkOperandTypes(SqlCallBinding binding, boolean throwOnFailure) {
      for (int i = 0; i < binding.getOperandCount(); i++) {
        boolean literal = binding.operand(i) instanceof SqlCharStringLiteral;
        if (!fits(
            binding.getOperandType(i), parameters.type(i), literal && parameters.readsArrays())) {
          if (throwOnFailure) {
            throw binding.newValidationSignatureError();
          }
          return false;
        }
      }
      return true;
    }

    @Override
    public SqlOperandCountRange getOperandCountRange() {
      return parameters.variadic()
          ? SqlOperandCountRanges.from(parameters.required())
          : SqlOperandCountRanges.between(parameters.required(), parameters.types().size());
    }

    @Override
    public String getAllowedSignatures(SqlOperator operator, String name) {
      StringBuilder text = new StringBuilder(name).append('(');
      List<DataType> types = parameters.types();
      for (int i = 0; i < types.size(); i++) {
        String type = types.get(i).equals(ANY) ? "any" : types.get(i).toString();
        text.append(i == parameters.required() ? " [" : "").append(i == 0 ? "" : ", ").append(type);
      }
      return text.append(parameters.variadic() ? " ..." : "")
          .append(parameters.required() < types.size() ? "]" : "")
          .append(')')
          .toString();
    }
  }

  /** An operator of this name; the function is declared with its parameters. */
  NativeFunction(String name, ScalarFunction function) {
    this(name, function, Objects.requireNonNull(function.declaration().parameters()));
  }

  private NativeFunction(String name, ScalarFunction function, Parameters parameters) {
    super(
        name,
        SqlKind.OTHER_FUNCTION,
        binding -> JsonResults.typeOf(name, function.declaration(), binding),
        (binding, returnType, operandTypes) -> {
          for (int i = 0; i < operandTypes.length; i++) {
            operandTypes[i] = parameterType(binding, parameters, i);
          }
        },
        new Arguments(parameters),
        SqlFunctionCategory.USER_DEFINED_FUNCTION);
    this.function = function;
    this.parameters = parameters;
  }

  /** The type of a parameter: where any would do, that of an array or element beside it. */
  private static RelDataType parameterType(
      SqlCallBinding binding, Parameters parameters, int index) {
    PhenixTypeFactory types = (PhenixTypeFactory) binding.getTypeFactory();
    DataType wanted = parameters.type(index);
    if (!wanted.equals(ANY) && !wanted.equals(ANY_ARRAY)) {
      return types.of(wanted, true);
    }
    for (SqlNode other : binding.operands()) {
      if (!(other instanceof SqlDynamicParam)) {
        RelDataType known = binding.getValidator().deriveType(binding.getScope(), other);
        RelDataType component = known.getComponentType();
        if (wanted.equals(ANY_ARRAY)) {
          return types.createTypeWithNullability(
              component != null ? known : types.createArrayType(known, -1), true);
        }
        if (component != null && !(known instanceof VectorSqlType)) {
          return types.createTypeWithNullability(component, true);
        }
      }
    }
    return types.of(wanted.equals(ANY) ? DataType.VARCHAR : DataType.array(DataType.VARCHAR), true);
  }

  @Override
  public boolean isDeterministic() {
    return function.isSteadyFor(Stability.ROW);
  }

  /** What the executor calls. */
  public ScalarFunction function() {
    return function;
  }

  /** The type that an argument is converted to, or null when it is taken as it is. */
  public @Nullable DataType argumentType(int index) {
    DataType type = parameters.type(index);
    if (type.equals(DataType.JSON) && getName().startsWith("JSONB_")) {
      return DataType.JSONB;
    }
    return type.equals(ANY) || type.equals(ANY_ARRAY) ? null : type;
  }

  /** How many arguments need no conversion from or to text; -1 if the function cannot take them. */
  int fitness(List<RelDataType> arguments) {
    if (!getOperandCountRange().isValidCount(arguments.size())) {
      return -1;
    }
    int exact = 0;
    for (int i = 0; i < arguments.size(); i++) {
      RelDataType given = arguments.get(i);
      DataType wanted = parameters.type(i);
      if (given.getSqlTypeName() == SqlTypeName.UNKNOWN
          || given.getSqlTypeName() == SqlTypeName.NULL) {
        continue;
      }
      if (!fits(given, wanted, false)) {
        return -1;
      }
      boolean alike =
          JsonSqlType.isJson(given)
              ? wanted.kind() == TypeKind.JSON
              : !SqlTypeUtil.inCharFamily(given) || wanted.equals(DataType.VARCHAR);
      exact += alike ? 1 : 0;
    }
    return exact;
  }

  /** Text is read as whatever is wanted; otherwise the family of types must be the same. */
  private static boolean fits(RelDataType given, DataType wanted, boolean readsArrays) {
    SqlTypeName name = given.getSqlTypeName();
    if (wanted.equals(ANY) || name == SqlTypeName.NULL || name == SqlTypeName.ANY) {
      return true;
    }
    boolean text = SqlTypeFamily.CHARACTER.getTypeNames().contains(name);
    return switch (wanted.kind()) {
      case CHAR, VARCHAR, JSON -> text;
      case BOOLEAN -> name == SqlTypeName.BOOLEAN;
      case TINYINT, SMALLINT, INTEGER, BIGINT ->
          SqlTypeFamily.INTEGER.getTypeNames().contains(name);
      case DECIMAL, REAL, DOUBLE -> SqlTypeFamily.NUMERIC.getTypeNames().contains(name);
      case DATE, TIMESTAMP, TIMESTAMP_TZ ->
          text || name != SqlTypeName.TIME && SqlTypeFamily.DATETIME.getTypeNames().contains(name);
      case INTERVAL_MONTH, INTERVAL_MICROS ->
          text || SqlTypeFamily.DATETIME_INTERVAL.getTypeNames().contains(name);
      case VARBINARY -> text || SqlTypeFamily.BINARY.getTypeNames().contains(name);
      case ARRAY ->
          (text && (readsArrays || !wanted.equals(ANY_ARRAY)))
              || (name == SqlTypeName.ARRAY && !(given instanceof VectorSqlType));
      default -> false;
    };
  }
}

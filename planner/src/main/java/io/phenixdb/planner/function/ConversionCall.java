package io.phenixdb.planner.function;

import io.phenixdb.parser.type.ExtendedTypeFactory;
import io.phenixdb.parser.type.VectorElement;
import io.phenixdb.parser.type.VectorTypeNameSpec;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.type.ArrayShapes;
import io.phenixdb.planner.type.EnumSqlType;
import io.phenixdb.planner.type.PhenixTypeFactory;
import io.phenixdb.planner.type.ReferenceSqlType;
import io.phenixdb.planner.type.TypeMapping;
import io.phenixdb.planner.type.VectorSqlType;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import java.util.Objects;
import java.util.function.Function;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.jspecify.annotations.Nullable;

/**
 * A cast to or perhaps from a vector, with one operand and the target type in the operator.
 * Calcite's own CAST takes vectors for arrays, so casts whose target is a vector, text or an array
 * become calls of this operator before validation.
 */
public final class ConversionCall extends SqlFunction {
  /** The digits behind the point that a DECIMAL made of a double or of any text has. */
  private static final int DOUBLE_DIGITS = 16;

  /**
   * The type of a column that is DECIMAL without digits: it keeps what a cast makes of a double.
   */
  public static final DataType ANY_DECIMAL =
      DataType.decimal(DataType.MAX_DECIMAL_PRECISION, DOUBLE_DIGITS);

  private final Function<SqlValidator, RelDataType> target;
  private final boolean safe;
  private final boolean assignment;

  /**
   * Whether the target is DECIMAL without digits, or an array of it, which holds the value as it
   * is.
   */
  private final boolean anyDecimal;

  /** Whether the target is VECTOR without a dimension. */
  private final boolean openVector;

  /** The type of the call, known once it is validated. */
  private @Nullable RelDataType result;

  /** A cast to a type as written. */
  public ConversionCall(SqlDataTypeSpec target, boolean safe) {
    this(target::deriveType, safe, false, hasAnyDecimal(target), isOpenVector(target));
  }

  /** The conversion of a value that is assigned to a column of a type. */
  public static ConversionCall assignment(DataType type) {
    return new ConversionCall(
        validator -> ((PhenixTypeFactory) validator.getTypeFactory()).of(type, false),
        false,
        true,
        false,
        false);
  }

  /** A cast to a type that is known already. */
  public static ConversionCall to(RelDataType type) {
    ConversionCall call = new ConversionCall(validator -> type, false, false, false, false);
    call.result = type;
    return call;
  }

  private ConversionCall(
      Function<SqlValidator, RelDataType> target,
      boolean safe,
      boolean assignment,
      boolean anyDecimal,
      boolean openVector) {
    super("CAST", SqlKind.OTHER_FUNCTION, null, null, OperandTypes.ANY, SqlFunctionCategory.SYSTEM);
    this.target = target;
    this.safe = safe;
    this.assignment = assignment;
    this.anyDecimal = anyDecimal;
    this.openVector = openVector;
  }

  /** Whether the target is VECTOR without a dimension. */
  boolean toOpenVector() {
    return openVector;
  }

  /** Whether a value that does not fit becomes NULL. */
  public boolean safe() {
    return safe;
  }

  /** Whether the value is assigned to a column: text that is too long is an error then. */
  public boolean assignment() {
    return assignment;
  }

  @Override
  public RelDataType deriveType(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
    RelDataTypeFactory types = validator.getTypeFactory();
    RelDataType type = target.apply(validator);
    if (assignment) {
      OpenVectors.adapt(call);
    }
    SqlNode operand = call.operand(0);
    boolean nullable = safe;
    if (operand instanceof SqlDynamicParam && openVector) {
      throw unknownDimension(call);
    }
    if (operand instanceof SqlDynamicParam || SqlUtil.isNullLiteral(operand, false)) {
      if (anyDecimal && operand instanceof SqlDynamicParam) {
        type = withScale(types, type, DOUBLE_DIGITS);
      }
      validator.setValidatedNodeType(operand, types.createTypeWithNullability(type, true));
      nullable = true;
    } else {
      RelDataType source = validator.deriveType(scope, operand);
      type =
          anyDecimal
              ? withScale(types, type, scaleFor(source, operand))
              : completed(types, type, source, call);
      if (!assignment) {
        type = ArrayShapes.deepened(types, type, dimensions(source, operand));
      }
      if (assignment) {
        Assignability.check(source, type, call);
      } else if (!safe || handles(type) || !SqlTypeUtil.canCastFrom(type, source, true)) {
        check(source, type, call);
      }
      nullable |= source.isNullable();
    }
    RelDataType derived = types.createTypeWithNullability(type, nullable);
    validator.setValidatedNodeType(call, derived);
    result = derived;
    return derived;
  }

  /** The validated type: rewrites of a plan ask for it when they change an operand. */
  @Override
  public RelDataType inferReturnType(SqlOperatorBinding binding) {
    return binding
        .getTypeFactory()
        .createTypeWithNullability(
            Objects.requireNonNull(result, "the call is not validated"),
            safe || binding.getOperandType(0).isNullable());
  }

  /**
   * The scale that a value needs: that of its type or text, else as many digits as a double has.
   */
  private static int scaleFor(RelDataType source, SqlNode operand) {
    RelDataType element = source.getComponentType();
    if (element != null) {
      return scaleFor(element, operand);
    }
    if (SqlTypeUtil.isExactNumeric(source)) {
      return source.getScale();
    }
    if (!(operand instanceof SqlCharStringLiteral literal)) {
      return DOUBLE_DIGITS;
    }
    int scale = 0;
    int digits = -1;
    for (char c : literal.getValueAs(String.class).toCharArray()) {
      if (c == 'e' || c == 'E') {
        scale = Math.max(scale, DOUBLE_DIGITS);
      }
      digits = c == '.' ? 0 : digits >= 0 && c >= '0' && c <= '9' ? digits + 1 : -1;
      scale = Math.max(scale, digits);
    }
    return Math.min(scale, DataType.MAX_DECIMAL_PRECISION);
  }

  /** A DECIMAL, or an array of it, with the most digits and a scale. */
  private static RelDataType withScale(RelDataTypeFactory types, RelDataType type, int scale) {
    RelDataType element = type.getComponentType();
    return element == null
        ? types.createSqlType(SqlTypeName.DECIMAL, DataType.MAX_DECIMAL_PRECISION, scale)
        : types.createArrayType(
            types.createTypeWithNullability(withScale(types, element, scale), true), -1);
  }

  /** A vector target of open dimension takes the dimension of a vector source. */
  private static RelDataType completed(
      RelDataTypeFactory types, RelDataType type, RelDataType source, SqlCall call) {
    if (type instanceof VectorSqlType vector && vector.dimension() < 0) {
      if (source instanceof VectorSqlType from) {
        return ((ExtendedTypeFactory) types)
            .createVectorType(from.dimension(), VectorElement.valueOf(vector.element().name()));
      }
      throw unknownDimension(call);
    }
    return type;
  }

  /** The dimensions of an array, or of the array that a literal in braces holds. */
  private static int dimensions(RelDataType source, SqlNode operand) {
    String text =
        operand instanceof SqlCharStringLiteral literal ? literal.getValueAs(String.class) : "";
    return text.strip().startsWith("{") ? ArrayShapes.depthOfText(text) : ArrayShapes.depth(source);
  }

  private static RuntimeException unknownDimension(SqlCall call) {
    return StatementErrors.at(
        call,
        SqlState.INDETERMINATE_DATATYPE,
        "the dimension of the vector is not known here; write CAST(... AS VECTOR(n))");
  }

  private static void check(RelDataType source, RelDataType target, SqlCall call) {
    if (source instanceof VectorSqlType from && target instanceof VectorSqlType to) {
      if (from.dimension() >= 0 && from.dimension() != to.dimension()) {
        throw StatementErrors.at(
            call,
            SqlState.DATA_EXCEPTION,
            "vector has " + from.dimension() + " dimensions, the target needs " + to.dimension());
      }
      return;
    }
    if (source instanceof EnumSqlType from && from.hasValuesOf(target)) {
      return;
    }
    if (target instanceof ReferenceSqlType && SqlTypeUtil.isExactNumeric(source)) {
      return;
    }
    boolean fine =
        switch (target.getSqlTypeName()) {
          case CHAR, VARCHAR -> true;
          case DECIMAL -> SqlTypeUtil.canCastFrom(target, source, true);
          case UUID -> source.getSqlTypeName() == SqlTypeName.UUID || isUntypedOrText(source);
          default -> isUntypedOrText(source);
        };
    if (!fine
        || (source instanceof VectorSqlType
            && target.getSqlTypeName() != SqlTypeName.ARRAY
            && target.getSqlTypeName() != SqlTypeName.VARCHAR
            && target.getSqlTypeName() != SqlTypeName.CHAR)) {
      throw StatementErrors.at(
          call, SqlState.CANNOT_COERCE, "cannot cast " + source + " to " + target);
    }
  }

  private static boolean isUntypedOrText(RelDataType source) {
    return switch (source.getSqlTypeName()) {
      case CHAR, VARCHAR, NULL, ANY, ARRAY -> true;
      default -> false;
    };
  }

  private static boolean isOpenVector(SqlDataTypeSpec target) {
    return target.getTypeNameSpec() instanceof VectorTypeNameSpec vector
        && vector.dimension() == VectorTypeNameSpec.UNSPECIFIED_DIMENSION;
  }

  /** Whether a type is DECIMAL without digits, or an array of it. */
  public static boolean hasAnyDecimal(SqlDataTypeSpec target) {
    return anyDecimal(target.getTypeNameSpec()) != null;
  }

  /** The type of a column that is DECIMAL without digits, or an array of it; else null. */
  public static @Nullable DataType anyDecimal(SqlTypeNameSpec name) {
    if (name instanceof SqlCollectionTypeNameSpec array) {
      DataType element = anyDecimal(array.getElementTypeName());
      return element == null ? null : DataType.array(element);
    }
    boolean any =
        name instanceof SqlBasicTypeNameSpec basic
            && basic.getTypeName().getSimple().equals(SqlTypeName.DECIMAL.name())
            && basic.getPrecision() == RelDataType.PRECISION_NOT_SPECIFIED;
    return any ? ANY_DECIMAL : null;
  }

  /** Whether casts to this type are made by this operator. */
  public static boolean handles(RelDataType target) {
    return TypeMapping.isVector(target)
        || target instanceof EnumSqlType
        || target instanceof ReferenceSqlType
        || switch (target.getSqlTypeName()) {
          case CHAR, VARCHAR, ARRAY, UUID -> true;
          default -> false;
        };
  }
}

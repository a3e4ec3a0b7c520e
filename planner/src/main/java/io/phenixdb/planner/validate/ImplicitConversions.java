package io.phenixdb.planner.validate;

import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.function.ConversionCall;
import io.phenixdb.planner.type.EnumSqlType;
import io.phenixdb.planner.type.ReferenceSqlType;
import io.phenixdb.planner.type.TypeMapping;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCallBinding;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.type.SqlTypeMappingRule;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.apache.calcite.sql.validate.implicit.TypeCoercionImpl;
import org.jspecify.annotations.Nullable;

/**
 * Calcite's implicit conversions, which leave vectors as they are: it would take them for arrays. A
 * string beside a vector or an enumeration is read as a value of its type.
 */
final class ImplicitConversions extends TypeCoercionImpl {
  ImplicitConversions(RelDataTypeFactory types, SqlValidator validator) {
    super(types, validator);
  }

  @Override
  public boolean binaryComparisonCoercion(SqlCallBinding binding) {
    EnumSqlType enumeration = enumeration(binding);
    if (enumeration != null) {
      List<@Nullable SqlNode> operands = new ArrayList<>(binding.operands());
      boolean changed = asLabels(binding.getScope(), operands, enumeration);
      for (int i = 0; i < operands.size(); i++) {
        binding.getCall().setOperand(i, operands.get(i));
      }
      return changed;
    }
    if (asReferences(binding) || asLengths(binding)) {
      return true;
    }
    if (binding.getOperandCount() == 2) {
      RelDataType left = binding.getOperandType(0);
      RelDataType right = binding.getOperandType(1);
      if (TypeMapping.isVector(left) && SqlTypeUtil.isCharacter(right)) {
        return asVector(binding, 1, left);
      }
      if (TypeMapping.isVector(right) && SqlTypeUtil.isCharacter(left)) {
        return asVector(binding, 0, right);
      }
      if (TypeMapping.isVector(left) || TypeMapping.isVector(right)) {
        return false;
      }
      if (readsLiterals(left) && binding.operand(1) instanceof SqlCharStringLiteral) {
        binding.getCall().setOperand(1, named(binding.getScope(), binding.operand(1), left));
        return true;
      }
      if (readsLiterals(right) && binding.operand(0) instanceof SqlCharStringLiteral) {
        binding.getCall().setOperand(0, named(binding.getScope(), binding.operand(0), right));
        return true;
      }
    }
    return RealLimits.concern(binding.collectOperandTypes())
        ? besideReal(binding)
        : super.binaryComparisonCoercion(binding);
  }

  /** A string is compared with a decimal in a type that has room for that decimal's digits. */
  @Override
  public @Nullable RelDataType commonTypeForBinaryComparison(
      @Nullable RelDataType left, @Nullable RelDataType right) {
    RelDataType common = super.commonTypeForBinaryComparison(left, right);
    if (left == null
        || right == null
        || common == null
        || SqlTypeUtil.isCharacter(left) == SqlTypeUtil.isCharacter(right)) {
      return common;
    }
    RelDataType number = SqlTypeUtil.isCharacter(left) ? right : left;
    if (!SqlTypeUtil.isDecimal(number) || !SqlTypeUtil.isDecimal(common)) {
      return common;
    }
    int spare = common.getPrecision() - number.getPrecision();
    int scale = Math.clamp(common.getScale(), number.getScale(), number.getScale() + spare);
    return factory.createTypeWithNullability(
        factory.createSqlType(SqlTypeName.DECIMAL, common.getPrecision(), scale),
        common.isNullable());
  }

  /** Intervals of months and of days are compared by their lengths, with 30 days to a month. */
  private boolean asLengths(SqlCallBinding binding) {
    List<RelDataType> types = binding.collectOperandTypes();
    if (!types.stream().allMatch(SqlTypeUtil::isInterval)
        || types.stream().map(RelDataType::getFamily).distinct().count() == 1) {
      return false;
    }
    for (int i = 0; i < types.size(); i++) {
      SqlNode interval = binding.operand(i);
      SqlNode length =
          FunctionOperator.call("interval_length", interval.getParserPosition(), List.of(interval));
      validator.deriveType(binding.getScope(), length);
      binding.getCall().setOperand(i, length);
    }
    return true;
  }

  /** {@code REAL} values and exact numbers as {@code DOUBLE}, or literals as a {@code REAL}. */
  private boolean besideReal(SqlCallBinding binding) {
    SqlCall call = binding.getCall();
    List<SqlNode> operands = RealLimits.operands(call, binding.collectOperandTypes());
    if (operands != null) {
      for (int i = 0; i < operands.size(); i++) {
        validator.deriveType(binding.getScope(), operands.get(i));
        call.setOperand(i, operands.get(i));
      }
    }
    SqlTypeName common = operands == null ? SqlTypeName.DOUBLE : SqlTypeName.REAL;
    return coerceOperandsType(binding.getScope(), call, factory.createSqlType(common));
  }

  /** {@code c.oid::regclass = 'item'}: a string beside a reference names an object, too. */
  private boolean asReferences(SqlCallBinding binding) {
    boolean changed = false;
    for (RelDataType type : binding.collectOperandTypes()) {
      for (int i = 0;
          ReferenceSqlType.reference(type) != null && i < binding.getOperandCount();
          i++) {
        SqlNode operand = binding.operand(i);
        if (operand instanceof SqlCharStringLiteral) {
          binding.getCall().setOperand(i, named(binding.getScope(), operand, type));
          changed = true;
        }
      }
    }
    return changed;
  }

  /** Whether a string literal that is compared with a type is read as a value of it. */
  private static boolean readsLiterals(RelDataType type) {
    return SqlTypeUtil.isInterval(type) || SqlTypeUtil.isArray(type);
  }

  private SqlNode named(SqlValidatorScope scope, SqlNode text, RelDataType reference) {
    SqlNode cast = ConversionCall.to(reference).createCall(text.getParserPosition(), text);
    validator.deriveType(scope, cast);
    return cast;
  }

  /** {@code mood IN ('sad', 'ok')}, {@code c.oid::regclass IN ('item')}. */
  @Override
  public boolean inOperationCoercion(SqlCallBinding binding) {
    RelDataType first = validator.deriveType(binding.getScope(), binding.operand(0));
    if (ReferenceSqlType.reference(first) != null
        && binding.operand(1) instanceof SqlNodeList names
        && names.stream().allMatch(SqlCharStringLiteral.class::isInstance)) {
      names.replaceAll(name -> named(binding.getScope(), Objects.requireNonNull(name), first));
      updateInferredType(names, first);
      return true;
    }
    if (binding.operand(1) instanceof SqlNodeList list
        && validator.deriveType(binding.getScope(), binding.operand(0))
            instanceof EnumSqlType enumeration
        && asLabels(binding.getScope(), list.getList(), enumeration)) {
      updateInferredType(list, enumeration);
      return true;
    }
    return super.inOperationCoercion(binding);
  }

  private static @Nullable EnumSqlType enumeration(SqlCallBinding binding) {
    for (int i = 0; i < binding.getOperandCount(); i++) {
      if (binding.getOperandType(i) instanceof EnumSqlType enumeration) {
        return enumeration;
      }
    }
    return null;
  }

  /** Turns the strings among some operands into labels, and refuses what is no label. */
  private boolean asLabels(
      SqlValidatorScope scope, List<@Nullable SqlNode> operands, EnumSqlType enumeration) {
    boolean changed = false;
    for (int i = 0; i < operands.size(); i++) {
      SqlNode operand = Objects.requireNonNull(operands.get(i));
      if (operand instanceof SqlCharStringLiteral) {
        SqlNode label = label(operand, enumeration);
        validator.deriveType(scope, label);
        operands.set(i, label);
        changed = true;
      } else if (!(operand instanceof SqlDynamicParam)) {
        RelDataType other = validator.deriveType(scope, operand);
        if (other.getSqlTypeName() != SqlTypeName.NULL && !enumeration.hasValuesOf(other)) {
          throw StatementErrors.at(
              operand,
              SqlState.UNDEFINED_FUNCTION,
              "values of type " + enumeration + " cannot be compared with " + other,
              "cast one of them");
        }
      }
    }
    return changed;
  }

  private static SqlNode label(SqlNode text, EnumSqlType enumeration) {
    return ConversionCall.assignment(enumeration.dataType())
        .createCall(text.getParserPosition(), text);
  }

  private static boolean asVector(SqlCallBinding binding, int operand, RelDataType type) {
    SqlNode node = binding.operand(operand);
    SqlCall cast =
        ConversionCall.assignment(TypeMapping.dataType(type))
            .createCall(node.getParserPosition(), node);
    binding.getCall().setOperand(operand, cast);
    binding.getValidator().deriveType(binding.getScope(), cast);
    return true;
  }

  @Override
  protected boolean needToCast(
      SqlValidatorScope scope, SqlNode node, RelDataType target, SqlTypeMappingRule rule) {
    return !TypeMapping.isVector(target)
        && !TypeMapping.isVector(validator.deriveType(scope, node))
        && super.needToCast(scope, node, target, rule);
  }
}

package io.phenixdb.planner.function;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlCallBinding;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperandCountRange;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.type.SqlOperandCountRanges;
import org.apache.calcite.sql.type.SqlOperandTypeChecker;
import org.apache.calcite.sql.type.SqlOperandTypeInference;
import org.apache.calcite.sql.type.SqlReturnTypeInference;

/**
 * Several declared functions of one name. A call means the one whose parameters fit its arguments
 * with the most exact matches; among equals, the one that is declared first. Immutable.
 */
public final class OverloadedFunction extends SqlFunction {
  private final Overloads overloads;

  private record Overloads(List<NativeFunction> functions)
      implements SqlOperandTypeChecker, SqlOperandTypeInference, SqlReturnTypeInference {
    /** The best one; the first one if none fits. */
    NativeFunction choose(List<RelDataType> arguments) {
      NativeFunction best = functions.getFirst();
      for (NativeFunction function : functions) {
        best = function.fitness(arguments) > best.fitness(arguments) ? function : best;
      }
      return best;
    }

    @Override
    public boolean checkOperandTypes(SqlCallBinding binding, boolean throwOnFailure) {
      List<RelDataType> arguments = binding.collectOperandTypes();
      boolean fits = choose(arguments).fitness(arguments) >= 0;
      if (!fits && throwOnFailure) {
        throw binding.newValidationSignatureError();
      }
      return fits;
    }

    @Override
    public SqlOperandCountRange getOperandCountRange() {
      return SqlOperandCountRanges.any();
    }

    @Override
    public String getAllowedSignatures(SqlOperator operator, String name) {
      return functions.stream()
          .map(function -> function.getAllowedSignatures(name))
          .collect(Collectors.joining("\n"));
    }

    @Override
    public void inferOperandTypes(
        SqlCallBinding binding, RelDataType result, RelDataType[] operandTypes) {
      Objects.requireNonNull(choose(binding.collectOperandTypes()).getOperandTypeInference())
          .inferOperandTypes(binding, result, operandTypes);
    }

    @Override
    public RelDataType inferReturnType(SqlOperatorBinding binding) {
      return choose(binding.collectOperandTypes()).inferReturnType(binding);
    }
  }

  OverloadedFunction(List<NativeFunction> functions) {
    this(functions.getFirst().getName(), new Overloads(List.copyOf(functions)));
  }

  private OverloadedFunction(String name, Overloads overloads) {
    super(
        name,
        SqlKind.OTHER_FUNCTION,
        overloads,
        overloads,
        overloads,
        SqlFunctionCategory.USER_DEFINED_FUNCTION);
    this.overloads = overloads;
  }

  @Override
  public boolean isDeterministic() {
    return overloads.functions().stream().allMatch(NativeFunction::isDeterministic);
  }

  /** The function that a call of this operator means. */
  public NativeFunction resolve(RexCall call) {
    return overloads.choose(RexUtil.types(call.getOperands()));
  }
}

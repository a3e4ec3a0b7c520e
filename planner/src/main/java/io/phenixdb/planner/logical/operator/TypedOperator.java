package io.phenixdb.planner.logical.operator;

import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.type.OperandTypes;

/** An operator whose result type the binder has decided. Immutable. */
public abstract class TypedOperator extends SqlFunction {
  /** An operator; two with the same name must compute the same. */
  protected TypedOperator(String name, RelDataType type) {
    super(
        name,
        SqlKind.OTHER_FUNCTION,
        binding -> resultType(binding, type),
        null,
        OperandTypes.VARIADIC,
        SqlFunctionCategory.SYSTEM);
  }

  /** A rule that rebuilds a call may have made an operand nullable. */
  private static RelDataType resultType(SqlOperatorBinding binding, RelDataType type) {
    boolean nullable =
        type.isNullable()
            || binding.collectOperandTypes().stream().anyMatch(RelDataType::isNullable);
    return binding.getTypeFactory().createTypeWithNullability(type, nullable);
  }
}

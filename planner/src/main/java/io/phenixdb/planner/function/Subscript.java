package io.phenixdb.planner.function;

import io.phenixdb.planner.type.JsonSqlType;
import io.phenixdb.planner.type.PhenixTypeFactory;
import io.phenixdb.storage.type.DataType;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCallBinding;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlOperatorBinding;
import org.apache.calcite.sql.fun.SqlItemOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorScope;

/**
 * {@code x[i]}: an element of an array, or a member or element of a JSON value. {@code name[0]} is
 * the first letter of a text, as PostgreSQL's clients ask for it in the catalog.
 */
public final class Subscript extends SqlItemOperator {
  /** The operator. */
  public static final Subscript INSTANCE = new Subscript();

  private Subscript() {
    super("ITEM", OperandTypes.ANY, 1, true);
  }

  @Override
  public RelDataType deriveType(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
    return DateTimeOperators.typeOf(this, validator, scope, call);
  }

  @Override
  public boolean checkOperandTypes(SqlCallBinding binding, boolean throwOnFailure) {
    RelDataType container = binding.getOperandType(0);
    RelDataType index = binding.getOperandType(1);
    boolean fits =
        JsonSqlType.isJson(container)
            ? SqlTypeUtil.isIntType(index)
                || SqlTypeUtil.inCharFamily(index)
                || binding.operand(1) instanceof SqlDynamicParam
                || binding.isOperandNull(1, false)
            : SqlTypeUtil.inCharFamily(container)
                && binding.operand(1) instanceof SqlNumericLiteral number
                && number.toString().equals("0");
    return fits || SqlStdOperatorTable.ITEM.checkOperandTypes(binding, throwOnFailure);
  }

  @Override
  public RelDataType inferReturnType(SqlOperatorBinding binding) {
    RelDataType container = binding.getOperandType(0);
    PhenixTypeFactory types = (PhenixTypeFactory) binding.getTypeFactory();
    if (JsonSqlType.isJson(container)) {
      return types.createTypeWithNullability(container, true);
    }
    return SqlTypeUtil.inCharFamily(container)
        ? types.of(DataType.VARCHAR, true)
        : SqlStdOperatorTable.ITEM.inferReturnType(binding);
  }
}

package io.phenixdb.planner.rewrite.routine;

import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.storage.column.type.DataType;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.OperandTypes;

/** The operator of a call of a function that the executor interprets. */
public final class InterpretedCall extends SqlFunction {
  private final InterpretedFunction function;
  private final DataType type;

  /** The operator of calls that have a type. */
  public InterpretedCall(InterpretedFunction function, DataType type) {
    super(
        function.definition().name() + "#" + function.definition().id(),
        SqlKind.OTHER_FUNCTION,
        null,
        null,
        OperandTypes.VARIADIC,
        SqlFunctionCategory.SYSTEM);
    this.function = function;
    this.type = type;
  }

  /** The function. */
  public InterpretedFunction function() {
    return function;
  }

  /** The type of its value. */
  public DataType type() {
    return type;
  }

  @Override
  public boolean isDeterministic() {
    return !function.hasEffect();
  }
}

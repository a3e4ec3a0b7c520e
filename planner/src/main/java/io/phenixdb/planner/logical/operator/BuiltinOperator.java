package io.phenixdb.planner.logical.operator;

import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/** A call of a built-in function whose arguments have the types that it takes. Immutable. */
public final class BuiltinOperator extends TypedOperator {
  private final ScalarFunction function;

  /** The operator of a function with a result type. */
  public BuiltinOperator(ScalarFunction function, RelDataType type) {
    super(function.name(), type);
    this.function = function;
  }

  /** The function that an expression calls, or null. */
  public static @Nullable ScalarFunction functionOf(RexNode node) {
    return node instanceof RexCall call && call.getOperator() instanceof BuiltinOperator operator
        ? operator.function
        : null;
  }

  /** What the executor calls. */
  public ScalarFunction function() {
    return function;
  }

  @Override
  public boolean isDeterministic() {
    return function.isSteadyFor(Stability.ROW);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof BuiltinOperator that && function.equals(that.function);
  }

  @Override
  public int hashCode() {
    return getName().hashCode();
  }
}

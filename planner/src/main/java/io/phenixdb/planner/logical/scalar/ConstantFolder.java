package io.phenixdb.planner.logical.scalar;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.catalog.builtin.IntervalFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.MathFunction;
import io.phenixdb.planner.catalog.builtin.NumberFunction;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.logical.operator.ConstantOperator;
import io.phenixdb.planner.logical.operator.ExpressionBuilder;
import io.phenixdb.planner.plan.physical.ConstantEvaluation;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Immutability;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import java.nio.charset.StandardCharsets;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;

/** Replaces an immutable call of constants by its value. Confined to one statement. */
public final class ConstantFolder {
  private final ExpressionBuilder builder;
  private final RexLowering lowering;
  private final ConstantEvaluation evaluation;

  /** A folder whose values the executor computes. */
  public ConstantFolder(ExpressionBuilder builder, ConstantEvaluation evaluation) {
    this.builder = builder;
    this.lowering = new RexLowering(builder, _ -> null);
    this.evaluation = evaluation;
  }

  /** Whether an expression is a literal or another value that is known during planning. */
  public static boolean isValue(RexNode node) {
    return node instanceof RexLiteral
        || (node instanceof RexCall call && call.getOperator() instanceof ConstantOperator);
  }

  /**
   * The value of a call if it is known during planning; else the call.
   *
   * @throws DatabaseException what evaluating the call raises
   */
  public RexNode fold(RexNode node) {
    if (!(node instanceof RexCall call)
        || !call.getOperands().stream().allMatch(ConstantFolder::isValue)) {
      return node;
    }
    Expression lowered = lowering.lower(call);
    if (!isFoldable(lowered)) {
      return node;
    }
    Expression value =
        lowered instanceof Expression.Constant ? lowered : evaluation.evaluate(lowered);
    return value instanceof Expression.Constant constant
        ? builder.makeConstant(constant.value(), node.getType())
        : node;
  }

  /**
   * Evaluates the conversion of a literal that stays in the plan, unless it depends on the session.
   *
   * @throws DatabaseException if the literal is no value of its type
   */
  public void check(RexNode conversion) {
    if (!isValue(conversion)
        && lowering.lower(conversion) instanceof Expression.Cast cast
        && cast.type().extension() != null
        && cast.type().row() == null
        && !Immutability.readsSessionText(cast)
        && Immutability.isImmutable(cast)) {
      var _ = evaluation.evaluate(cast);
    }
  }

  /** Other functions can take long or give large results; the executor computes those. */
  private static boolean isFoldable(Expression expression) {
    boolean cheap =
        switch (expression) {
          case Expression.Cast cast -> !dependsOnSession(cast);
          case Expression.Call call ->
              switch (call.function()) {
                case DatetimeFunction.TIME_BUCKETS -> false;
                case LogicOperator _,
                    ArithmeticOperator _,
                    MathFunction _,
                    DatetimeFunction _,
                    IntervalFunction _ ->
                    true;
                case ArrayFunction.ARRAY, TextFunction.LEFT, NumberFunction.PI -> true;
                default -> false;
              };
          default -> true;
        };
    return cheap && Immutability.isImmutable(expression);
  }

  /** Settings decide how dates, times and intervals are read and written. */
  private static boolean dependsOnSession(Expression.Cast cast) {
    DataType from = cast.operand().type();
    DataType to = cast.type();
    boolean negativeInterval =
        Parameters.isAnyInterval(to)
            && cast.operand() instanceof Expression.Constant(byte[] text, DataType _)
            && new String(text, StandardCharsets.UTF_8).strip().startsWith("-");
    return negativeInterval
        || Immutability.readsSessionText(cast)
        || (from.kind() == TypeKind.TIME && to.kind() != TypeKind.TIME)
        || (to.isCharacter()
            && !from.isCharacter()
            && !from.isNumeric()
            && from.kind() != TypeKind.BOOLEAN)
        || (to.component() != null && !isPlain(to))
        || (to.kind() == TypeKind.EXTENDED && !to.isNumeric() && !to.is(ExtendedKind.INTERVAL));
  }

  private static boolean isPlain(DataType type) {
    return type.component() != null
        ? isPlain(type.component())
        : type.isNumeric() || type.isCharacter() || type.kind() == TypeKind.BOOLEAN;
  }
}

package io.phenixdb.executor.function.number;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.catalog.builtin.MathFunction;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;

/**
 * Functions from one or two DOUBLEs to a DOUBLE. An argument outside of a function's domain is an
 * error.
 */
public final class DoubleFunction implements Evaluator {
  private final DoubleBinaryOperator function;
  private final Evaluator first;
  private final Evaluator second;

  private DoubleFunction(DoubleBinaryOperator function, Evaluator first, Evaluator second) {
    this.function = function;
    this.first = first;
    this.second = second;
  }

  /** The call of a function over DOUBLE arguments. */
  public static Evaluator of(MathFunction function, List<Evaluator> arguments) {
    return switch (function) {
      case POWER -> binary(DoubleFunction::power, arguments);
      case SQRT -> unary(DoubleFunction::squareRoot, arguments);
      case CBRT -> unary(Math::cbrt, arguments);
      case EXP -> unary(x -> finite(Math.exp(x), x, "EXP"), arguments);
      case LN -> unary(x -> Math.log(above(x, "LN")), arguments);
      case LOG10 -> unary(x -> Math.log10(above(x, "LOG10")), arguments);
      case LOG ->
          binary((base, x) -> Math.log(above(x, "LOG")) / Math.log(above(base, "LOG")), arguments);
      case SIN -> unary(Math::sin, arguments);
      case COS -> unary(Math::cos, arguments);
      case TAN -> unary(Math::tan, arguments);
      case COT -> unary(x -> 1 / Math.tan(x), arguments);
      case ASIN -> unary(x -> Math.asin(unit(x, "ASIN")), arguments);
      case ACOS -> unary(x -> Math.acos(unit(x, "ACOS")), arguments);
      case ATAN -> unary(Math::atan, arguments);
      case ATAN2 -> binary(Math::atan2, arguments);
      case SINH -> unary(Math::sinh, arguments);
      case COSH -> unary(Math::cosh, arguments);
      case TANH -> unary(Math::tanh, arguments);
      case ASINH -> unary(Trigonometry::asinh, arguments);
      case ACOSH -> unary(Trigonometry::acosh, arguments);
      case ATANH -> unary(Trigonometry::atanh, arguments);
      case SIND -> unary(Trigonometry::sind, arguments);
      case COSD -> unary(Trigonometry::cosd, arguments);
      case TAND -> unary(x -> Trigonometry.sind(x) / Trigonometry.cosd(x) + 0.0, arguments);
      case COTD ->
          unary(x -> x == 0 ? 1 / x : Trigonometry.cosd(x) / Trigonometry.sind(x) + 0.0, arguments);
      case ASIND -> unary(x -> Trigonometry.asind(unit(x, "ASIND")), arguments);
      case ACOSD -> unary(x -> Trigonometry.acosd(unit(x, "ACOSD")), arguments);
      case ATAND -> unary(x -> Trigonometry.degrees(Math.atan(x)), arguments);
      case ATAN2D -> binary((y, x) -> Trigonometry.degrees(Math.atan2(y, x)), arguments);
      case DEGREES -> unary(Math::toDegrees, arguments);
      case RADIANS -> unary(Math::toRadians, arguments);
    };
  }

  private static Evaluator unary(DoubleUnaryOperator function, List<Evaluator> arguments) {
    Evaluator argument = arguments.getFirst();
    return new DoubleFunction((x, y) -> function.applyAsDouble(x), argument, argument);
  }

  private static Evaluator binary(DoubleBinaryOperator function, List<Evaluator> arguments) {
    return new DoubleFunction(function, arguments.get(0), arguments.get(1));
  }

  private static double power(double base, double exponent) {
    if (base < 0 && !Double.isNaN(exponent) && exponent != Math.rint(exponent)) {
      // The planner writes SQRT(x) as a power.
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT_FOR_POWER,
          exponent == 0.5
              ? "the square root of " + base + " is not real: the argument must be 0 or more"
              : "POWER("
                  + base
                  + ", "
                  + exponent
                  + ") is not real: a negative number to a fraction");
    }
    if (base == 0 && exponent < 0) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT_FOR_POWER, "POWER(0, " + exponent + ") is not defined");
    }
    // IEEE 754 gives 1 here, where Java gives NaN.
    double result =
        base == 1 || (base == -1 && Double.isInfinite(exponent)) ? 1 : Math.pow(base, exponent);
    if (Double.isInfinite(result) && Double.isFinite(base) && Double.isFinite(exponent)) {
      throw Errors.resultOutOfRange("POWER(" + base + ", " + exponent + ")", DataType.DOUBLE);
    }
    return result;
  }

  private static double finite(double result, double x, String name) {
    if (Double.isInfinite(result) && Double.isFinite(x)) {
      throw Errors.resultOutOfRange(name + "(" + x + ")", DataType.DOUBLE);
    }
    return result;
  }

  private static double squareRoot(double x) {
    if (x < 0) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT_FOR_POWER, "cannot take the square root of a negative number");
    }
    return Math.sqrt(x);
  }

  private static double above(double x, String name) {
    if (x <= 0) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT_FOR_LOGARITHM,
          name + " of " + x + ": the argument must be above 0");
    }
    return x;
  }

  private static double unit(double x, String name) {
    if (Math.abs(x) > 1) {
      throw new DatabaseException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          name + " of " + x + ": the argument must be between -1 and 1");
    }
    return x;
  }

  @Override
  public DataType type() {
    return DataType.DOUBLE;
  }

  @Override
  public boolean constant() {
    return first.constant() && second.constant();
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    DoubleColumn x = (DoubleColumn) first.evaluate(input, context);
    DoubleColumn y = first.equals(second) ? x : (DoubleColumn) second.evaluate(input, context);
    int size = input.size();
    long[] nulls = NullBits.or(x.nulls(), y.nulls(), size);
    double[] out = new double[size];
    for (int i = 0; i < size; i++) {
      if (!NullBits.isNull(nulls, i)) {
        out[i] = function.applyAsDouble(x.get(i), y.get(i));
      }
    }
    return new DoubleColumn(DataType.DOUBLE, out, nulls, size);
  }
}

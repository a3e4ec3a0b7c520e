package io.phenixdb.planner.lowering;

import io.phenixdb.planner.builtin.ArithmeticOperator;
import io.phenixdb.planner.builtin.DatetimeFunction;
import io.phenixdb.planner.builtin.ScalarFunction;
import io.phenixdb.planner.expression.Expression;
import io.phenixdb.planner.type.TypeMapping;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.TypeKind;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIntervalQualifier;

/** Arithmetic of dates, times and intervals as physical expressions. */
final class DatetimeLowering {
  private static final long MICROS_PER_MILLI = 1_000;
  private static final long MICROS_PER_DAY = 86_400_000_000L;

  private final RexLowering expressions;

  DatetimeLowering(RexLowering expressions) {
    this.expressions = expressions;
  }

  /** Whether a call subtracts one date or time from another. */
  boolean isDifference(RexCall call) {
    return !isDateTime(call.getType())
        && call.getOperands().stream().allMatch(operand -> isDateTime(operand.getType()));
  }

  /** The days between two dates, or the interval between two times. */
  Expression difference(RexCall call, DataType type) {
    RexNode left = call.getOperands().get(0);
    RexNode right = call.getOperands().get(1);
    if (type.kind() == TypeKind.INTEGER) {
      return difference("DAY", right, left, type);
    }
    DataType common =
        TypeMapping.dataType(left.getType()).kind() == TypeMapping.dataType(right.getType()).kind()
            ? TypeMapping.dataType(left.getType())
            : DataType.TIMESTAMP;
    return new Expression.Call(
        DatetimeFunction.DATETIME_DIFFERENCE,
        List.of(
            RexLowering.cast(expressions.lower(left), common, false),
            RexLowering.cast(expressions.lower(right), common, false)),
        type);
  }

  /** The number of full units between two moments. */
  Expression difference(String unit, RexNode from, RexNode to, DataType type) {
    Expression field = RexLowering.text(unit);
    return RexLowering.cast(
        new Expression.Call(
            DatetimeFunction.TIMESTAMPDIFF,
            List.of(field, expressions.lower(from), expressions.lower(to)),
            DataType.BIGINT),
        type,
        false);
  }

  /** A date or time and an interval, or a date and a number of days. */
  Expression shifted(ScalarFunction function, RexNode left, RexNode right, DataType type) {
    DataType first = TypeMapping.expressionType(left.getType());
    boolean intervalFirst =
        isInterval(first) || (first.kind() == TypeKind.TIME && type.kind() == TypeKind.TIMESTAMP);
    Expression moment =
        RexLowering.cast(expressions.lower(intervalFirst ? right : left), type, false);
    Expression interval = expressions.lower(intervalFirst ? left : right);
    if (interval.type().kind() == TypeKind.TIME) {
      interval = sinceMidnight(interval);
    } else if (!isInterval(interval.type())) {
      interval = days(interval);
    }
    boolean plus = function == ArithmeticOperator.ADD;
    if (interval instanceof Expression.Cast(Expression text, DataType target, boolean safe)
        && text.type().isCharacter()
        && !safe
        && target.kind() == TypeKind.INTERVAL_MICROS
        && countsDays((intervalFirst ? left : right).getType())
        && (type.kind() == TypeKind.TIMESTAMP || type.kind() == TypeKind.TIMESTAMP_TZ)) {
      Expression sign = new Expression.Constant(plus ? 1L : -1L, DataType.INTEGER);
      return new Expression.Call(
          DatetimeFunction.INTERVAL_TEXT_PLUS, List.of(moment, text, sign), type);
    }
    boolean days =
        type.kind() == TypeKind.TIMESTAMP_TZ
            && interval.type().kind() == TypeKind.INTERVAL_MICROS
            && countsDays((intervalFirst ? left : right).getType());
    ScalarFunction shift =
        days
            ? plus ? DatetimeFunction.DAYS_PLUS : DatetimeFunction.DAYS_MINUS
            : plus ? DatetimeFunction.DATETIME_PLUS : DatetimeFunction.DATETIME_MINUS;
    return new Expression.Call(shift, List.of(moment, interval), type);
  }

  /** Whether an interval was written with days, which are not all 24 hours long. */
  private static boolean countsDays(RelDataType interval) {
    SqlIntervalQualifier qualifier = interval.getIntervalQualifier();
    return qualifier == null
        || switch (qualifier.getStartUnit()) {
          case DAY, WEEK -> true;
          default -> false;
        };
  }

  private static Expression sinceMidnight(Expression time) {
    return new Expression.Call(
        DatetimeFunction.DATETIME_DIFFERENCE,
        List.of(time, new Expression.Constant(0L, time.type())),
        DataType.INTERVAL_MICROS);
  }

  /** A number of days as an interval. */
  private static Expression days(Expression count) {
    return new Expression.Call(
        ArithmeticOperator.MULTIPLY,
        List.of(
            new Expression.Constant(MICROS_PER_DAY, DataType.INTERVAL_MICROS),
            RexLowering.cast(count, DataType.BIGINT, false)),
        DataType.INTERVAL_MICROS);
  }

  static boolean isInterval(DataType type) {
    return type.kind() == TypeKind.INTERVAL_MONTH || type.kind() == TypeKind.INTERVAL_MICROS;
  }

  static boolean isDateTime(RelDataType type) {
    return switch (type.getSqlTypeName()) {
      case DATE, TIME, TIMESTAMP, TIMESTAMP_TZ, TIMESTAMP_WITH_LOCAL_TIME_ZONE -> true;
      default -> false;
    };
  }

  /**
   * Calcite reads an interval as its number of milliseconds or months, and a number as such an
   * interval.
   */
  Expression reinterpret(RexCall call, DataType type) {
    Expression operand = expressions.lower(call.getOperands().get(0));
    Expression factor = new Expression.Constant(MICROS_PER_MILLI, DataType.BIGINT);
    if (operand.type().kind() == TypeKind.INTERVAL_MICROS && !isInterval(type)) {
      return RexLowering.cast(
          new Expression.Call(
              ArithmeticOperator.DIVIDE,
              List.of(RexLowering.cast(operand, DataType.BIGINT, false), factor),
              DataType.BIGINT),
          type,
          false);
    }
    if (operand.type().kind() == TypeKind.INTERVAL_MONTH && !isInterval(type)) {
      return RexLowering.cast(RexLowering.cast(operand, DataType.BIGINT, false), type, false);
    }
    throw new NotNativeException(call.toString());
  }
}

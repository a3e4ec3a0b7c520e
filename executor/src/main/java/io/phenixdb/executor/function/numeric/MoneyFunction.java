package io.phenixdb.executor.function.numeric;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;
import static io.phenixdb.storage.column.type.DataType.MONEY;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.MoneyCodec;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** The arithmetic of MONEY. A division by an integer truncates; other results round half even. */
public enum MoneyFunction implements ComputedFunction {
  CASH_PL(takes(MONEY, MONEY).gives(MONEY).named("+")),
  CASH_MI(takes(MONEY, MONEY).gives(MONEY).named("-")),
  CASH_MUL(
      takes(MONEY, BIGINT)
          .gives(MONEY)
          .or(takes(MONEY, DOUBLE).gives(MONEY))
          .or(takes(BIGINT, MONEY).gives(MONEY))
          .or(takes(DOUBLE, MONEY).gives(MONEY))
          .named("*")),
  CASH_DIV(takes(MONEY, BIGINT).gives(MONEY).or(takes(MONEY, DOUBLE).gives(MONEY)).named("/")),
  CASH_DIV_CASH(takes(MONEY, MONEY).gives(DOUBLE).named("/"));

  private final Declaration declaration;

  MoneyFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    BoxedFunction function = this::apply;
    return function.appending();
  }

  private Object apply(Arguments args, int row) {
    int first = args.type(0).equals(MONEY) ? 0 : 1;
    int second = 1 - first;
    BigDecimal amount = MoneyCodec.amount(args.value(first, row));
    if (args.type(second).equals(DOUBLE)) {
      return scaled(cents(amount), args.doubleAt(second, row));
    }
    BigDecimal other =
        args.type(second).equals(MONEY)
            ? MoneyCodec.amount(args.value(second, row))
            : BigDecimal.valueOf(args.longAt(second, row));
    requireDivisor(other.signum());
    return switch (this) {
      case CASH_PL -> MoneyCodec.box(amount.add(other));
      case CASH_MI -> MoneyCodec.box(amount.subtract(other));
      case CASH_MUL -> MoneyCodec.box(amount.multiply(other));
      case CASH_DIV -> MoneyCodec.box(amount.divide(other, RoundingMode.DOWN));
      case CASH_DIV_CASH -> cents(amount) / cents(other);
    };
  }

  private static double cents(BigDecimal amount) {
    return amount.unscaledValue().doubleValue();
  }

  private byte[] scaled(double cents, double factor) {
    requireDivisor(factor);
    double result = Math.rint(this == CASH_MUL ? cents * factor : cents / factor);
    if (!Double.isFinite(result)) {
      throw Errors.outOfRange(result, MONEY);
    }
    return MoneyCodec.box(new BigDecimal(result).movePointLeft(2));
  }

  private void requireDivisor(double operand) {
    if (operand == 0 && (this == CASH_DIV || this == CASH_DIV_CASH)) {
      throw Errors.divisionByZero();
    }
  }
}

package io.phenixdb.executor.operator.series;

/**
 * A length in a series: a horizon, a season, or the step from one value to the next.
 *
 * @param amount of the unit, above 0
 */
public record Length(long amount, Unit unit) {
  /** What is counted. */
  public enum Unit {
    STEPS,
    MICROS,
    MONTHS
  }

  /** The mean month of the Gregorian calendar. */
  static final double MONTH_MICROS = 365.2425 / 12 * 86_400e6;

  /** Checks the amount. */
  public Length {
    if (amount <= 0) {
      throw new IllegalArgumentException("a length of " + amount + " " + unit);
    }
  }

  /** How many steps of a length in time this is; a year has 12 months, but 365.2425 days. */
  double in(Length step) {
    if (unit == Unit.STEPS) {
      return (double) amount;
    }
    return unit == step.unit ? (double) amount / step.amount : micros() / step.micros();
  }

  private double micros() {
    return unit == Unit.MONTHS ? amount * MONTH_MICROS : (double) amount;
  }
}

package io.phenixdb.executor.operator.summary;

import io.phenixdb.executor.value.Errors;
import java.util.Locale;

/** The interpolation of a series between two of its points. */
public enum Weighting {
  /** The earlier value: the last observation is carried forward. */
  LOCF,
  /** The straight line. */
  LINEAR;

  /** The one of a name, in any case; else 22023. */
  public static Weighting named(String name) {
    return switch (name.strip().toLowerCase(Locale.ROOT)) {
      case "locf" -> LOCF;
      case "linear", "trapezoidal" -> LINEAR;
      default ->
          throw Errors.invalidArgument(
              "TIME_WEIGHT has no method '" + name + "'; write 'LOCF' or 'Linear'");
    };
  }

  /** The integral from one point to a later one, in values times seconds. */
  double area(WeightedSpan.Point from, WeightedSpan.Point to) {
    double height = this == LOCF ? from.value() : from.value() / 2 + to.value() / 2;
    return from.micros() == to.micros() ? 0 : height * from.secondsTo(to);
  }

  /** The point at a time between two. */
  WeightedSpan.Point between(WeightedSpan.Point from, WeightedSpan.Point to, long micros) {
    WeightedSpan.Point carried = new WeightedSpan.Point(micros, from.value());
    if (this == LOCF || micros == from.micros()) {
      return carried;
    }
    double share = from.secondsTo(carried) / from.secondsTo(to);
    return new WeightedSpan.Point(micros, from.value() * (1 - share) + to.value() * share);
  }

  /** Refuses another method than this with 22023. */
  void require(Weighting other) {
    if (other != this) {
      throw Errors.invalidArgument(
          "values of TIME_WEIGHT with 'LOCF' and with 'Linear' do not go together; use one method");
    }
  }
}

package io.phenixdb.executor.function.number;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/**
 * The trigonometric functions that {@link Math} lacks. Those in degrees are exact where the result
 * is 0, ½ or 1. Stateless.
 */
final class Trigonometry {
  /** Above this, the 1 in {@code x² ± 1} is lost, and the square may overflow. */
  private static final double LARGE = 0x1p28;

  private Trigonometry() {}

  static double sind(double degrees) {
    double angle = Math.IEEEremainder(degrees, 360);
    double size = Math.abs(angle);
    return Math.copySign(firstQuadrant(size > 90 ? 180 - size : size), angle) + 0.0;
  }

  static double cosd(double degrees) {
    return sind(90 - Math.abs(Math.IEEEremainder(degrees, 360)));
  }

  private static double firstQuadrant(double degrees) {
    return degrees == 30 ? 0.5 : Math.sin(Math.toRadians(degrees));
  }

  static double asind(double x) {
    return Math.abs(x) == 0.5 ? 60 * x : Math.toDegrees(Math.asin(x));
  }

  static double acosd(double x) {
    return Math.abs(x) == 0.5 ? 90 - 60 * x : Math.toDegrees(Math.acos(x));
  }

  /** An angle in degrees, exact at multiples of 45. */
  static double degrees(double radians) {
    return radians / (Math.PI / 4) * 45;
  }

  static double asinh(double x) {
    double size = Math.abs(x);
    return Math.copySign(
        size > LARGE
            ? Math.log(size) + Math.log(2)
            : Math.log1p(size + size * size / (1 + Math.hypot(size, 1))),
        x);
  }

  static double acosh(double x) {
    if (x < 1) {
      throw outOfDomain("ACOSH", x, "at least 1");
    }
    return x > LARGE ? Math.log(x) + Math.log(2) : Math.log1p(x - 1 + Math.sqrt((x - 1) * (x + 1)));
  }

  static double atanh(double x) {
    if (Math.abs(x) > 1) {
      throw outOfDomain("ATANH", x, "between -1 and 1");
    }
    return (Math.log1p(x) - Math.log1p(-x)) / 2;
  }

  private static DatabaseException outOfDomain(String function, double x, String domain) {
    return new DatabaseException(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        function + " of " + x + ": the argument must be " + domain);
  }
}

package io.phenixdb.executor.value.geometry;

import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.column.type.FigureKey;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A value of a geometric type. Immutable. */
public final class Figure {
  /** PostgreSQL's geometric operators treat numbers that differ by no more as equal. */
  public static final double EPSILON = FigureKey.EPSILON;

  private final ExtendedKind kind;
  private final double[] numbers;
  private final boolean open;

  private Figure(ExtendedKind kind, double[] numbers, boolean open) {
    this.kind = kind;
    this.numbers = numbers;
    this.open = open;
  }

  /**
   * A figure; a path is closed.
   *
   * @param numbers x and y of each point, and then a circle's radius; or a line's coefficients
   */
  public static Figure of(ExtendedKind kind, double... numbers) {
    double[] own = numbers.clone();
    for (int axis = 0; kind == ExtendedKind.BOX && axis < 2; axis++) {
      if (Double.compare(own[axis], own[axis + 2]) < 0) { // The upper right corner comes first.
        own[axis] = numbers[axis + 2];
        own[axis + 2] = numbers[axis];
      }
    }
    return new Figure(kind, own, false);
  }

  /** The line through two points; null if they coincide. */
  public static @Nullable Figure line(double x1, double y1, double x2, double y2) {
    if (isSame(x1, x2)) {
      return isSame(y1, y2) ? null : of(ExtendedKind.LINE, -1, 0, x1);
    }
    double slope = isSame(y1, y2) ? 0 : (y1 - y2) / (x1 - x2);
    return of(ExtendedKind.LINE, slope, -1, y1 - slope * x1 + 0.0);
  }

  /** Whether two numbers are equal within {@link #EPSILON}. */
  public static boolean isSame(double one, double other) {
    return Double.compare(one, other) == 0 || Math.abs(one - other) <= EPSILON;
  }

  /** The figure of a stored value. */
  public static Figure decode(byte[] value, ExtendedKind kind) {
    return decode(value, 0, ExtendedValues.keyEnd(value, value.length), kind);
  }

  /** The figure whose key lies between two positions. */
  public static Figure decode(byte[] bytes, int start, int end, ExtendedKind kind) {
    ByteBuffer key = ByteBuffer.wrap(bytes, start, end - start);
    double[] numbers = FigureKey.numbers(key);
    return new Figure(kind, numbers, key.hasRemaining());
  }

  /** The stored value; see docs/formats/values.md. */
  public byte[] encode() {
    ByteBuffer key = ByteBuffer.allocate(numbers.length * Double.BYTES + (open ? 1 : 0));
    for (double number : numbers) {
      long bits = Double.doubleToLongBits(number);
      key.putLong(bits < 0 ? ~bits : bits ^ Long.MIN_VALUE);
    }
    return ExtendedValues.of(key.array());
  }

  public ExtendedKind kind() {
    return kind;
  }

  /** A copy of what {@link #of} takes. */
  public double[] numbers() {
    return numbers.clone();
  }

  /** Whether it is a path whose last point is not joined to its first. */
  public boolean isOpen() {
    return open;
  }

  /** This path, open or closed. */
  public Figure opened(boolean wanted) {
    return new Figure(kind, numbers, wanted);
  }

  public int points() {
    return numbers.length / 2;
  }

  /** The abscissa of a point; the first point follows the last. */
  public double x(int point) {
    return numbers[2 * (point % points())];
  }

  /** The ordinate of a point; see {@link #x}. */
  public double y(int point) {
    return numbers[2 * (point % points()) + 1];
  }

  /** The radius of a circle; 0 for any other figure. */
  public double radius() {
    return kind == ExtendedKind.CIRCLE ? numbers[2] : 0;
  }
}

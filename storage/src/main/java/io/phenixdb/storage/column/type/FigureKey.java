package io.phenixdb.storage.column.type;

import java.nio.ByteBuffer;

/** The extent of a stored box or circle. See docs/formats/values.md. */
public record FigureKey(double left, double right, double bottom, double top, boolean round) {
  /** Geometric comparisons ignore smaller differences. */
  public static final double EPSILON = 1e-6;

  /** Whether a type has such keys. */
  public static boolean supports(DataType type) {
    return type.is(ExtendedKind.BOX) || type.is(ExtendedKind.CIRCLE);
  }

  /** The extent of a value. */
  public static FigureKey of(DataType type, byte[] value) {
    double[] n = numbers(ByteBuffer.wrap(ExtendedValues.key(value)));
    return type.is(ExtendedKind.CIRCLE)
        ? new FigureKey(n[0] - n[2], n[0] + n[2], n[1] - n[2], n[1] + n[2], true)
        : new FigureKey(n[2], n[0], n[3], n[1], false);
  }

  /** Reads the numbers in the key of any geometric value. */
  public static double[] numbers(ByteBuffer key) {
    double[] numbers = new double[key.remaining() / Double.BYTES];
    for (int i = 0; i < numbers.length; i++) {
      long ordered = key.getLong();
      numbers[i] = Double.longBitsToDouble(ordered < 0 ? ordered ^ Long.MIN_VALUE : ~ordered);
    }
    return numbers;
  }

  /** Whether another figure begins before this one ends, from left to right. */
  public boolean reaches(FigureKey other) {
    return other.left <= right + EPSILON;
  }

  /** Whether two figures of one kind have a point in common. */
  public boolean overlaps(FigureKey other) {
    if (round) {
      double distance =
          Math.hypot(
                  left + right - other.left - other.right, bottom + top - other.bottom - other.top)
              / 2;
      return distance <= (right - left + other.right - other.left) / 2 + EPSILON;
    }
    return reaches(other)
        && other.reaches(this)
        && other.bottom <= top + EPSILON
        && bottom <= other.top + EPSILON;
  }
}

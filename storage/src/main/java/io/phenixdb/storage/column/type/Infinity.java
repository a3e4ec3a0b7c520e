package io.phenixdb.storage.column.type;

/**
 * The numbers that are stored for {@code infinity}. Each is above all finite values of its type,
 * and its negative is {@code -infinity}, so these values compare, hash and compress as any other.
 */
public final class Infinity {
  /** Of a DATE, in days. */
  public static final long DATE = Integer.MAX_VALUE;

  /**
   * Of a timestamp, in microseconds. It is a whole number of seconds, so rounding keeps it, and it
   * is eleven years below the largest long, so the bounds of ranges around it do not overflow.
   */
  public static final long TIMESTAMP = 9_223_000_000_000_000_000L;

  private Infinity() {}

  /** Whether a value of any type is an infinite date or timestamp. */
  public static boolean is(TypeKind kind, long value) {
    return switch (kind) {
      case DATE -> Math.abs(value) == DATE;
      case TIMESTAMP, TIMESTAMP_TZ -> Math.abs(value) == TIMESTAMP;
      default -> false;
    };
  }

  /** The text of an infinite value. */
  public static String text(long value) {
    return value > 0 ? "infinity" : "-infinity";
  }
}

package io.phenixdb.server.telemetry.format;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/** The unit of a protocol's timestamps. */
public enum Precision {
  NANOSECONDS(0),
  MICROSECONDS(1),
  MILLISECONDS(1_000),
  SECONDS(1_000_000),
  MINUTES(60_000_000),
  HOURS(3_600_000_000L);

  private static final int NANOS_PER_MICRO = 1_000;

  private final long unitMicros;

  Precision(long unitMicros) {
    this.unitMicros = unitMicros;
  }

  /**
   * The unit by its name in InfluxDB 1 or 2. An empty name means nanoseconds.
   *
   * @throws DatabaseException 22023 for an unknown name
   */
  public static Precision named(String name) {
    return switch (name) {
      case "", "n", "ns" -> NANOSECONDS;
      case "u", "us" -> MICROSECONDS;
      case "ms" -> MILLISECONDS;
      case "s" -> SECONDS;
      case "m" -> MINUTES;
      case "h" -> HOURS;
      default ->
          throw new DatabaseException(
              SqlState.INVALID_ARGUMENT,
              "the precision \"" + name + "\" is unknown; use ns, us, ms, s, m or h");
    };
  }

  /** A timestamp in microseconds, rounded down. An overflow gives a time that no column takes. */
  long micros(long timestamp) {
    if (this == NANOSECONDS) {
      return Math.floorDiv(timestamp, NANOS_PER_MICRO);
    }
    long bound = Long.MAX_VALUE / unitMicros;
    return Math.clamp(timestamp, -bound, bound) * unitMicros;
  }

  /** The nanoseconds of a timestamp that {@link #micros} leaves out. */
  int extraNanos(long timestamp) {
    return this == NANOSECONDS ? Math.floorMod(timestamp, NANOS_PER_MICRO) : 0;
  }
}

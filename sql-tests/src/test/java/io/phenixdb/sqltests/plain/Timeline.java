package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;

/**
 * Times of one type around a change of the clocks of a zone. A time is a number of the type's
 * smallest units.
 *
 * @param center the time of the change
 */
record Timeline(String type, Scale scale, String zone, long center) {
  /** Clocks change at night, at midnight, by half an hour, or never. */
  static final List<String> ZONES =
      List.of(
          "Europe/Berlin",
          "America/New_York",
          "Atlantic/Azores",
          "America/Santiago",
          "America/Havana",
          "Australia/Lord_Howe",
          "Asia/Kathmandu");

  private static final long MINUTE = 60_000_000;
  private static final long DAY = 1_440 * MINUTE;

  /** How far times spread, and the widths of buckets that suit them. */
  enum Scale {
    HOURS(5, 50, "15 minutes, 20 minutes, 50 minutes, 1 hour, 01:30:00, 2 hours, 3 hours"),
    DAYS(30, 150, "6 hours, 12 hours, 1 day, 1 day, 1 day, 24 hours, 36 hours, 2 days, 1 week"),
    MONTHS(720, 400, "1 week, 30 days, 1 month, 1 month, 2 months, 3 months, 1 year");

    /** Every bucket, and every part of one that a change of clocks cuts off, is as long. */
    private final int stepMinutes;

    private final int steps;
    private final String widths;

    Scale(int stepMinutes, int steps, String widths) {
      this.stepMinutes = stepMinutes;
      this.steps = steps;
      this.widths = widths;
    }
  }

  static Timeline any(Draw draw) {
    return draw.chance(15)
        ? new Timeline(draw.of("smallint", "integer", "bigint"), Scale.HOURS, "UTC", 0)
        : ofMoments(draw);
  }

  static Timeline ofMoments(Draw draw) {
    return of(draw.of("timestamptz", "timestamptz", "timestamptz", "timestamp", "date"), draw);
  }

  static Timeline of(String type, Draw draw) {
    String zone = draw.of(ZONES);
    Instant from =
        Instant.parse("2019-01-01T00:00:00Z").plus(Duration.ofDays(draw.number(0, 1_500)));
    ZoneOffsetTransition change = ZoneId.of(zone).getRules().nextTransition(from);
    long center =
        ChronoUnit.MICROS.between(Instant.EPOCH, change == null ? from : change.getInstant());
    return type.equals("date")
        ? new Timeline(type, Scale.MONTHS, zone, center / DAY)
        : new Timeline(type, draw.of(List.of(Scale.values())), zone, center);
  }

  boolean isOfIntegers() {
    return type.contains("int");
  }

  boolean isOfTimestamps() {
    return type.startsWith("timestamp");
  }

  boolean hasZone() {
    return type.equals("timestamptz");
  }

  String width(Draw draw) {
    return isOfIntegers()
        ? draw.of("1", "7", "10", "25")
        : draw.of(List.of(scale.widths.split(", ", -1)));
  }

  /** The distance at which probes meet every bucket, as SQL. */
  String step() {
    return isOfTimestamps() ? "INTERVAL '" + scale.stepMinutes + " minutes'" : "1";
  }

  /** The smallest distance, as SQL. */
  String unit() {
    return isOfTimestamps() ? "INTERVAL '1 microsecond'" : "1";
  }

  /** A time that is often near the center, and often at or next to the start of a bucket. */
  long time(Draw draw) {
    int steps =
        draw.chance(30) ? scale.steps / 8 : isOfTimestamps() ? scale.steps : scale.steps / 2;
    long step = isOfTimestamps() ? scale.stepMinutes * MINUTE : 1;
    return center + step * draw.number(-steps, steps) + (draw.chance(15) ? draw.number(-1, 1) : 0);
  }

  String text(long time) {
    if (isOfIntegers()) {
      return Long.toString(time);
    } else if (!isOfTimestamps()) {
      return LocalDate.ofEpochDay(time).toString();
    }
    LocalDateTime utc =
        LocalDateTime.ofInstant(Instant.EPOCH.plus(time, ChronoUnit.MICROS), ZoneOffset.UTC);
    return utc.toString().replace('T', ' ') + (hasZone() ? "+00" : "");
  }

  Constant constant(long time) {
    return new Constant(type, text(time));
  }
}

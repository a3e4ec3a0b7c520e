package io.phenixdb.executor.function.json;

import io.phenixdb.executor.value.Errors;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A date, a time or a timestamp in a JSON path. It has a date or a time or both; only values with a
 * time have an offset.
 */
record PathDatetime(
    @Nullable LocalDate date, @Nullable LocalTime time, @Nullable ZoneOffset offset) {
  String typeName() {
    if (time == null) {
      return "date";
    }
    return (date == null ? "time" : "timestamp")
        + (offset == null ? " without" : " with")
        + " time zone";
  }

  /**
   * The order of two values; null if only one has a date.
   *
   * @param zone that of a value without an offset beside one with an offset
   * @throws DatabaseException 0A000 if the zone is needed and null
   */
  @Nullable Integer compare(PathDatetime other, @Nullable ZoneId zone) {
    if ((date == null) != (other.date == null)) {
      return null;
    }
    if (offset == null && other.offset == null) {
      return local().compareTo(other.local());
    }
    OffsetDateTime left = zoned(zone);
    OffsetDateTime right = other.zoned(zone);
    int order = left.toInstant().compareTo(right.toInstant());
    // Equal times of day in different zones are different values, as in PostgreSQL.
    return order != 0 || date != null ? order : left.getOffset().compareTo(right.getOffset());
  }

  private LocalDateTime local() {
    return LocalDateTime.of(
        Objects.requireNonNullElse(date, LocalDate.EPOCH),
        Objects.requireNonNullElse(time, LocalTime.MIDNIGHT));
  }

  OffsetDateTime zoned(@Nullable ZoneId zone) {
    if (offset != null) {
      return local().atOffset(offset);
    }
    if (zone == null) {
      throw Errors.notSupported(
          "a "
              + typeName()
              + " cannot be compared with a value that has a time zone; use the"
              + " functions whose names end in _tz");
    }
    return date == null
        ? local().atOffset(zone.getRules().getOffset(Instant.now()))
        : local().atZone(zone).withLaterOffsetAtOverlap().toOffsetDateTime();
  }

  /** The form of ISO 8601. */
  @Override
  public String toString() {
    return (date == null ? "" : date.toString().replace("+", ""))
        + (date == null || time == null ? "" : "T")
        + (time == null ? "" : DateTimeFormatter.ISO_LOCAL_TIME.format(time))
        + (offset == null ? "" : offset.getId().replace("Z", "+00:00"));
  }
}

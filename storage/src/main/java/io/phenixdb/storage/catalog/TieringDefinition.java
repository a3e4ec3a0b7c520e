package io.phenixdb.storage.catalog;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.runtime.protocol.NotSent;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The TIERING clause of a table: rows move by the age of a timestamp column.
 *
 * @param column ordinal of the DATE or TIMESTAMP column that gives the age
 * @param steps ascending by age; a row belongs to the last step whose age it has reached, or to HOT
 * @param zone the time zone of the clause's author, in which rows move by a column without one;
 *     null for UTC
 */
public record TieringDefinition(int column, List<Step> steps, @NotSent @Nullable String zone) {
  /**
   * The time zone whose clocks are the last to reach a time. A DATE or TIMESTAMP does not say in
   * which zone it was written, so what cannot be undone waits for this one.
   */
  public static final ZoneOffset LAST_ZONE = ZoneOffset.ofHours(-12);

  public TieringDefinition {
    steps = List.copyOf(steps);
  }

  /** The clause over another column. */
  public TieringDefinition on(int otherColumn) {
    return new TieringDefinition(otherColumn, steps, zone);
  }

  /** The zone in which rows move. */
  public ZoneId zoneOfMoves() {
    return zone == null ? ZoneOffset.UTC : ZoneId.of(zone);
  }

  /** The one of some steps that deletes rows, or null. */
  static @Nullable Step retention(List<Step> steps) {
    return steps.isEmpty() || steps.getLast().tier() != null ? null : steps.getLast();
  }

  /** A moment as a column stores it that is written in a zone: days or microseconds since 1970. */
  public static long timeAt(Instant moment, DataType type, ZoneId zone) {
    LocalDateTime local =
        LocalDateTime.ofInstant(
            moment, type.kind() == TypeKind.TIMESTAMP_TZ ? ZoneOffset.UTC : zone);
    return type.kind() == TypeKind.DATE
        ? local.toLocalDate().toEpochDay()
        : ChronoUnit.MICROS.between(LocalDate.EPOCH.atStartOfDay(), local);
  }

  /** Whether a column of a type can give the age of rows. */
  public static boolean givesAge(DataType type) {
    return type.kind() == TypeKind.DATE
        || type.kind() == TypeKind.TIMESTAMP
        || type.kind() == TypeKind.TIMESTAMP_TZ;
  }

  /**
   * One step.
   *
   * @param tier where rows go; null means that they are deleted
   * @param afterMonths months part of the age
   * @param afterMicros microseconds part of the age
   */
  public record Step(@Nullable Tier tier, long afterMonths, long afterMicros) {
    /** The age for comparisons, in which a month has 30 days. */
    public double roughMicros() {
      return afterMonths * 30.0 * 86_400_000_000L + afterMicros;
    }

    /** The moment that has this step's age at another. */
    public Instant before(Instant now) {
      return now.atOffset(ZoneOffset.UTC)
          .minusMonths(afterMonths)
          .minus(afterMicros, ChronoUnit.MICROS)
          .toInstant();
    }
  }
}

package io.phenixdb.executor.operator.series;

import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * Converts between the stored values of a date or timestamp type and local wall-clock microseconds,
 * on which calendar days and weeks are based. Immutable.
 *
 * @param zone whose clock counts for TIMESTAMP WITH TIME ZONE
 */
public record Timeline(DataType type, ZoneId zone) {

  /** Whether values of a type are dates or timestamps. */
  public static boolean holds(DataType type) {
    TypeKind kind = type.kind();
    return kind == TypeKind.DATE || kind == TypeKind.TIMESTAMP || kind == TypeKind.TIMESTAMP_TZ;
  }

  /** The same for a season of whole days; others know no change of clocks. */
  public Timeline forSeason(long seasonMicros) {
    return seasonMicros % DateTimes.MICROS_PER_DAY == 0 ? this : new Timeline(type, ZoneOffset.UTC);
  }

  /** What the clock shows at a stored time. */
  public long clock(long stored) {
    return switch (type.kind()) {
      case DATE -> stored * DateTimes.MICROS_PER_DAY;
      case TIMESTAMP_TZ -> DateTimes.toLocal(stored, zone);
      default -> stored;
    };
  }

  /** The stored time at which the clock shows this much. */
  long stored(long clock) {
    return switch (type.kind()) {
      case DATE -> Math.floorDiv(clock, DateTimes.MICROS_PER_DAY);
      case TIMESTAMP_TZ -> DateTimes.toUtc(clock, zone);
      default -> clock;
    };
  }
}

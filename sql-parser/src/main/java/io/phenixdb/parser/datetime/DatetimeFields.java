package io.phenixdb.parser.datetime;

import java.time.LocalDate;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a date, time or timestamp, before a session's clock and time zone are applied.
 *
 * @param word stands in the place of the date
 * @param timeMicros since midnight, up to and including 24:00; null when the text has no time
 * @param zoneName an abbreviation or a region, in lower case; it has not been looked up
 */
public record DatetimeFields(
    @Nullable Word word,
    @Nullable LocalDate date,
    @Nullable Long timeMicros,
    @Nullable ZoneOffset offset,
    @Nullable String zoneName) {

  /** The special values. */
  public enum Word {
    EPOCH,
    INFINITY,
    NEGATIVE_INFINITY,
    NOW,
    TODAY,
    TOMORROW,
    YESTERDAY
  }

  /** Whether the value depends on the current time. */
  public boolean isRelative() {
    return word == Word.NOW
        || word == Word.TODAY
        || word == Word.TOMORROW
        || word == Word.YESTERDAY;
  }
}

package io.phenixdb.storage.transaction.journal;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import net.openhft.chronicle.core.time.TimeProvider;

/**
 * Decides which day's file of a queue takes the next entry. Written by one thread at a time, read
 * by any.
 *
 * <p>Entries are read file by file, so their order is that of the files, and it must be the one in
 * which they were written, whatever the clock said: a new file begins when the clock shows another
 * day than it did for the last one, but never before a file that is there. After the clock was
 * wrong for a while the names run ahead of the calendar.
 */
final class QueueDays implements TimeProvider {
  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("yyyyMMdd'F.cq4'", Locale.ROOT);

  private final Clock clock;
  private long clockDay;
  private volatile long day;

  /**
   * The days of a queue.
   *
   * @param newest number of the newest file's day since 1970, or -1 when there is none
   * @param ended whether that file takes no more entries
   */
  QueueDays(Clock clock, long newest, boolean ended) {
    this.clock = clock;
    this.clockDay = clockDay(clock);
    this.day = Math.max(ended ? newest + 1 : newest, clockDay);
  }

  private static long clockDay(Clock clock) {
    return Math.max(0, Math.floorDiv(clock.millis(), DAY_MILLIS));
  }

  /** Called before an entry is written. */
  void beforeEntry() {
    long now = clockDay(clock);
    if (now != clockDay) {
      clockDay = now;
      day = Math.max(day + 1, now);
    }
  }

  /** The day whose file takes entries. */
  long day() {
    return day;
  }

  /** The name of a day's file, as Chronicle gives it. */
  static String fileName(long day) {
    return NAME.format(Instant.ofEpochMilli(day * DAY_MILLIS).atOffset(ZoneOffset.UTC));
  }

  /** The day of a file. */
  static long dayOf(String fileName) {
    return LocalDate.parse(fileName, NAME).toEpochDay();
  }

  /** What Chronicle takes for the time. */
  @Override
  public long currentTimeMillis() {
    return day * DAY_MILLIS;
  }
}

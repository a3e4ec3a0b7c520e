package io.phenixdb.storage.table.state;

import io.phenixdb.storage.log.effects.CommitTimestamp;
import java.time.Clock;
import java.time.Instant;

/**
 * The hybrid logical clock that numbers commits, as {@link CommitTimestamp} says. It never runs
 * backwards: it starts above the last commit that was recovered. Guarded by the sequencer.
 */
public final class TimestampSource {
  private final Clock clock;
  private volatile long last;

  /** A source over a wall clock. */
  public TimestampSource(Clock clock) {
    this.clock = clock;
  }

  /** A timestamp above all before it. */
  public long next() {
    last = Math.max(last + 1, clock.millis() << CommitTimestamp.COUNTER_BITS);
    return last;
  }

  /**
   * A timestamp above all before it, in a microsecond of its own: later than that of each timestamp
   * before it, and, unless the clock was set back, than what the clock showed before.
   */
  public long nextMoment() {
    Instant now = clock.instant();
    long micros = now.getEpochSecond() * 1_000_000 + now.getNano() / 1000;
    last = CommitTimestamp.ofMicros(Math.max(CommitTimestamp.micros(last) + 1, micros));
    return last;
  }

  /** The greatest timestamp so far. Any thread may ask. */
  public long last() {
    return last;
  }

  /** Continues above a timestamp. */
  public void startAbove(long timestamp) {
    last = Math.max(last, timestamp);
  }

  /** The time of the wall clock or, if that is later, of the last commit, in microseconds. */
  public synchronized long nowMicros() {
    return Math.max(clock.millis() * 1_000, CommitTimestamp.micros(last));
  }
}

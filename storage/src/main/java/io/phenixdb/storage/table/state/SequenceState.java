package io.phenixdb.storage.table.state;

import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.engine.SequencePlace;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitEffects.SequenceAdvance;
import io.phenixdb.storage.log.effects.CommitEffects.SequenceAdvance.Origin;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The runtime state of a sequence. Values come from a range whose end, the ceiling, is already
 * logged, so a crash skips the rest of the range and never repeats a value. Thread-safe.
 */
public final class SequenceState {
  /** Values that are reserved beyond those asked for. */
  private static final int RESERVE = 128;

  private final SequenceDefinition definition;
  private final Log log;
  private Place next;
  private Place ceiling;

  /** How the sequence came to the next value; null if that is unknown. */
  private @Nullable Origin origin = Origin.SET;

  /** Logs the value at which a sequence resumes after a crash. */
  @FunctionalInterface
  public interface Log {
    /** Completes once that is as durable as a commit. */
    CompletableFuture<?> write(SequenceAdvance ceiling);
  }

  /** A place in the sequence: its next value, or none. */
  private record Place(long value, boolean exhausted) {}

  /**
   * A sequence at its start.
   *
   * @param log writes a ceiling to the log; called before values below it are handed out
   */
  public SequenceState(SequenceDefinition definition, Log log) {
    this.definition = definition;
    this.log = log;
    this.next = new Place(definition.start(), false);
    this.ceiling = next;
  }

  /** The sequence. */
  public SequenceDefinition definition() {
    return definition;
  }

  /** Where it stands. */
  public synchronized SequenceAdvance position() {
    return new SequenceAdvance(definition.id(), next.value(), next.exhausted(), origin);
  }

  /** The value that it gave last, or the one that comes first. */
  public synchronized SequencePlace place() {
    if (next.exhausted()) {
      return new SequencePlace(next.value(), true);
    }
    long before = next.value() - definition.increment();
    boolean given =
        origin != null
            ? origin == Origin.STEP
            : next.value() != definition.start()
                && before >= definition.minValue()
                && before <= definition.maxValue();
    return new SequencePlace(given ? before : next.value(), given);
  }

  /** The value at which it resumes after a crash. */
  public synchronized SequenceAdvance ceiling() {
    return new SequenceAdvance(
        definition.id(),
        ceiling.value(),
        ceiling.exhausted(),
        ceiling.equals(next) ? origin : null);
  }

  /**
   * Lets a changed sequence continue where this one is. Another increment counts from the last
   * value, if that is known. A replay of the log continues at the ceiling, and so repeats none.
   */
  synchronized void handOver(SequenceState changed) {
    copyTo(changed);
    renew();
  }

  /** Positions a sequence that no other thread uses yet after the values of this one. */
  public synchronized SequenceState copyTo(SequenceState changed) {
    changed.next =
        origin == Origin.STEP ? changed.forward(new Place(place().value(), false), 1) : next;
    changed.ceiling = changed.definition.countsLike(definition) ? ceiling : changed.next;
    changed.origin = origin;
    return changed;
  }

  /** Learns the origin from the private copy whose position a commit has stored. */
  public synchronized void follow(SequenceState committed) {
    if (next.equals(committed.next)) {
      origin = committed.origin;
    }
  }

  /** Resumes at a position from the log or the manifest. */
  public synchronized void restore(SequenceAdvance advance) {
    next = new Place(advance.next(), advance.exhausted());
    ceiling = next;
    origin = advance.origin();
  }

  /**
   * Continues after all values that may have been handed out, whether the log knows of their
   * ceiling or not: the next one writes a new ceiling.
   */
  synchronized void renew() {
    origin = next.equals(ceiling) ? origin : null;
    next = ceiling;
  }

  /**
   * Takes consecutive values.
   *
   * @return the first of them
   * @throws DatabaseException 2200H when there are not this many left
   */
  public synchronized long take(int count) {
    if (count < 1) {
      throw new IllegalArgumentException(count + " values of a sequence");
    }
    if (remaining(next) < count && definition.cycle()) {
      boolean up = definition.increment() > 0;
      next = new Place(up ? definition.minValue() : definition.maxValue(), false);
      ceiling = next;
    }
    if (remaining(next) < count) {
      throw new DatabaseException(
          SqlState.SEQUENCE_LIMIT_EXCEEDED,
          "sequence "
              + definition.name()
              + " has no "
              + count
              + " values left before its limit "
              + (definition.increment() > 0 ? definition.maxValue() : definition.minValue()));
    }
    long first = next.value();
    moveTo(forward(next, count));

    return first;
  }

  /** Advances past a value, unless it is already past it. */
  public synchronized void advanceBeyond(long value) {
    boolean up = definition.increment() > 0;
    boolean beyond = up ? value >= next.value() : value <= next.value();
    boolean within = value <= definition.maxValue() && value >= definition.minValue();
    if (!next.exhausted() && beyond && within) {
      moveTo(forward(new Place(value, false), 1));
    }
  }

  /**
   * Continues at a value, or after it; returns when that is as durable as a commit.
   *
   * @throws DatabaseException 22003 outside of the bounds
   */
  public void set(long value, boolean taken) {
    try {
      move(value, taken).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof DatabaseException failure ? failure : e;
    }
  }

  private synchronized CompletableFuture<?> move(long value, boolean taken) {
    if (value < definition.minValue() || value > definition.maxValue()) {
      throw new DatabaseException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          value
              + " is out of bounds for sequence "
              + definition.name()
              + " ("
              + definition.minValue()
              + " to "
              + definition.maxValue()
              + ")");
    }
    Place place = new Place(value, false);
    next = taken ? forward(place, 1) : place;
    origin = taken ? Origin.STEP : Origin.SET;
    ceiling = next;
    return log.write(ceiling());
  }

  private void moveTo(Place place) {
    if (isBeyondCeiling(place)) {
      Place reserved = forward(place, (int) Math.min(RESERVE, remaining(place)));
      // Not waited for: a commit that uses the values comes later in the log and waits for both.
      // A log that is only read throws, and nothing has moved.
      var unused =
          log.write(new SequenceAdvance(definition.id(), reserved.value(), reserved.exhausted()));
      ceiling = reserved;
    }
    next = place;
    origin = Origin.STEP;
  }

  private boolean isBeyondCeiling(Place place) {
    if (ceiling.exhausted()) {
      return false;
    }
    return place.exhausted()
        || (definition.increment() > 0
            ? place.value() > ceiling.value()
            : place.value() < ceiling.value());
  }

  /** Values from a place to the limit, capped at the largest int. */
  private long remaining(Place place) {
    if (place.exhausted()) {
      return 0;
    }
    long increment = definition.increment();
    long limit = increment > 0 ? definition.maxValue() : definition.minValue();
    long low = increment > 0 ? place.value() : limit;
    long high = increment > 0 ? limit : place.value();
    if (low > high) {
      return 0;
    }
    // The distance, the size of a step and their quotient may each need all 64 bits.
    long steps = Long.divideUnsigned(high - low, increment > 0 ? increment : -increment);
    return Long.compareUnsigned(steps, Integer.MAX_VALUE) < 0 ? steps + 1 : Integer.MAX_VALUE;
  }

  private Place forward(Place place, int count) {
    if (count == 0) {
      return place;
    }
    if (remaining(place) > count) {
      return new Place(place.value() + definition.increment() * count, false);
    }
    return new Place(place.value(), true);
  }
}

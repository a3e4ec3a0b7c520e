package io.phenixdb.executor.operator;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The values that a session took from sequences last, for {@code currval} and {@code lastval}. A
 * rollback does not take them back. Thread-safe.
 */
public final class SequenceValues {
  private final Map<Long, Long> values = new HashMap<>();
  private long lastSequence;

  /** Notes a value, the last of those taken together. */
  synchronized void taken(long sequenceId, long value) {
    values.put(sequenceId, value);
    lastSequence = sequenceId;
  }

  /** The value that was taken last from a sequence. */
  public record Taken(long sequenceId, long value) {}

  /** All values, the one of {@code lastval} last. */
  public synchronized List<Taken> all() {
    return values.entrySet().stream()
        .map(entry -> new Taken(entry.getKey(), entry.getValue()))
        .sorted(Comparator.comparing(taken -> taken.sequenceId() == lastSequence))
        .toList();
  }

  /** Puts what {@link #all} gave in another session in place of the own values. */
  public synchronized void replace(List<Taken> others) {
    forget();
    others.forEach(other -> taken(other.sequenceId(), other.value()));
  }

  /** As if no value had been taken. */
  public synchronized void forget() {
    values.clear();
    lastSequence = 0;
  }

  /** The value taken from a sequence last; 55000 when there was none. */
  synchronized long current(long sequenceId) {
    Long value = values.get(sequenceId);
    if (value == null) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "this session has not taken a value from the sequence yet; call nextval first");
    }
    return value;
  }

  /** The value taken last from any sequence; 55000 when there was none, or it is gone. */
  synchronized long last(Catalog catalog) {
    return current(catalog.sequence(lastSequence) == null ? 0 : lastSequence);
  }
}

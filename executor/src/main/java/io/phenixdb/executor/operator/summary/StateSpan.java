package io.phenixdb.executor.operator.summary;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A series of states from its first point to its last. A state holds until the next point.
 *
 * @param durations the positive time in each state, in microseconds; not to be changed
 */
public record StateSpan(
    long firstMicros,
    long lastMicros,
    String firstState,
    String lastState,
    SortedMap<String, Long> durations)
    implements Span {

  /** Adds the time between two moments to that of a state; 22008 if no interval holds the sum. */
  static void add(SortedMap<String, Long> durations, String state, long fromMicros, long toMicros) {
    try {
      if (toMicros > fromMicros) {
        durations.merge(state, Math.subtractExact(toMicros, fromMicros), Math::addExact);
      }
    } catch (ArithmeticException e) {
      throw Errors.datetimeOverflow(DataType.INTERVAL);
    }
  }

  /** The memory that an entry for a state takes. */
  static long sizeBytes(String state) {
    return 112 + 2L * state.length();
  }

  @Override
  public long sizeBytes() {
    return sizeBytes(firstState)
        + sizeBytes(lastState)
        + durations.keySet().stream().mapToLong(StateSpan::sizeBytes).sum();
  }

  @Override
  public SummaryKind kind() {
    return SummaryKind.STATES;
  }

  @Override
  public Span then(Span later) {
    requireBefore(later);
    StateSpan next = (StateSpan) later;
    SortedMap<String, Long> all = new TreeMap<>(durations);
    add(all, lastState, lastMicros, next.firstMicros);
    next.durations.forEach((state, micros) -> add(all, state, 0, micros));
    return new StateSpan(firstMicros, next.lastMicros, firstState, next.lastState, all);
  }

  /** The microseconds in a state between the first point and the last. */
  public long microsIn(String state) {
    return durations.getOrDefault(state, 0L);
  }

  /** The microseconds in a state in a whole bucket, whose start has the last state before it. */
  public long microsIn(String state, Bucket bucket, @Nullable StateSpan previous) {
    requireIn(bucket, previous, null);
    SortedMap<String, Long> all = new TreeMap<>(durations);
    if (previous != null) {
      add(all, previous.lastState, bucket.startMicros(), firstMicros);
    }
    add(all, lastState, lastMicros, bucket.endMicros());
    return all.getOrDefault(state, 0L);
  }

  @Override
  public void write(ByteWriter out) {
    out.putLongs(new long[] {firstMicros, lastMicros}, 0, 2);
    out.putString(firstState);
    out.putString(lastState);
    out.putVarLong(durations.size());
    durations.forEach((state, micros) -> {
      out.putString(state);
      out.putVarLong(micros);
    });
  }

  static StateSpan read(ByteReader in) {
    long[] times = in.getLongs(2);
    SummaryKind.check(times[0] <= times[1]);
    String first = in.getString();
    String last = in.getString();
    SortedMap<String, Long> durations = new TreeMap<>();
    for (int left = in.getCount(2); left > 0; left--) {
      String state = in.getString();
      long micros = in.getVarLong();
      SummaryKind.check(micros > 0 && durations.put(state, micros) == null);
    }
    return new StateSpan(times[0], times[1], first, last, durations);
  }
}

package io.phenixdb.executor.operator.summary;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.codec.ByteWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The states of one series, which are kept until they are written as a {@link StateSpan}. */
public final class StatePoints implements Summary {
  /** The value of a point is the position of its state in {@link #states}. */
  private final SeriesPoints points = new SeriesPoints();

  private final List<String> states = new ArrayList<>();
  private final Map<String, Integer> positions = new HashMap<>();
  private long stateBytes;

  /** Adds a state that holds from a time on, in microseconds since 1970. */
  public void add(long micros, String state) {
    if (positions.putIfAbsent(state, states.size()) == null) {
      states.add(state);
      stateBytes += StateSpan.sizeBytes(state);
    }
    points.add(micros, positions.getOrDefault(state, 0));
  }

  private String state(int point) {
    return states.get((int) points.value(point));
  }

  @Override
  public SummaryKind kind() {
    return SummaryKind.STATES;
  }

  @Override
  public void merge(Summary summary) {
    StatePoints other = (StatePoints) summary;
    for (int i = 0; i < other.points.size(); i++) {
      add(other.points.time(i), other.state(i));
    }
  }

  @Override
  public void write(ByteWriter out) {
    points.sort();
    int last = points.size() - 1;
    SortedMap<String, Long> durations = new TreeMap<>();
    for (int i = 0; i < last; i++) {
      if (points.time(i) == points.time(i + 1) && !state(i).equals(state(i + 1))) {
        throw Errors.invalidArgument(
            "STATE_AGG has two states for one time; take the rows of one series at a time, by GROUP BY");
      }
      StateSpan.add(durations, state(i), points.time(i), points.time(i + 1));
    }
    new StateSpan(points.time(0), points.time(last), state(0), state(last), durations).write(out);
  }

  @Override
  public long sizeBytes() {
    return points.sizeBytes() + stateBytes;
  }
}

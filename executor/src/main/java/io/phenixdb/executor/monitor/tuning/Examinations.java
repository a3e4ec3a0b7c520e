package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.executor.monitor.workload.TrackedStatement;
import io.phenixdb.planner.advisor.Footprint;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the tuner plans a statement again. The pause doubles while the statement keeps its
 * indexes and its time, so that a steady workload costs next to nothing. Not thread-safe.
 */
final class Examinations {
  private static final long FIRST_PAUSE_MILLIS = 5_000;
  private static final long LONGEST_PAUSE_MILLIS = 3_600_000;
  private static final double MUCH_SLOWER = 2;

  private final Map<TrackedStatement, Examined> examined = new WeakHashMap<>();

  private record Examined(Footprint footprint, double meanNanos, long atMillis, long pauseMillis) {}

  boolean isDue(Activity activity, long nowMillis) {
    Examined last = unchanged(activity);
    return last == null || nowMillis - last.atMillis() >= last.pauseMillis();
  }

  void note(Activity activity, long nowMillis) {
    Examined last = unchanged(activity);
    long pause =
        last == null ? FIRST_PAUSE_MILLIS : Math.min(LONGEST_PAUSE_MILLIS, 2 * last.pauseMillis());
    examined.put(
        activity.statement(),
        new Examined(activity.footprint(), activity.counters().meanNanos(), nowMillis, pause));
  }

  /** Makes a statement due at once. */
  void forget(TrackedStatement statement) {
    examined.remove(statement);
  }

  private @Nullable Examined unchanged(Activity activity) {
    Examined last = examined.get(activity.statement());
    return last != null
            && last.footprint().equals(activity.footprint())
            && activity.counters().meanNanos() < MUCH_SLOWER * last.meanNanos()
        ? last
        : null;
  }
}

package io.phenixdb.cluster;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Log entries that must be retained for nodes that copy the database or wait to be added. {@link
 * LogReservation} renews these reservations. Thread-safe.
 */
final class EntriesInUse {
  private static final long VALID_NANOS = 30_000_000_000L;

  private final Map<String, Need> needs = new ConcurrentHashMap<>();

  private record Need(long index, long toldNanos) {}

  /** A node needs all entries from one on. */
  void need(String node, long index) {
    needs.put(node, new Need(index, System.nanoTime()));
  }

  /** The first that is needed, or {@link Long#MAX_VALUE}. */
  long first() {
    long now = System.nanoTime();
    needs.values().removeIf(need -> now - need.toldNanos() > VALID_NANOS);
    return needs.values().stream().mapToLong(Need::index).min().orElse(Long.MAX_VALUE);
  }
}

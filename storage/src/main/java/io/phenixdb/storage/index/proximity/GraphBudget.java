package io.phenixdb.storage.index.proximity;

import java.util.HashMap;
import java.util.Map;

/** The heap that the proximity graphs of a database may take together. Thread-safe. */
public final class GraphBudget {
  private final long limitBytes;
  private final Map<ProximityIndex, Long> reserved = new HashMap<>();
  private long reservedBytes;

  /** A budget of so many bytes. */
  public GraphBudget(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  /** A budget of a quarter of this JVM's heap. */
  public static GraphBudget ofHeap() {
    return new GraphBudget(Runtime.getRuntime().maxMemory() / 4);
  }

  /** Whether a graph may have this size, given the reservations of the others. */
  synchronized boolean allows(ProximityIndex owner, long bytes) {
    return reservedBytes - reserved.getOrDefault(owner, 0L) + bytes <= limitBytes;
  }

  /** Replaces the reservation of a graph; 0 releases it. */
  synchronized void reserve(ProximityIndex owner, long bytes) {
    Long before = bytes == 0 ? reserved.remove(owner) : reserved.put(owner, bytes);
    reservedBytes += bytes - (before == null ? 0 : before);
  }
}

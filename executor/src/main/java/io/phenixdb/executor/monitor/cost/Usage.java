package io.phenixdb.executor.monitor.cost;

import java.util.Collection;

/**
 * The current storage use, and the average resource use of statements since their statistics were
 * reset.
 *
 * @param cores CPU time per elapsed time
 */
public record Usage(
    long memoryBytes, long diskBytes, long objectBytes, double requestsPerHour, double cores) {

  /** Nothing. */
  public static final Usage NONE = new Usage(0, 0, 0, 0, 0);

  /** The sum of some usages. */
  public static Usage sum(Collection<Usage> all) {
    return all.stream().reduce(NONE, Usage::plus);
  }

  Usage plus(Usage other) {
    return new Usage(
        memoryBytes + other.memoryBytes,
        diskBytes + other.diskBytes,
        objectBytes + other.objectBytes,
        requestsPerHour + other.requestsPerHour,
        cores + other.cores);
  }

  Usage times(double share) {
    return new Usage(
        Math.round(memoryBytes * share),
        Math.round(diskBytes * share),
        Math.round(objectBytes * share),
        requestsPerHour * share,
        cores * share);
  }

  /** The bytes in all places. */
  public long bytes() {
    return memoryBytes + diskBytes + objectBytes;
  }
}

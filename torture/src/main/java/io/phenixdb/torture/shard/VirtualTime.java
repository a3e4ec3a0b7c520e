package io.phenixdb.torture.shard;

import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * A discrete-event clock. Events of the same moment run in the order of their creation. Confined to
 * one thread.
 */
final class VirtualTime {
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(
          Comparator.comparingDouble(Event::micros).thenComparingLong(Event::number));
  private double nowMicros;
  private long created;

  private record Event(double micros, long number, Runnable action) {}

  double nowMicros() {
    return nowMicros;
  }

  void after(double micros, Runnable action) {
    events.add(new Event(nowMicros + micros, created++, action));
  }

  /** Runs events until none is left. */
  void run() {
    while (events.poll() instanceof Event next) {
      nowMicros = next.micros();
      next.action().run();
    }
  }
}

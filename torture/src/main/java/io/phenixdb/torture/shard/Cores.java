package io.phenixdb.torture.shard;

import java.util.Collections;
import java.util.PriorityQueue;

/**
 * The processors of a simulated machine, which serve work in the order of its arrival. Confined to
 * one thread.
 */
final class Cores {
  private static final double MIN_SPEED = 0.05;

  private final VirtualTime time;
  private final PriorityQueue<Double> freeAtMicros;
  private final double speed;

  /** Some cores, of which background work takes a part. */
  Cores(VirtualTime time, double cores, double backgroundCores) {
    int count = (int) Math.ceil(cores);
    this.time = time;
    this.freeAtMicros = new PriorityQueue<>(Collections.nCopies(count, 0.0));
    this.speed = Math.max(MIN_SPEED, (cores - backgroundCores) / count);
  }

  void work(double micros, Runnable then) {
    double end = Math.max(time.nowMicros(), freeAtMicros.remove()) + micros / speed;
    freeAtMicros.add(end);
    time.after(end - time.nowMicros(), then);
  }
}

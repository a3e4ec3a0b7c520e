package io.phenixdb.benchmarks.measure;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * An open-loop load generator. Latency is measured from each operation's scheduled start, which
 * avoids coordinated omission.
 *
 * @param perSecond operations of all threads together
 * @param warmupMillis before times are taken
 * @param measuredMillis while they are
 */
public record OpenLoop(double perSecond, long warmupMillis, long measuredMillis) {

  /**
   * Runs each operation on a virtual thread of its own, all equally often and evenly spread.
   *
   * @throws Exception what an operation threw
   */
  public Latencies measure(List<? extends Operation> operations) throws Exception {
    long intervalNanos = (long) (TimeUnit.SECONDS.toNanos(1) * operations.size() / perSecond);
    long begin = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(warmupMillis);
    long end = begin + TimeUnit.MILLISECONDS.toNanos(measuredMillis);
    List<Future<long[]>> running = new ArrayList<>();
    List<long[]> times = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < operations.size(); i++) {
        Operation operation = operations.get(i);
        long first = System.nanoTime() + intervalNanos * i / operations.size();
        Callable<long[]> loop = () -> run(operation, first, intervalNanos, begin, end);
        running.add(threads.submit(loop));
      }
      for (Future<long[]> future : running) {
        times.add(future.get());
      }
    }
    return Latencies.of(times);
  }

  /**
   * Runs one operation again and again on the calling thread.
   *
   * @param first when it is due first, as {@code System.nanoTime} tells it
   * @param begin from when on times are taken
   * @return the nanoseconds that each took from its due time on
   */
  public static long[] run(
      Operation operation, long first, long intervalNanos, long begin, long end) throws Exception {
    long[] nanos = new long[64];
    int count = 0;
    for (long due = first; due - end < 0; due += intervalNanos) {
      for (long wait = due - System.nanoTime(); wait > 0; wait = due - System.nanoTime()) {
        LockSupport.parkNanos(wait);
      }
      operation.run();
      if (due - begin >= 0) {
        if (count == nanos.length) {
          nanos = Arrays.copyOf(nanos, count * 2);
        }
        nanos[count++] = System.nanoTime() - due;
      }
    }
    return Arrays.copyOf(nanos, count);
  }
}

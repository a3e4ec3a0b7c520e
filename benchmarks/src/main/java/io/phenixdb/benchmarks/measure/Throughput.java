package io.phenixdb.benchmarks.measure;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * How often operations were done in a second.
 *
 * @param perSecond of all threads together, by the clock on the wall
 * @param cpuMicros CPU time of the calling threads an operation: what the engine's own threads use
 *     is not in it
 */
public record Throughput(Summary perSecond, Summary cpuMicros) {

  /** The operations of a thread between two reads of the clock. */
  private static final int CLOCK_STRIDE = 8;

  private static final int MOST_WARM_UPS = 5;
  private static final double IDLE_COMPILER_SHARE = 0.25;

  private record Sample(long operations, double seconds, double cpuSeconds) {}

  /**
   * Runs each operation on a thread of its own, first to warm up, then for each sample.
   *
   * @throws Exception what an operation threw
   */
  public static Throughput measure(List<? extends Operation> operations, Sampling sampling)
      throws Exception {
    return measure(operations, sampling, () -> {});
  }

  /** The same, with an action between the warm-up and the first sample. */
  static Throughput measure(
      List<? extends Operation> operations, Sampling sampling, Runnable afterWarmUp)
      throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(operations.size())) {
      warmUp(threads, operations, sampling.warmupMillis());
      afterWarmUp.run();
      double[] perSecond = new double[sampling.samples()];
      double[] cpuMicros = new double[sampling.samples()];
      for (int i = 0; i < sampling.samples(); i++) {
        Sample sample = sample(threads, operations, sampling.sampleMillis());
        perSecond[i] = sample.operations / sample.seconds;
        cpuMicros[i] = sample.cpuSeconds * 1e6 / sample.operations;
      }
      return new Throughput(Summary.of(perSecond), Summary.of(cpuMicros));
    }
  }

  /**
   * Continues while this JVM still compiles, which takes several times as long on a slow machine.
   */
  private static void warmUp(
      ExecutorService threads, List<? extends Operation> operations, long millis) throws Exception {
    CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
    for (int i = 0; i < MOST_WARM_UPS; i++) {
      long before = compilers.getTotalCompilationTime();
      sample(threads, operations, millis);
      if (compilers.getTotalCompilationTime() - before < millis * IDLE_COMPILER_SHARE) {
        return;
      }
    }
  }

  private static Sample sample(
      ExecutorService threads, List<? extends Operation> operations, long millis) throws Exception {
    CyclicBarrier start = new CyclicBarrier(operations.size());
    List<Callable<Sample>> tasks = new ArrayList<>();
    for (Operation operation : operations) {
      tasks.add(() -> {
        start.await();
        return loop(operation, millis * 1_000_000);
      });
    }
    long count = 0;
    double seconds = 0;
    double cpuSeconds = 0;
    for (Future<Sample> future : threads.invokeAll(tasks)) {
      Sample sample = result(future);
      count += sample.operations;
      seconds = Math.max(seconds, sample.seconds);
      cpuSeconds += sample.cpuSeconds;
    }
    return new Sample(count, seconds, cpuSeconds);
  }

  private static Sample result(Future<Sample> future) throws Exception {
    try {
      return future.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Exception cause) {
        throw cause;
      }
      throw e;
    }
  }

  private static Sample loop(Operation operation, long nanos) throws Exception {
    long cpuStart = threadCpuNanos();
    long start = System.nanoTime();
    long operations = 0;
    long elapsed;
    do {
      for (int i = 0; i < CLOCK_STRIDE; i++) {
        operation.run();
      }
      operations += CLOCK_STRIDE;
      elapsed = System.nanoTime() - start;
    } while (elapsed < nanos);
    return new Sample(operations, elapsed / 1e9, (threadCpuNanos() - cpuStart) / 1e9);
  }

  /** CPU time of the calling thread. */
  static long threadCpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}

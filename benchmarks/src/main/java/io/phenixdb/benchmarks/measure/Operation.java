package io.phenixdb.benchmarks.measure;

/** The operation that a benchmark repeats and times. Confined to one thread. */
@FunctionalInterface
public interface Operation {

  /** Does it once, and fails when the answer is wrong. */
  void run() throws Exception;
}

package io.phenixdb.executor.operator.sort;

import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Runs a task for each number below a count, and returns when all have ended. */
@FunctionalInterface
interface Tasks {
  /** Runs them in turn on the calling thread. */
  Tasks IN_TURN = (count, task) -> IntStream.range(0, count).forEach(task);

  void run(int count, IntConsumer task);
}

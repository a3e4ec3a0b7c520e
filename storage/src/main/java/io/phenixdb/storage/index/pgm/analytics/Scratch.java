package io.phenixdb.storage.index.pgm.analytics;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Working memory that the tasks of a computation leave to each other: there is as much of it as
 * threads work at the same time. Thread-safe.
 */
final class Scratch<T> {
  private final ConcurrentLinkedQueue<T> idle = new ConcurrentLinkedQueue<>();
  private final Supplier<T> make;

  Scratch(Supplier<T> make) {
    this.make = make;
  }

  /** Lends memory to a task, which leaves it as it found it. */
  void lend(Consumer<T> task) {
    T memory = idle.poll();
    if (memory == null) {
      memory = make.get();
    }
    task.accept(memory);
    idle.add(memory);
  }

  /** Everything that was made; no task runs any more. */
  Iterable<T> all() {
    return idle;
  }
}

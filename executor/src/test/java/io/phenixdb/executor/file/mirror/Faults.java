package io.phenixdb.executor.file.mirror;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.ForwardingDisk;
import io.phenixdb.storage.runtime.file.LocalDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Ends the work on a mirror at one of its steps, before or after what that step does. */
final class Faults {
  private int left = Integer.MAX_VALUE;
  private boolean isDoneFirst;

  /**
   * Chooses the step.
   *
   * @param steps that still succeed
   * @param doneFirst whether the one that fails has its effect
   */
  void failAfter(int steps, boolean doneFirst) {
    left = steps;
    isDoneFirst = doneFirst;
  }

  void end() {
    left = Integer.MAX_VALUE;
  }

  /** Does a step, unless it is the one that fails; those behind it fail too. */
  <T> T step(Supplier<T> step) {
    boolean fails = left-- <= 0;
    if (!fails || (isDoneFirst && left == -1)) {
      T result = step.get();
      if (!fails) {
        return result;
      }
    }
    throw new DatabaseException(SqlState.IO_ERROR, "a fault of the test");
  }

  void run(Runnable step) {
    var unused =
        step(() -> {
          step.run();
          return true;
        });
  }

  /** A local disk whose changes are steps. */
  Disk disk() {
    return new ForwardingDisk(new LocalDisk()) {
      @Override
      public void rename(Path from, Path to) {
        run(() -> io(() -> super.rename(from, to)));
      }

      @Override
      public void delete(Path file) {
        run(() -> io(() -> super.delete(file)));
      }
    };
  }

  private interface Change {
    void make() throws IOException;
  }

  private static void io(Change change) {
    try {
      change.make();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}

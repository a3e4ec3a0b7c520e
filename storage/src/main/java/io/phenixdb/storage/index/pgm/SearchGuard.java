package io.phenixdb.storage.index.pgm;

import io.phenixdb.storage.index.vector.SearchCancellation;
import java.util.function.IntConsumer;

/**
 * Provides cancellation, memory accounting and worker threads to a long graph computation. Used by
 * the computation's thread; the tasks of {@link #inParallel} may call {@link #check}.
 */
public interface SearchGuard {
  /** Ends with the interruption of the thread alone, counts no memory and gives no help. */
  SearchGuard NONE =
      new SearchGuard() {
        @Override
        public void check() {
          SearchCancellation.check();
        }

        @Override
        public void hold(long bytes) {}
      };

  /**
   * Asked every some thousand steps.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 57014 when the computation must stop
   */
  void check();

  /**
   * Reports the total bytes that the computation holds; 0 at its end.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 53200 when that is too much
   */
  void hold(long bytes);

  /**
   * Tells how far the computation is, for those who watch it.
   *
   * @param total what {@code done} will be at the end, or -1 when unknown
   */
  default void progress(long done, long total) {}

  /** How many threads work at the same time at most. */
  default int parallelism() {
    return 1;
  }

  /**
   * Runs a task once for each number below {@code count}, on several threads where there are any,
   * and returns when all have ended. Tasks are to be short, some milliseconds, for the computation
   * stops between them; what they write must not depend on which of them runs first.
   */
  default void inParallel(int count, IntConsumer task) {
    for (int i = 0; i < count; i++) {
      check();
      task.accept(i);
    }
  }
}

package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.engine.spi.IndexBuildWait;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import io.phenixdb.storage.runtime.schedule.Waiting;
import io.phenixdb.storage.table.state.IndexFollowers;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The wait for the background to arrange the vectors of a new index. */
record IndexBuildWaiter(IndexFollowers followers, Scheduler background, LongSupplier failureCount) {
  /** The task that maintains indexes. */
  static final String TASK = "indexes";

  private static final long PAUSE_MILLIS = 10;

  /** See {@link io.phenixdb.storage.engine.StorageEngine#awaitArranged}. */
  void await(long indexId, IndexBuildWait wait) {
    DerivedIndex index = followers.find(indexId);
    long total = index == null ? 0 : index.info().entries();
    long failures = failureCount.getAsLong();
    // Not until nothing waits: writers may be faster than the index.
    for (VectorIndexStatus status = building(indexId);
        status != null && status.inStructure() < total;
        status = building(indexId)) {
      if (!background.isRunning()
          || failureCount.getAsLong() > failures
          || !wait.goesOn(status.inStructure(), total)) {
        return;
      }
      background.hurry(TASK);
      try (Waiting _ = Waiting.begin()) {
        Thread.sleep(PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private @Nullable VectorIndexStatus building(long indexId) {
    DerivedIndex index = followers.find(indexId);
    VectorIndexStatus status = index == null ? null : index.info().vectors();
    return status != null && status.state() == VectorIndexStatus.State.BUILDING ? status : null;
  }
}

package io.phenixdb.storage.engine;

import io.phenixdb.storage.engine.report.ClusteringAdvice;
import io.phenixdb.storage.engine.report.ClusteringTrial;
import io.phenixdb.storage.engine.report.ColumnProfile;
import io.phenixdb.storage.engine.report.UnreadData;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The segments and vector indexes that one engine keeps for a table. Nothing here changes the
 * table's rows, or counts as a read of them. An instance serves one task. Thread-safe.
 */
public interface TableStorage extends MovableSegments {
  /**
   * The compression of each column in each segment. A block is read of each local segment once.
   *
   * @param check throws when the caller is cancelled
   */
  List<ColumnProfile> profile(Runnable check);

  /** The blocks that were last read before a time. */
  UnreadData unreadSince(long millis);

  /** The column by which clustering would save the recent scans most; null if none would. */
  @Nullable ClusteringAdvice clusteringAdvice();

  /**
   * Rewrites the HOT and WARM rows into segments that each hold a narrow range of a column.
   * Segments that would gain little stay as they are. For a vector column, near rows share blocks.
   *
   * @param columnId of a column whose layout is not ARRAY
   * @param progress receives the rows so far, and may throw to cancel the work
   * @return rows rewritten
   */
  long cluster(int columnId, LongConsumer progress);

  /**
   * Clusters the one group of segments in which the recent scans gain most, and undoes that if they
   * would then read nearly as much.
   *
   * @return null if no group would gain
   */
  @Nullable ClusteringTrial tryClustering(int columnId);

  /** The vectors that came after an index was trained; 0 for an index that needs no training. */
  long addedSinceTraining(long indexId);

  /** Has a vector index train and calibrate itself again in the background. */
  void retrain(long indexId);
}

package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.report.ClusteringAdvice;
import io.phenixdb.storage.report.ClusteringTrial;
import io.phenixdb.storage.report.ColumnProfile;
import io.phenixdb.storage.report.SegmentLoad;
import io.phenixdb.storage.report.UnreadData;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The segments and vector indexes that one engine keeps for a table. Nothing here changes the
 * table's rows, or counts as a read of them. An instance serves one task. Thread-safe.
 */
public interface TableStorage {
  /**
   * The compression of each column in each segment. A block is read of each local segment once.
   *
   * @param check throws when the caller is cancelled
   */
  List<ColumnProfile> profile(Runnable check);

  /** The size of the rows in COLD divided by their size in WARM, from a sample block; else 1. */
  double coldRatio();

  /** How much each segment is read. */
  List<SegmentLoad> load();

  /** The blocks that were last read before a time. */
  UnreadData unreadSince(long millis);

  /**
   * Moves the rows of some segments, as {@link TierControl#moveTo} does.
   *
   * @param segmentIds those that were replaced meanwhile are passed over
   * @return rows moved
   */
  long move(Set<Long> segmentIds, TierPlace target, String reason);

  /** The column by which clustering would save the recent scans most; null if none would. */
  @Nullable ClusteringAdvice clusteringAdvice();

  /**
   * Rewrites the HOT and WARM rows into segments that each hold a narrow range of a column.
   * Segments that would gain little stay as they are.
   *
   * @param columnId of a column whose layout is LONG, DOUBLE or BYTES
   * @param progress is told the rows so far; may throw to end the work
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
